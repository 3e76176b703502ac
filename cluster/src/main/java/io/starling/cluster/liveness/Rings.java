package io.starling.cluster.liveness;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * One node's view of the graph that connects a large cluster: its neighbours, and a shortest path
 * to every other node.
 *
 * <p>All nodes sit on several rings, each in a different pseudo-random order of their ids. A node's
 * neighbours are the nodes before and after it on each ring. With four rings, 1,000 nodes are at
 * most about five hops apart. A node that joins or fails affects only its own neighbours.
 *
 * <p>Immutable.
 */
final class Rings {

  private static final int INDEX_BITS = 20;
  private static final int UNREACHED = -1;

  private final UUID[] nodes;
  private final int self;
  private final Set<UUID> neighbours = new LinkedHashSet<>();

  /** For each node, the node before it on the path from this one. */
  private final int[] previous;

  /**
   * Computes the graph.
   *
   * @param others the ids of all other nodes
   * @param count the number of rings
   * @param avoided nodes that can only be the end of a path
   */
  Rings(UUID self, Collection<UUID> others, int count, Set<UUID> avoided) {
    this.nodes = others.toArray(new UUID[others.size() + 1]);
    nodes[others.size()] = self;
    Arrays.sort(nodes);
    this.self = Arrays.binarySearch(nodes, self);
    int[][] edges = edges(count);
    for (int[] direction : edges) {
      neighbours.add(nodes[direction[this.self]]);
    }
    this.previous = search(edges, avoided);
  }

  /** Returns each node's next node, for each direction of each ring. */
  private int[][] edges(int count) {
    int[][] edges = new int[2 * count][nodes.length];
    long[] order = new long[nodes.length];
    for (int ring = 0; ring < count; ring++) {
      for (int i = 0; i < nodes.length; i++) {
        order[i] = (ring == 0 ? 0 : hash(nodes[i], ring) << INDEX_BITS) | i;
      }
      Arrays.sort(order);
      for (int i = 0; i < nodes.length; i++) {
        int node = indexIn(order[i]);
        int next = indexIn(order[(i + 1) % nodes.length]);
        edges[2 * ring][node] = next;
        edges[2 * ring + 1][next] = node;
      }
    }
    return edges;
  }

  private static long hash(UUID node, int ring) {
    long seed = node.getMostSignificantBits() ^ node.getLeastSignificantBits();
    return new SplittableRandom(seed + ring).nextLong();
  }

  private static int indexIn(long key) {
    return (int) (key & ((1 << INDEX_BITS) - 1));
  }

  /** Searches breadth first from this node. */
  private int[] search(int[][] edges, Set<UUID> avoided) {
    int[] before = new int[nodes.length];
    Arrays.fill(before, UNREACHED);
    before[self] = self;
    int[] queue = new int[nodes.length];
    queue[0] = self;
    for (int head = 0, tail = 1; head < tail; head++) {
      for (int[] direction : edges) {
        int next = direction[queue[head]];
        if (before[next] == UNREACHED) {
          before[next] = queue[head];
          if (!avoided.contains(nodes[next])) {
            queue[tail++] = next;
          }
        }
      }
    }
    return before;
  }

  Set<UUID> neighbours() {
    return neighbours;
  }

  /** Returns the nodes from this one to another, both included; empty if there is no path. */
  List<UUID> pathTo(UUID node) {
    int at = Arrays.binarySearch(nodes, node);
    if (at < 0 || previous[at] == UNREACHED) {
      return List.of();
    }
    List<UUID> path = new ArrayList<>();
    for (; at != self; at = previous[at]) {
      path.addFirst(nodes[at]);
    }
    path.addFirst(nodes[self]);
    return path;
  }
}
