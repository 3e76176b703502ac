package io.starling.cli.bench;

/**
 * Schedules operations at a fixed rate. A late operation keeps its due time, so that its latency
 * includes the wait. This avoids coordinated omission.
 *
 * <p>Belongs to one thread.
 */
final class Pacer {
  private static final double NANOS_PER_SECOND = 1e9;

  private final double intervalNanos;
  private final long startNanos;
  private long taken;

  /**
   * Creates a pacer whose first operation is due immediately.
   *
   * @param perSecond the rate, above 0
   */
  Pacer(double perSecond, long startNanos) {
    this.intervalNanos = NANOS_PER_SECOND / perSecond;
    this.startNanos = startNanos;
  }

  /** Returns when the next operation is due. */
  long dueNanos() {
    return startNanos + (long) (taken * intervalNanos);
  }

  /** Returns whether the next operation is due. */
  boolean isDue(long nowNanos) {
    return dueNanos() - nowNanos <= 0;
  }

  /** Takes the next operation, and returns when it is or was due. */
  long take() {
    long due = dueNanos();
    taken++;
    return due;
  }
}
