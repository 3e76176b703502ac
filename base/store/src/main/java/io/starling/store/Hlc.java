package io.starling.store;

/**
 * Hybrid logical time: epoch milliseconds in the upper 48 bits, a counter in the lower 16. On one
 * node it never decreases, and it is higher than any time that the node has seen.
 */
public final class Hlc {

  private static final int COUNT_BITS = 16;

  /** In the year 2248 as milliseconds, and in January 1970 as a hybrid time. */
  private static final long REVERSED_ZERO = 1L << 43;

  private Hlc() {}

  /** Returns the lowest hybrid time of a millisecond. */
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
