package io.starling.router.history.api;

import io.starling.router.history.api.Place.Mark;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A position that advances over the events of a page without being copied for each one.
 *
 * <p>Threads: belongs to one loop.
 */
public final class PlaceCursor {

  private final Place start;
  private final SortedMap<Long, Long> numbers;
  private final SortedMap<Long, Mark> marks;

  /** Starts at a position. */
  public PlaceCursor(Place start) {
    this.start = start;
    this.numbers = new TreeMap<>(start.numbers());
    this.marks = new TreeMap<>(start.marks());
  }

  /** Moves past an event. */
  public void advance(PlacedEvent event) {
    numbers.put(event.sequence(), event.number());
    marks.put(event.sequence(), Mark.of(event));
  }

  /** Moves back to just before an event. */
  public void moveBefore(PlacedEvent event) {
    numbers.put(event.sequence(), event.number() - 1);
    marks.remove(event.sequence());
  }

  /** Returns the position after the last event. */
  public Place place() {
    return new Place(start.since(), numbers, marks, start.scope());
  }

  /** Returns the {@linkplain Place#text text} of {@link #place}, without copying the position. */
  public String text() {
    return text(start.since());
  }

  /** Like {@link #text()}, for a reader with another start time. */
  public String text(long since) {
    return PlaceText.write(since, numbers, marks, start.scope());
  }
}
