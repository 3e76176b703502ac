package io.starling.cluster.port;

import io.starling.router.loop.GuardedWork;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Wakes a plane at the earliest of the times that it has asked for: see {@link
 * io.starling.cluster.plane.Effects#wake}.
 *
 * <p>Threads: belongs to the thread that the plane runs on.
 */
public final class Alarm {

  /** A plane that fails has not asked for its next time. */
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final GuardedWork work;
  private final ScheduledExecutorService thread;
  private final Runnable ring;
  private @Nullable Future<?> next;
  private long nextAt;

  /**
   * Makes an alarm that is not set.
   *
   * @param name see {@link GuardedWork}
   * @param thread the one that the plane runs on
   * @param ring wakes the plane
   */
  public Alarm(String name, ScheduledExecutorService thread, Runnable ring) {
    this.work = new GuardedWork(name, thread::isShutdown);
    this.thread = thread;
    this.ring = ring;
  }

  /** Sets it to a time, in nanoseconds as {@link System#nanoTime}, unless it rings before. */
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

  /** Cancels it. */
  public void cancel() {
    if (next != null) {
      next.cancel(false);
    }
  }
}
