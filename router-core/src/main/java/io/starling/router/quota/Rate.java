package io.starling.router.quota;

/**
 * The arithmetic of the generic cell rate algorithm (GCRA). A bucket's state is the time at which
 * it will be full again, which may be up to {@code burst} in the future.
 *
 * <p>No interval admits more than the rate allows in it, plus {@code burst}. A cost above the
 * remainder is still admitted if one unit is left, and later requests wait longer.
 *
 * @param perSecond messages or bytes
 * @param unit the cost of one message or byte, in nanoseconds, rounded up
 * @param burst the bucket's capacity, in nanoseconds, at least {@code unit}
 * @param lease the batch that a loop takes from a shared bucket to spend locally; 0 if it uses the
 *     shared bucket for each message
 */
record Rate(long perSecond, long unit, long burst, long lease) {

  private static final long SECOND = 1_000_000_000;

  /** Above this rate, a burst is not counted in units, because their rounding would add up. */
  private static final long COUNTED_MAX = 1_000_000;

  /** Caps a debt, far in the future but safe from overflow. */
  private static final long DEBT_MAX = 1L << 60;

  /** All loops' leases total an eighth of the burst. */
  private static final int LEASED_PART = 8;

  /** A lease of fewer units than this is not worth it. */
  private static final int LEASED_UNITS_MIN = 4;

  /** Returns a rate with a burst of {@code burstNanos}, but at least one unit. */
  static Rate of(long perSecond, long burstNanos) {
    long unit = Math.ceilDiv(SECOND, perSecond);
    // Units are rounded up, but three messages per second must allow a burst of three.
    long units = perSecond > COUNTED_MAX ? 0 : burstNanos * perSecond / SECOND;
    return new Rate(perSecond, unit, Math.max(Math.max(units, 1) * unit, burstNanos), 0);
  }

  /**
   * Returns this rate for a bucket that loops share. Their leases are deducted from the burst, so
   * together they never exceed the rate, but a burst can be up to an eighth smaller.
   */
  Rate sharedBy(int loops) {
    long leased = loops == 1 ? 0 : burst / ((loops + 1L) * LEASED_PART);
    return leased < LEASED_UNITS_MIN * unit
        ? this
        : new Rate(perSecond, unit, burst - (loops + 1) * leased, leased);
  }

  /** Returns the cost of an amount, in nanoseconds. */
  long cost(long amount) {
    return Math.ceilDiv(amount * SECOND, perSecond);
  }

  /** Returns the nanoseconds until one unit is available, or 0. */
  long untilUnit(long paid, long now) {
    return Math.max(0, Math.max(paid - now, 0) + unit - burst);
  }

  /** Returns a bucket's state after a cost is taken. */
  static long taken(long paid, long now, long cost) {
    return now + Math.min(Math.max(paid - now, 0) + cost, DEBT_MAX);
  }
}
