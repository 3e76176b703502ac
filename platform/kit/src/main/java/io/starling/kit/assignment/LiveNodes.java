package io.starling.kit.assignment;

import java.util.Set;
import java.util.stream.Collectors;

/**
 * The nodes that are up and can own keys. Nodes that reach each other agree on them.
 *
 * @param all their names, including this node's
 * @param leaving the names of the nodes that are shutting down
 * @param legacy the names of the nodes that speak cluster protocol 4, and so choose owners with a
 *     {@link LegacyPlacement}
 */
public record LiveNodes(Set<String> all, Set<String> leaving, Set<String> legacy) {

  /** Copies the sets. */
  public LiveNodes {
    if (all.isEmpty()) {
      throw new IllegalArgumentException("the live nodes must include this node");
    }
    all = Set.copyOf(all);
    leaving = Set.copyOf(leaving);
    legacy = Set.copyOf(legacy);
  }

  /** Returns nodes of the current version, none of which is shutting down. */
  public static LiveNodes of(Set<String> names) {
    return new LiveNodes(names, Set.of(), Set.of());
  }

  /** Returns whether a node of cluster protocol 4 is up. */
  public boolean hasLegacyNodes() {
    return !legacy.isEmpty();
  }

  /** Returns the nodes that can own the keys of a feature that legacy nodes do not have. */
  public LiveNodes withoutLegacyNodes() {
    return without(legacy);
  }

  /** Returns these nodes, except for some other nodes. */
  public LiveNodes without(Set<String> names) {
    return new LiveNodes(minus(all, names), leaving, minus(legacy, names));
  }

  private static Set<String> minus(Set<String> nodes, Set<String> names) {
    return nodes.stream().filter(name -> !names.contains(name)).collect(Collectors.toSet());
  }

  /** Returns the nodes that are not shutting down, or all nodes if every node is. */
  Set<String> eligible() {
    Set<String> staying = minus(all, leaving);
    return staying.isEmpty() ? all : staying;
  }
}
