package io.starling.kafka.out;

import io.starling.router.loop.GuardedWork;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Writes to a spool on its own thread, because Kafka's producer can block a sending thread for
 * seconds. Items that arrive during one sync share the next.
 *
 * <p>Threads: safe for all.
 */
final class SpoolWorker<T> {

  private static final long REST_MILLIS = 200;

  private final BlockingQueue<T> items = new LinkedBlockingQueue<>();
  private final Consumer<List<T>> write;
  private final CountDownLatch closing;

  /**
   * Creates it without a thread.
   *
   * @param write removes the items that are done from a batch; the others are tried again
   * @param closing ends the thread
   */
  SpoolWorker(Consumer<List<T>> write, CountDownLatch closing) {
    this.write = write;
    this.closing = closing;
  }

  void start(String threadName) {
    Thread.ofPlatform().daemon().name(threadName).start(this::run);
  }

  void add(T item) {
    items.add(item);
  }

  private void run() {
    GuardedWork attempts = new GuardedWork("kafka-spool");
    List<T> batch = new ArrayList<>();
    try {
      while (!closing.await(batch.isEmpty() ? 0 : REST_MILLIS, TimeUnit.MILLISECONDS)) {
        T first = items.poll(batch.isEmpty() ? REST_MILLIS : 0, TimeUnit.MILLISECONDS);
        if (first != null) {
          batch.add(first);
        }
        items.drainTo(batch);
        if (!batch.isEmpty()) {
          var _ = attempts.attempt(() -> write.accept(batch));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
