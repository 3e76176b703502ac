package io.starling.kit;

import io.starling.router.loop.GuardedWork;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Schedules periodic work. Each task has a name and runs as {@link GuardedWork}, so a failure is
 * reported and does not end it.
 *
 * <p>Threads: safe for all.
 */
public final class Periodic implements AutoCloseable {

  private final CountDownLatch closed = new CountDownLatch(1);

  public Periodic() {}

  /** Repeats a task on an executor, until the result is cancelled or the executor shuts down. */
  public static Future<?> on(
      ScheduledExecutorService executor,
      String name,
      Duration delay,
      Duration pause,
      Runnable task) {
    GuardedWork work = new GuardedWork(name, executor::isShutdown);
    return executor.scheduleWithFixedDelay(
        () -> work.attempt(task::run), delay.toNanos(), pause.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Runs a task that may block on a virtual thread: now, and again after each pause. */
  public void start(String name, Duration pause, Runnable task) {
    Thread.ofVirtual().name(name).start(() -> repeat(name, pause, task));
  }

  private void repeat(String name, Duration pause, Runnable task) {
    GuardedWork work = new GuardedWork(name, () -> closed.getCount() == 0);
    try {
      do {
        work.attempt(task::run);
      } while (!closed.await(pause.toMillis(), TimeUnit.MILLISECONDS));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Starts no further run. It does not interrupt the current one, which would close its files. */
  @Override
  public void close() {
    closed.countDown();
  }
}
