package io.starling.client;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A serial executor on top of a concurrent one. Any thread can add tasks, and each thread's tasks
 * run in order.
 */
final class Lane {

  private static final Logger LOG = LoggerFactory.getLogger(Lane.class);

  /** The number of tasks to run before releasing the executor's thread. */
  private static final int BATCH_MAX = 256;

  private static final ThreadLocal<@Nullable Lane> CURRENT = new ThreadLocal<>();

  private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicInteger size = new AtomicInteger();
  private final Dispatcher dispatcher;

  Lane(Dispatcher dispatcher) {
    this.dispatcher = dispatcher;
  }

  /** Returns the lane whose task the calling thread is running, if any. */
  static @Nullable Lane current() {
    return CURRENT.get();
  }

  boolean isIdle() {
    return size.get() == 0;
  }

  /** Adds a task, or returns false if the lane is full. */
  boolean offer(Runnable task) {
    if (size.get() >= dispatcher.waitingMax()) {
      return false;
    }
    add(task);
    return true;
  }

  /** Adds a task even if the lane is full, for example the completion of a call. */
  void add(Runnable task) {
    waiting.add(task);
    if (size.getAndIncrement() == 0) {
      dispatcher.run(this::drain);
    }
  }

  private void drain() {
    Lane outer = CURRENT.get();
    CURRENT.set(this);
    int left = size.get();
    for (int budget = BATCH_MAX; left > 0 && budget > 0; ) {
      int batch = Math.min(left, budget);
      for (int i = 0; i < batch; i++) {
        run(waiting.remove());
      }
      budget -= batch;
      left = size.addAndGet(-batch);
    }
    CURRENT.set(outer);
    if (left > 0) {
      dispatcher.run(this::drain);
    }
  }

  /** Also catches errors, such as a failed assertion, which would stall the lane permanently. */
  private static void run(Runnable task) {
    try {
      task.run();
    } catch (Throwable e) {
      LOG.atWarn().setCause(e).log("a handler failed");
    }
  }
}
