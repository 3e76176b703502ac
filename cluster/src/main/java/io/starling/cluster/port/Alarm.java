package io.starling.cluster.port;

import io.starling.router.loop.GuardedWork;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A timer that wakes a plane at the earliest requested time: see {@link
 * io.starling.cluster.plane.Effects#wake}.
 *
 * <p>Threads: confined to the plane's thread.
 */
public final class Alarm {

  /** A plane that throws has not requested its next wake-up. */
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final GuardedWork work;
  private final ScheduledExecutorService thread;
  private final Runnable ring;
  private @Nullable Future<?> next;
  private long nextAt;

  /**
   * Creates an alarm that is not set.
   *
   * @param name see {@link GuardedWork}
   * @param thread the plane's thread
   * @param ring wakes the plane
   */
  public Alarm(String name, ScheduledExecutorService thread, Runnable ring) {
    this.work = new GuardedWork(name, thread::isShutdown);
    this.thread = thread;
    this.ring = ring;
  }

  /** Sets the alarm to a {@link System#nanoTime}, unless it is set to an earlier time. */
  public void set(long at) {
    if (next == null || at - nextAt < 0) {
      cancel();
      nextAt = at;
      next = thread.schedule(this::ring, at - System.nanoTime(), TimeUnit.NANOSECONDS);
    }
  }

  private void ring() {
    next = null;
    if (!work.attempt(ring::run)) {
      set(System.nanoTime() + RETRY_NANOS);
    }
  }

  public void cancel() {
    if (next != null) {
      next.cancel(false);
    }
  }
}
