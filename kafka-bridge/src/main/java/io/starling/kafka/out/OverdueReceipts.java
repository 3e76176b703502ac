package io.starling.kafka.out;

import io.starling.router.loop.GuardedWork;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Answers the publishers for whom Kafka takes too long, by spooling their events. Those that become
 * overdue during one sync share the next. It has its own thread, because Kafka's producer can block
 * the writer's for seconds.
 *
 * <p>Threads: safe for all.
 */
final class OverdueReceipts {

  private static final long REST_MILLIS = 200;

  private final BlockingQueue<KafkaReceipt> overdue = new LinkedBlockingQueue<>();
  private final BooleanSupplier spoolAll;
  private final CountDownLatch closing;

  /**
   * Creates it without a thread.
   *
   * @param spoolAll writes every unconfirmed event to disk, and returns whether it has succeeded
   * @param closing ends {@link #run}
   */
  OverdueReceipts(BooleanSupplier spoolAll, CountDownLatch closing) {
    this.spoolAll = spoolAll;
    this.closing = closing;
  }

  void add(KafkaReceipt receipt) {
    overdue.add(receipt);
  }

  void run() {
    GuardedWork attempts = new GuardedWork("kafka-spool");
    List<KafkaReceipt> batch = new ArrayList<>();
    try {
      while (!closing.await(batch.isEmpty() ? 0 : REST_MILLIS, TimeUnit.MILLISECONDS)) {
        KafkaReceipt first = overdue.poll(batch.isEmpty() ? REST_MILLIS : 0, TimeUnit.MILLISECONDS);
        if (first != null) {
          batch.add(first);
        }
        var _ = attempts.attempt(() -> answer(batch));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Leaves the receipts in the batch if the disk does not take their events now. */
  private void answer(List<KafkaReceipt> batch) {
    overdue.drainTo(batch);
    batch.removeIf(receipt -> receipt.outcome().isDone());
    if (!batch.isEmpty() && spoolAll.getAsBoolean()) {
      batch.forEach(receipt -> receipt.spooled("Kafka has not confirmed the event yet"));
      batch.clear();
    }
  }
}
