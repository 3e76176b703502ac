package io.starling.store;

import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Who numbers the writes of this node.
 *
 * <p>A node that shares entries with others begins to count anew with each start, as another actor:
 * its directory may be an old copy, and the others may have seen what was written since. What it
 * does not share has an actor of its own, so that others never miss a number.
 *
 * @param shared of entries that other nodes get
 * @param unshared of those that stay here
 * @param isShared tells them apart
 */
record Authors(Actor shared, Actor unshared, Predicate<Key> isShared) {

  /** The generation of actors that other nodes never hear of. */
  static final int UNSHARED = 0;

  /** Where it is kept what all nodes have seen; no entry while there is no other node. */
  static final Key STABLE = new Key("", "store", "stable");

  /** Those that drew no number: such as logs that were cut off. */
  private static final int COUNTED_GENERATIONS = 1 << 16;

  /**
   * Chooses them.
   *
   * @param log who the log belongs to, with its generation
   * @param fresh drawn for this start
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
