package io.starling.router.broker;

import io.starling.router.memory.Place;
import io.starling.router.memory.Place.Mark;
import io.starling.router.memory.PlacedEvent;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A position that advances over the events of a page without being copied for each one.
 *
 * <p>Threads: belongs to one loop.
 */
final class PlaceCursor {

  private final Place start;
  private final SortedMap<Long, Long> numbers;
  private final SortedMap<Long, Mark> marks;

  PlaceCursor(Place start) {
    this.start = start;
    this.numbers = new TreeMap<>(start.numbers());
    this.marks = new TreeMap<>(start.marks());
  }

  void advance(PlacedEvent event) {
    numbers.put(event.sequence(), event.number());
    marks.put(event.sequence(), Mark.of(event));
  }

  /** Returns the position after the last event. */
  Place place() {
    return new Place(start.since(), numbers, marks, start.scope());
  }
}
