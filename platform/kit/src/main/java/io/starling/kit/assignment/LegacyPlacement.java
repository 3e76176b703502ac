package io.starling.kit.assignment;

import java.util.Set;

/**
 * How nodes that speak cluster protocol 4 choose a key's owner. While such a node is up, all nodes
 * must choose in the same way. Otherwise a key could have two owners, or none.
 *
 * @param <K> the type of the keys
 */
@FunctionalInterface
public interface LegacyPlacement<K> {

  /** Returns which of the live nodes owns a key. */
  String owner(K key, Set<String> nodes);
}
