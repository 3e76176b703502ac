package io.starling.router.loop;

/**
 * The base class of an object with a timeout, so that a timer needs no extra allocation. A timer is
 * in at most one {@link TimerWheel} at a time, which keeps its state here.
 *
 * <p>Threads: belongs to the thread of its wheel.
 */
public abstract class Timer {

  /** The slot of an unscheduled timer. */
  static final int NOWHERE = -1;

  // Links in a slot's circular list. They point to this timer if it is alone or unscheduled.
  Timer next = this;
  Timer prev = this;
  long deadline;
  int place = NOWHERE;

  protected Timer() {}

  /**
   * Called once by {@link TimerWheel#advance} when the deadline has passed; the timer is no longer
   * scheduled by then and may be scheduled again from here.
   *
   * @param nowNanos the time that was given to {@code advance}
   */
  public abstract void expired(long nowNanos);

  public final boolean isScheduled() {
    return place != NOWHERE;
  }

  /**
   * Returns the deadline that it was last scheduled for, on the scale of {@link System#nanoTime()}.
   */
  public final long deadlineNanos() {
    return deadline;
  }
}
