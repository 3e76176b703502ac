package io.starling.kit.log;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A set of entry numbers, stored as ranges.
 *
 * <p>Threads: safe for all.
 */
public final class Ranges {

  /** Creates an empty set. */
  public Ranges() {}

  /** The numbers from first to last, inclusive. */
  public record Range(long first, long last) {

    /** Returns how many numbers it has. */
    public long size() {
      return last - first + 1;
    }
  }

  /** The last number of each range, by its first number. Ranges neither overlap nor touch. */
  private final NavigableMap<Long, Long> ranges = new TreeMap<>();

  /** Adds the numbers from first to last. */
  public synchronized void add(long first, long last) {
    if (first > last) {
      return;
    }
    Map.Entry<Long, Long> before = ranges.floorEntry(first);
    long start = before != null && before.getValue() >= first - 1 ? before.getKey() : first;
    Map<Long, Long> merged = ranges.subMap(start, true, last + 1, true);
    long end = merged.values().stream().reduce(last, Math::max);
    merged.clear();
    ranges.put(start, end);
  }

  /** Removes the numbers from first to last. */
  public synchronized void remove(long first, long last) {
    if (first > last) {
      return;
    }
    add(first, last); // One range now covers them all.
    Map.Entry<Long, Long> covering = ranges.floorEntry(first);
    ranges.remove(covering.getKey());
    add(covering.getKey(), first - 1);
    add(last + 1, covering.getValue());
  }

  /** Returns the ranges in ascending order. */
  public synchronized List<Range> list() {
    return ranges.entrySet().stream()
        .map(range -> new Range(range.getKey(), range.getValue()))
        .toList();
  }
}
