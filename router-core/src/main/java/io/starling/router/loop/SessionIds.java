package io.starling.router.loop;

import java.util.random.RandomGenerator;

/**
 * What a session id tells, so that it leads to its session without a table that all share:
 *
 * <pre>
 *   id - 1 =  | 35 random bits | 12 bits: the node's tag | 6 bits: the loop |
 * </pre>
 *
 * <p>Where a node is alone the tag's bits are random as well.
 */
public final class SessionIds {

  private static final int LOOP_BITS = 6;
  private static final int TAG_BITS = 12;
  private static final long LOOPS = (1L << LOOP_BITS) - 1;
  private static final long TAGS = (1L << TAG_BITS) - 1;
  private static final long ALL = (1L << 53) - 1;

  private SessionIds() {}

  /**
   * Draws the id of a session.
   *
   * @param tag the node's tag, -1 when it has none
   * @param loop the number of the session's loop
   */
  static long draw(RandomGenerator random, int tag, int loop) {
    long bits = (random.nextLong() & ALL & ~LOOPS) | loop;
    return 1 + (tag < 0 ? bits : (bits & ~(TAGS << LOOP_BITS)) | ((long) tag << LOOP_BITS));
  }

  /** Returns the number of the loop that an id leads to; a node need not have so many. */
  public static int loopOf(long session) {
    return (int) ((session - 1) & LOOPS);
  }

  /** Returns the random bits of an id, as a number that is not negative. */
  public static long randomPartOf(long session) {
    return (session - 1) >>> (LOOP_BITS + TAG_BITS);
  }

  /** Returns the tag of the node that an id leads to. */
  public static int tagOf(long session) {
    return (int) (((session - 1) >>> LOOP_BITS) & TAGS);
  }
}
