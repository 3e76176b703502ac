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

  private final LongSupplier task;
  private final Alarm alarm;
  private long next = System.nanoTime();

  /**
   * Creates a pacer that is not pausing.
   *
   * @param task returns the pause that follows it, in nanoseconds
   */
  Pacer(ScheduledExecutorService thread, LongSupplier task) {
    this.task = task;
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
    long pause = task.getAsLong();
    next = System.nanoTime() + pause;
  }
}
