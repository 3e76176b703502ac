package io.starling.kit.assignment;

import java.util.Set;
import java.util.stream.Collectors;

/**
 * The nodes that are up and can own keys. Nodes that reach each other agree on them.
 *
 * @param all their names, including this node's
 * @param leaving the names of the nodes that are shutting down
 * @param hasLegacyNodes whether one of them speaks cluster protocol 4, and so chooses owners with a
 *     {@link LegacyPlacement}
 */
public record LiveNodes(Set<String> all, Set<String> leaving, boolean hasLegacyNodes) {

  /** Copies the sets. */
  public LiveNodes {
    if (all.isEmpty()) {
      throw new IllegalArgumentException("the live nodes must include this node");
    }
    all = Set.copyOf(all);
    leaving = Set.copyOf(leaving);
  }

  /** Returns nodes of the current version, none of which is shutting down. */
  public static LiveNodes of(Set<String> names) {
    return new LiveNodes(names, Set.of(), false);
  }

  /** Returns the nodes that are not shutting down, or all nodes if every node is. */
  Set<String> eligible() {
    Set<String> staying =
        all.stream().filter(name -> !leaving.contains(name)).collect(Collectors.toSet());
    return staying.isEmpty() ? all : staying;
  }
}
