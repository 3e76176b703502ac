package io.starling.router.routing;

import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * Finds the wildcard patterns of a {@link RadixTree} that match a URI (WAMP, "Wildcard Matching").
 * A match has the same number of components, and each is empty or equal to the URI's.
 *
 * <p>The search is depth first, and tries a literal component before a wildcard. So the first match
 * is the pattern whose first wildcard comes latest, with ties broken by the second wildcard, and so
 * on. This is the order of the section "Pattern-based Registrations".
 *
 * <p>A node represents a prefix of patterns, which determines the position in the URI. So a search
 * visits no node twice, however often it forks. The tree has about two nodes per pattern, and each
 * costs its label and the URI components that it skips.
 */
final class WildcardSearch {

  private static final byte DOT = '.';
  private static final int NO_MATCH = -1;

  // The maximum number of forks on the stack; further ones are kept on the heap.
  private static final int RECURSION_MAX = 32;

  /** A backtracking point: the wildcard child, and the start of the URI's next component. */
  private record Fork<V>(RadixNode<V> node, int position, @Nullable Fork<V> earlier) {}

  private WildcardSearch() {}

  /** Returns the value of the most specific pattern that matches, or null. */
  static <V> @Nullable V best(RadixTree<V> patterns, Uri uri) {
    return search(patterns.root(), uri, 0, 0, null);
  }

  /** Adds the values of all patterns that match, the most specific first. */
  static <V> void all(RadixTree<V> patterns, Uri uri, Matches<V> out) {
    search(patterns.root(), uri, 0, 0, out);
  }

  /**
   * Searches from a node whose label was not read yet.
   *
   * @param depth the recursion depth
   * @param out collects all values; if it is null, the first one is returned
   */
  private static <V> @Nullable V search(
      RadixNode<V> start, Uri uri, int from, int depth, @Nullable Matches<V> out) {
    Fork<V> fork = null;
    RadixNode<V> node = start;
    int position = readLabel(node, 0, uri, from);
    while (true) {
      RadixNode<V> named = null; // the child that matches the URI literally
      RadixNode<V> open = null; // the child with a wildcard component
      int end = position;
      if (position != NO_MATCH) {
        boolean begins = beginsComponent(uri, position);
        RadixNode<V> dot = begins ? node.childOf(DOT) : null;
        if (begins && (dot != null || node.value != null)) {
          end = componentEnd(uri, position);
        }
        if (end == uri.byteLength()) {
          V found = inLastComponent(node, uri, position, out);
          if (found != null) {
            return found;
          }
        } else {
          open = dot;
          named = begins && uri.byteAt(position) == DOT ? null : node.childOf(uri.byteAt(position));
        }
      }
      if (named != null && open != null) {
        if (depth == RECURSION_MAX) {
          fork = new Fork<>(open, end + 1, fork);
        } else {
          V found = search(named, uri, position, depth + 1, out);
          if (found != null) {
            return found;
          }
          named = null;
        }
      }
      if (named != null) {
        node = named;
        position = readLabel(named, 0, uri, position);
      } else if (open != null) {
        node = open;
        position = readLabel(open, 1, uri, end + 1);
      } else if (fork != null) {
        node = fork.node();
        position = readLabel(fork.node(), 1, uri, fork.position());
        fork = fork.earlier();
      } else {
        return null;
      }
    }
  }

  /** Finds the patterns that end in the URI's last component, where the search cannot fork. */
  private static <V> @Nullable V inLastComponent(
      RadixNode<V> node, Uri uri, int position, @Nullable Matches<V> out) {
    V named = position < uri.byteLength() ? RadixTree.get(node, uri, position) : null;
    if (out == null) {
      return named != null ? named : node.value;
    }
    if (named != null) {
      out.add(named);
    }
    if (node.value != null) {
      out.add(node.value);
    }
    return null;
  }

  /**
   * Matches a label against the URI. An empty pattern component skips one URI component.
   *
   * @return the position in the URI where the label ends, or NO_MATCH
   */
  private static int readLabel(RadixNode<?> node, int labelFrom, Uri uri, int from) {
    byte[] label = node.label;
    int length = uri.byteLength();
    int position = from;
    for (int i = labelFrom; i < label.length; i++) {
      if (label[i] == DOT && beginsComponent(uri, position)) {
        position = componentEnd(uri, position) + 1;
      } else if (position < length && uri.byteAt(position) == label[i]) {
        position++;
      } else {
        return NO_MATCH;
      }
      if (position > length) {
        return NO_MATCH;
      }
    }
    return position;
  }

  private static boolean beginsComponent(Uri uri, int position) {
    return position == 0 || uri.byteAt(position - 1) == DOT;
  }

  static int componentEnd(Uri uri, int from) {
    int end = from;
    while (end < uri.byteLength() && uri.byteAt(end) != DOT) {
      end++;
    }
    return end;
  }
}
