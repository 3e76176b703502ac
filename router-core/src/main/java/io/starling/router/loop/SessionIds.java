package io.starling.router.loop;

import java.util.random.RandomGenerator;

/**
 * A session id encodes its node and loop, so that no shared table is needed to find it:
 *
 * <pre>
 *   id - 1 =  | 35 random bits | 12 bits: the node's tag | 6 bits: the loop |
 * </pre>
 *
 * <p>Without a cluster, the tag's bits are random too.
 */
public final class SessionIds {

  private static final int LOOP_BITS = 6;
  private static final int TAG_BITS = 12;
  private static final long LOOPS = (1L << LOOP_BITS) - 1;
  private static final long TAGS = (1L << TAG_BITS) - 1;
  private static final long ALL = (1L << 53) - 1;

  private SessionIds() {}

  /**
   * Generates a session id.
   *
   * @param tag the node's tag, or -1 if it has none
   * @param loop the index of the session's loop
   */
  static long draw(RandomGenerator random, int tag, int loop) {
    long bits = (random.nextLong() & ALL & ~LOOPS) | loop;
    return 1 + (tag < 0 ? bits : (bits & ~(TAGS << LOOP_BITS)) | ((long) tag << LOOP_BITS));
  }

  /** Returns the loop index in an id. This node may not have such a loop. */
  public static int loopOf(long session) {
    return (int) ((session - 1) & LOOPS);
  }

  /** Returns the random bits of an id, as a number that is not negative. */
  public static long randomPartOf(long session) {
    return (session - 1) >>> (LOOP_BITS + TAG_BITS);
  }

  /** Returns the node tag in an id. */
  public static int tagOf(long session) {
    return (int) (((session - 1) >>> LOOP_BITS) & TAGS);
  }
}
