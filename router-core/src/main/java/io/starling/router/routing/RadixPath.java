package io.starling.router.routing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The path from the root of a {@link RadixTree} to a node, for path copying. It is kept on the
 * heap, because it can be as long as a key.
 */
final class RadixPath<V> {

  private final List<RadixNode<V>> nodes = new ArrayList<>();
  private int[] indexes = new int[16];

  /** Descends from a node to one of its children. */
  void push(RadixNode<V> node, int index) {
    if (nodes.size() == indexes.length) {
      indexes = Arrays.copyOf(indexes, indexes.length * 2);
    }
    indexes[nodes.size()] = index;
    nodes.add(node);
  }

  /** Replaces the node at the end of the path, and returns the new root. */
  RadixNode<V> withEnd(RadixNode<V> end) {
    RadixNode<V> node = end;
    while (!nodes.isEmpty()) {
      RadixNode<V> parent = nodes.removeLast();
      node = parent.withReplaced(indexes[nodes.size()], node);
    }
    return node;
  }

  /** Removes the value at the end of the path, and returns the new root. */
  RadixNode<V> withoutValueAt(RadixNode<V> end) {
    RadixNode<V> left = end.withValue(null);
    if (nodes.isEmpty()) {
      return left;
    }
    RadixNode<V> compacted = left.compacted();
    return compacted != null ? withEnd(compacted) : withoutEnd();
  }

  /** Removes the node at the end, which must not be the root, and returns the new root. */
  private RadixNode<V> withoutEnd() {
    RadixNode<V> parent = nodes.removeLast();
    RadixNode<V> left = parent.withRemoved(indexes[nodes.size()]);
    if (nodes.isEmpty()) {
      return left;
    }
    // A node below the root had a value or two children, so something is left of it.
    RadixNode<V> compacted = left.compacted();
    return withEnd(compacted != null ? compacted : left);
  }
}
