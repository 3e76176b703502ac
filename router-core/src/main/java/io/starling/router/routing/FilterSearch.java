package io.starling.router.routing;

import io.starling.wamp.uri.TopicFilters;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@linkplain TopicFilters topic filters} of a {@link RadixTree} that match a URI. The
 * search allocates nothing, and recurses once per {@code +} of a filter.
 *
 * <p>A position in the tree is a node and the number of bytes of its label that have been read.
 */
final class FilterSearch {

  private static final byte DOT = '.';
  private static final byte ONE = '+';
  private static final byte REST = '#';

  private FilterSearch() {}

  /** Adds the values of all filters that match, each once. */
  static <V> void all(RadixTree<V> filters, Uri uri, Matches<V> out) {
    search(filters.root(), 0, uri, 0, out);
  }

  /** Follows the URI's bytes from an index, and branches off at each wildcard. */
  private static <V> void search(
      RadixNode<V> start, int offset, Uri uri, int from, Matches<V> out) {
    RadixNode<V> node = start;
    int read = offset;
    for (int index = from; index < uri.byteLength(); index++) {
      byte next = uri.byteAt(index);
      if (index == 0 || uri.byteAt(index - 1) == DOT) {
        followWildcards(node, read, uri, index, out);
        if (next == ONE && WildcardSearch.componentEnd(uri, index) == index + 1) {
          return; // A literal + would find the filters with that wildcard again.
        }
      }
      RadixNode<V> following = step(node, read, next);
      if (following == null) {
        return;
      }
      read = after(node, read);
      node = following;
    }
    addValue(node, read, out);
    RadixNode<V> below = step(node, read, DOT);
    if (below != null) {
      addRest(below, after(node, read), out);
    }
  }

  private static <V> void followWildcards(
      RadixNode<V> node, int read, Uri uri, int index, Matches<V> out) {
    RadixNode<V> one = step(node, read, ONE);
    if ((one == null && step(node, read, REST) == null)
        || (index == 0 && TopicFilters.isSystem(uri))) {
      return;
    }
    addRest(node, read, out);
    if (one != null) {
      search(one, after(node, read), uri, WildcardSearch.componentEnd(uri, index), out);
    }
  }

  private static <V> void addRest(RadixNode<V> node, int read, Matches<V> out) {
    RadixNode<V> rest = step(node, read, REST);
    if (rest != null) {
      addValue(rest, after(node, read), out);
    }
  }

  private static <V> void addValue(RadixNode<V> node, int read, Matches<V> out) {
    V value = node.value;
    if (value != null && read == node.label.length) {
      out.add(value);
    }
  }

  /** Returns the node of the position after one more byte, or null if no filter continues so. */
  private static <V> @Nullable RadixNode<V> step(RadixNode<V> node, int read, byte next) {
    if (read == node.label.length) {
      return node.childOf(next);
    }
    return node.label[read] == next ? node : null;
  }

  /** Returns the offset of the position that {@link #step} leads to. */
  private static int after(RadixNode<?> node, int read) {
    return read == node.label.length ? 1 : read + 1;
  }
}
