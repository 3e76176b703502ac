package io.starling.router.loop;

import io.starling.router.port.RemoteRoutes;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A hybrid logical clock, whose stamps have the same order on all nodes:
 *
 * <pre>
 *   | milliseconds since 1970 | 9 bits: a count within them | 12 bits: the node's tag |
 * </pre>
 *
 * <p>A stamp is greater than all that were issued or {@linkplain #seen seen} before, regardless of
 * clock skew. So an effect always has a greater stamp than its cause.
 *
 * <p>Threads: safe for all.
 */
public final class Stamps {

  private static final int TIME_SHIFT = 21;
  private static final long TAG = RemoteRoutes.TAGS - 1;

  private final RemoteRoutes nodes;
  private final AtomicLong last = new AtomicLong();

  /**
   * Creates a clock.
   *
   * @param nodes supplies this node's tag
   */
  public Stamps(RemoteRoutes nodes) {
    this.nodes = nodes;
  }

  /** Returns the next stamp. */
  public long next(long unixMillis) {
    long tag = nodes.tag() & TAG;
    return last.updateAndGet(
        before -> Math.max(unixMillis << TIME_SHIFT, (before | TAG) + 1) | tag);
  }

  /**
   * Returns a stamp whose count has the parity of its tag. The nodes with the adjacent tags never
   * return its two neighbors, so tombstones can use them.
   */
  public long nextIsolated(long unixMillis) {
    long stamp = next(unixMillis);
    while (areShared() && (((stamp / RemoteRoutes.TAGS) ^ stamp) & 1) != 0) {
      stamp = next(unixMillis);
    }
    return stamp;
  }

  /** Advances the clock to another node's stamp. */
  public void seen(long stamp) {
    last.accumulateAndGet(stamp, Math::max);
  }

  /** Returns whether this node is in a cluster, where stamps are compared across nodes. */
  public boolean areShared() {
    return nodes.tag() >= 0;
  }

  /** Returns the greatest stamp before a time. */
  public static long before(long unixMillis) {
    return (unixMillis << TIME_SHIFT) - 1;
  }

  /** Returns the time of a stamp, in milliseconds since 1970. */
  public static long unixMillis(long stamp) {
    return stamp >>> TIME_SHIFT;
  }
}
