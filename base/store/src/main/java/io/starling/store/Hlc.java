package io.starling.store;

/**
 * Hybrid logical time: milliseconds since 1970 in the upper 48 bits, a count in the lower 16. It
 * never falls at one node, and is higher than that of anything the node had seen.
 */
public final class Hlc {

  private static final int COUNT_BITS = 16;

  /** In the year 2248 as milliseconds, and in January 1970 as a hybrid time. */
  private static final long REVERSED_ZERO = 1L << 43;

  private Hlc() {}

  /** Returns the first time of a millisecond. */
  public static long of(long millis) {
    return millis << COUNT_BITS;
  }

  /** Returns the milliseconds since 1970. */
  public static long millis(long hlc) {
    return hlc >>> COUNT_BITS;
  }

  /** Returns a time before all real ones, which is lower for a later millisecond. */
  static long reversed(long millis) {
    return Math.max(1, REVERSED_ZERO - millis);
  }
}
