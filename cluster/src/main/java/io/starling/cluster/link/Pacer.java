package io.starling.cluster.link;

import io.starling.cluster.port.Alarm;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;

/**
 * Runs a task on request, with a pause between runs. All requests during a pause share one run at
 * its end.
 *
 * <p>Threads: confined to its executor's thread.
 */
final class Pacer {

  private final Runnable task;
  private final LongSupplier pauseNanos;
  private final Alarm alarm;
  private long next = System.nanoTime();

  Pacer(ScheduledExecutorService thread, Runnable task, LongSupplier pauseNanos) {
    this.task = task;
    this.pauseNanos = pauseNanos;
    this.alarm = new Alarm("cluster-batches", thread, this::run);
  }

  void request() {
    if (next - System.nanoTime() <= 0) {
      run();
    } else {
      alarm.set(next);
    }
  }

  private void run() {
    next = System.nanoTime() + pauseNanos.getAsLong();
    task.run();
  }
}
