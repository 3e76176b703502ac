package io.starling.transport;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs the cryptography of all listeners' TLS handshakes. Each connection queues one step at a
 * time. The threads start with the first steps.
 *
 * <p>Threads: safe for all.
 */
final class HandshakeThreads implements Executor {

  /** This many steps keep a thread busy for 20 ms to 200 ms, depending on the key. */
  static final int STEPS_PER_THREAD = 16;

  private final ExecutorService threads;
  private final int stepsMax;
  private final AtomicInteger waiting = new AtomicInteger();

  HandshakeThreads(int count) {
    this.threads =
        Executors.newFixedThreadPool(count, new DefaultThreadFactory("starling-tls", true));
    this.stepsMax = count * STEPS_PER_THREAD;
  }

  @Override
  public void execute(Runnable step) {
    waiting.incrementAndGet();
    threads.execute(
        () -> {
          waiting.decrementAndGet();
          step.run();
        });
  }

  /** Returns whether more handshakes would only make the queue longer. */
  boolean isCongested() {
    return waiting.get() > stepsMax;
  }

  /** Runs an action on an event loop when the steps that are waiting now have started. */
  void afterWaitingSteps(Runnable action, Executor eventLoop) {
    var _ = CompletableFuture.runAsync(() -> {}, threads).thenRunAsync(action, eventLoop);
  }

  void close() {
    threads.shutdown();
  }
}
