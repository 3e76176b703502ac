package io.starling.tasks.state;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Says which attempt has produced which items of a task's output. Each attempt has a random id, its
 * <i>run</i>, because attempt numbers can repeat in a network partition. A run determines all items
 * before its own.
 *
 * @param segments in the order of the output; none is empty
 */
public record Lineage(List<Segment> segments) {

  /** No output. */
  public static final Lineage EMPTY = new Lineage(List.of());

  /** The items from the end of the previous segment up to {@code end}, exclusive. */
  public record Segment(long run, int end) {}

  /** Returns the number of items. */
  public int count() {
    return segments.isEmpty() ? 0 : segments.getLast().end;
  }

  /** Returns this lineage, continued by another run up to a number of items. */
  public Lineage continued(long run, int count) {
    return count == count()
        ? this
        : new Lineage(
            Stream.concat(segments.stream(), Stream.of(new Segment(run, count))).toList());
  }

  /** Returns the segment of an item. */
  public Segment segmentOf(int index) {
    return segments.stream().filter(segment -> index < segment.end).findFirst().orElseThrow();
  }

  /** Returns the lineage of the first items. */
  public Lineage prefix(int count) {
    return count == 0
        ? EMPTY
        : new Lineage(segments.stream().filter(segment -> segment.end < count).toList())
            .continued(segmentOf(count - 1).run, count);
  }

  /** Returns how many items are known to be shared with an output that has these segments. */
  public int sharedWith(List<Segment> others) {
    int shared = 0;
    for (Segment own : segments) {
      for (Segment other : others) {
        if (own.run == other.run) {
          shared = Math.min(own.end, other.end);
        }
      }
    }
    return shared;
  }

  public List<?> toValues() {
    return segments.stream().flatMap(it -> Stream.of(it.run, (long) it.end)).toList();
  }

  public static Lineage from(Fields in) {
    List<Segment> segments = new ArrayList<>();
    while (in.hasNext()) {
      segments.add(new Segment(in.number(), in.count()));
    }
    return segments.isEmpty() ? EMPTY : new Lineage(List.copyOf(segments));
  }
}
