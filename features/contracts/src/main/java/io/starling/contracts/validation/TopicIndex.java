package io.starling.contracts.validation;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the template for a topic. If several match, the first component in which they differ
 * decides, and a literal wins over a parameter. Templates with the same start are neighbors in a
 * sorted array, so the index needs no object per component. It is immutable.
 */
final class TopicIndex<V> {

  /** Each ends with a dot, and its parameters are empty. */
  private final String[] patterns;

  private final List<V> values;

  /** Indexes values by their templates' wildcard URIs. */
  TopicIndex(Map<String, V> byWildcard) {
    SortedMap<String, V> sorted = new TreeMap<>();
    byWildcard.forEach((wildcard, value) -> sorted.put(wildcard + ".", value));
    patterns = sorted.keySet().toArray(String[]::new);
    values = List.copyOf(sorted.values());
  }

  @Nullable V find(String topic) {
    return find(topic, 0, new Range(0, patterns.length, 0));
  }

  /** The patterns whose first {@code offset} characters have matched. */
  private record Range(int from, int to, int offset) {}

  private @Nullable V find(String topic, int start, Range range) {
    if (range.from == range.to) {
      return null;
    }
    if (range.to - range.from == 1) {
      return matches(patterns[range.from], range.offset, topic, start)
          ? values.get(range.from)
          : null;
    }
    if (start > topic.length()) {
      return patterns[range.from].length() == range.offset ? values.get(range.from) : null;
    }
    int end = componentEnd(topic, start);
    V found =
        end == start ? null : find(topic, end + 1, narrow(range, topic.substring(start, end)));
    return found != null ? found : find(topic, end + 1, narrow(range, ""));
  }

  /** Compares the rest of a topic with the only pattern that is left, which needs no search. */
  private static boolean matches(String pattern, int offset, String topic, int start) {
    int inPattern = offset;
    int inTopic = start;
    while (inTopic <= topic.length() && inPattern < pattern.length()) {
      int length = pattern.indexOf('.', inPattern) - inPattern;
      int end = componentEnd(topic, inTopic);
      boolean isLiteral = length > 0;
      if (isLiteral
          && (end - inTopic != length
              || !topic.regionMatches(inTopic, pattern, inPattern, length))) {
        return false;
      }
      inPattern += length + 1;
      inTopic = end + 1;
    }
    return inTopic > topic.length() && inPattern == pattern.length();
  }

  private static int componentEnd(String topic, int start) {
    int dot = topic.indexOf('.', start);
    return dot < 0 ? topic.length() : dot;
  }

  private Range narrow(Range range, String component) {
    return new Range(
        first(range, component, 0),
        first(range, component, 1),
        range.offset + component.length() + 1);
  }

  /** Returns the first pattern whose next component compares as at least {@code order}. */
  private int first(Range range, String component, int order) {
    int low = range.from;
    int high = range.to;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (compare(patterns[middle], range.offset, component) < order) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private static int compare(String pattern, int offset, String component) {
    int order = offset == pattern.length() ? -1 : 0;
    for (int i = 0; order == 0 && i <= component.length(); i++) {
      order = pattern.charAt(offset + i) - (i < component.length() ? component.charAt(i) : '.');
    }
    return order;
  }
}
