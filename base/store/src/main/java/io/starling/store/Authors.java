package io.starling.store;

import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The actors under which this node numbers its writes.
 *
 * <p>A cluster node uses a new actor after each start: its directory may be an old copy, and other
 * nodes may have seen later writes. Local entries have their own actor, so that other nodes see no
 * gaps in the counters.
 *
 * @param shared the actor for replicated entries
 * @param unshared the actor for local entries
 * @param isShared true for the keys of replicated entries
 */
record Authors(Actor shared, Actor unshared, Predicate<Key> isShared) {

  /** The generation of the actor for local entries. */
  static final int UNSHARED = 0;

  /** The entry with the clock of writes that all nodes have seen; absent on a single node. */
  static final Key STABLE = new Key("", "store", "stable");

  /** Lower generations are not random: they count the truncations of a log. */
  private static final int COUNTED_GENERATIONS = 1 << 16;

  /**
   * Chooses the actors for this start.
   *
   * @param log the log's node and generation
   * @param fresh a random value for this start
   */
  static Authors of(Actor log, @Nullable Predicate<Key> isShared, UUID fresh) {
    if (isShared == null) {
      return new Authors(log, log, key -> true);
    }
    int drawn = (int) (fresh.getLeastSignificantBits() & Integer.MAX_VALUE);
    return new Authors(
        new Actor(log.node(), Math.max(COUNTED_GENERATIONS, drawn)),
        new Actor(log.node(), UNSHARED),
        isShared.and(key -> !key.equals(STABLE)));
  }

  Actor of(Key key) {
    return isShared.test(key) ? shared : unshared;
  }

  /** Returns whether this node made a write, at any of its starts. */
  boolean isOurs(Dot dot) {
    return dot.actor().node().equals(shared.node());
  }
}
