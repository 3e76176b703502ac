package io.starling.cluster.liveness;

import java.time.Duration;

/**
 * Estimates how much longer than usual a healthy node of a large cluster may take to respond.
 *
 * <p>Every reaction to a late response costs CPU time: repeated messages, reports, probes, TLS
 * handshakes and new links. If the cause is a lack of CPU time, these reactions make more responses
 * late, and the cluster does not recover. So deadlines grow with the delays that a node has seen.
 *
 * <p>Only delays that have ended count. A dead node or a partition therefore extends no deadline.
 */
final class Congestion {

  /** The maximum hops of a forwarded message, except in the largest clusters. */
  private static final int HOPS = 4;

  /** At each hop, a message and its reply both wait to be read, and then to be sent. */
  private static final int WAITS = 4 * HOPS;

  /** The estimate shrinks by this fraction per tick, which halves it in 22 ticks. */
  private static final int DECAY_DIVISOR = 32;

  private static final int SILENCES_MAX = 8;

  private final long interval;
  private final long max;
  private long estimate;

  Congestion(Duration silence) {
    this.interval = Liveness.interval(silence);
    this.max = SILENCES_MAX * silence.toNanos() + interval;
  }

  /**
   * Updates the estimate, once per tick. All arguments are nanoseconds.
   *
   * @param sinceLastTick shows how long this node's thread was busy or had no CPU
   * @param longestGap the longest time between two frames of a monitored link since the last tick
   * @param roundTrip to a distant neighbour
   */
  void tick(long sinceLastTick, long longestGap, long roundTrip) {
    long ownDelay = WAITS * (sinceLastTick - interval);
    long othersDelay = Math.max(2 * (longestGap - interval), HOPS * roundTrip);
    long decayed = estimate - estimate / DECAY_DIVISOR;
    estimate = Math.clamp(Math.max(ownDelay, othersDelay), decayed, max);
  }

  /** Returns the time to add to a deadline. The usual deadlines already allow for one tick. */
  long allowance() {
    return Math.max(0, estimate - interval);
  }

  /** Returns the {@link #allowance} in ticks, rounded up. */
  int allowanceTicks() {
    return (int) Math.ceilDiv(allowance(), interval);
  }
}
