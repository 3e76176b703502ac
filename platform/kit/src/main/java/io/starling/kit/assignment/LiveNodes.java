package io.starling.kit.assignment;

import java.util.Set;
import java.util.stream.Collectors;

/**
 * The nodes that are up and can own keys. Nodes that reach each other agree on them.
 *
 * @param all their names, including this node's
 * @param leaving the names of the nodes that are shutting down
 */
public record LiveNodes(Set<String> all, Set<String> leaving) {

  /** Copies the sets. */
  public LiveNodes {
    if (all.isEmpty()) {
      throw new IllegalArgumentException("the live nodes must include this node");
    }
    all = Set.copyOf(all);
    leaving = Set.copyOf(leaving);
  }

  /** Returns nodes, none of which is shutting down. */
  public static LiveNodes of(Set<String> names) {
    return new LiveNodes(names, Set.of());
  }

  /** Returns these nodes, except for some other nodes. */
  public LiveNodes without(Set<String> names) {
    return new LiveNodes(minus(all, names), leaving);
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
