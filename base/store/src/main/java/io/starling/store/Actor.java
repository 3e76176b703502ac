package io.starling.store;

import java.util.UUID;

/**
 * The author of a sequence of writes: one generation of a node. A truncated log starts a new
 * generation, because it may have lost counters that other nodes have seen.
 *
 * @param node the node's identity, created once per directory
 * @param generation from 1
 */
public record Actor(UUID node, int generation) implements Comparable<Actor> {

  @Override
  public int compareTo(Actor other) {
    int byNode = node.compareTo(other.node);
    return byNode != 0 ? byNode : Integer.compare(generation, other.generation);
  }
}
