package io.starling.kit.assignment;

import java.util.Set;
import java.util.stream.Collectors;

/**
 * The nodes that are up and can own keys. Nodes that reach each other agree on them.
 *
 * @param all their names, including this node's
 * @param leaving the names of the nodes that are shutting down
 * @param full the names of the nodes whose disks have no room
 */
public record LiveNodes(Set<String> all, Set<String> leaving, Set<String> full) {

  /** Copies the sets. */
  public LiveNodes {
    if (all.isEmpty()) {
      throw new IllegalArgumentException("the live nodes must include this node");
    }
    all = Set.copyOf(all);
    leaving = Set.copyOf(leaving);
    full = Set.copyOf(full);
  }

  /** Returns nodes, none of which is shutting down or full. */
  public static LiveNodes of(Set<String> names) {
    return new LiveNodes(names, Set.of(), Set.of());
  }

  /** Returns these nodes, except for some other nodes. */
  public LiveNodes without(Set<String> names) {
    return new LiveNodes(minus(all, names), leaving, full);
  }

  private static Set<String> minus(Set<String> nodes, Set<String> names) {
    return nodes.stream().filter(name -> !names.contains(name)).collect(Collectors.toSet());
  }

  /**
   * Leaves out the nodes that are shutting down, and then the full ones, unless none would remain.
   */
  Set<String> eligible() {
    return avoiding(avoiding(all, leaving), full);
  }

  private static Set<String> avoiding(Set<String> nodes, Set<String> names) {
    Set<String> rest = minus(nodes, names);
    return rest.isEmpty() ? nodes : rest;
  }
}
