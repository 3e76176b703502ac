package io.starling.wamp.message;

/** The range of WAMP ids (WAMP, "IDs"). */
public final class Ids {

  /** The smallest id. */
  public static final long MIN = 1;

  /** The largest id, 2^53. */
  public static final long MAX = 1L << 53;

  private Ids() {}

  /** Returns whether a number is an id. */
  public static boolean isValid(long id) {
    return id >= MIN && id <= MAX;
  }

  /** Returns the next id in a session-scoped sequence, which wraps from 2^53 to 1. */
  public static long next(long id) {
    return id == MAX ? MIN : id + 1;
  }
}
