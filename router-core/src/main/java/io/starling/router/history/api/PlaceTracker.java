package io.starling.router.history.api;

import io.starling.router.history.api.Place.Mark;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Keeps the marks and the scope of a {@link Place} for a reader that finishes events out of order.
 * Each mark stays before the first unfinished event of its sequence, so translating the position to
 * another history skips no unfinished event.
 *
 * <p>Threads: one at a time.
 */
public final class PlaceTracker {

  private final SortedMap<Long, Mark> latest;

  /** By sequence and number, the mark that was the latest when an event arrived. */
  private final Map<Long, Map<Long, Mark>> preceding = new HashMap<>();

  private Place passed;

  /** Starts at a position that {@link #at} returned, or at which reading began. */
  public PlaceTracker(Place start) {
    this.passed = start;
    this.latest = new TreeMap<>(start.marks());
  }

  /** Records the next event of its sequence, whether or not it was finished earlier. */
  public void came(PlacedEvent event) {
    Mark before = latest.put(event.sequence(), Mark.of(event));
    preceding.computeIfAbsent(event.sequence(), _ -> new HashMap<>()).put(event.number(), before);
  }

  /** Records that all events up to a position have arrived. */
  public void passed(Place place) {
    passed = place;
    latest.putAll(place.marks());
  }

  /**
   * Returns a position with these numbers, and drops what it remembers of finished events.
   *
   * @param unfinished the numbers of unfinished events, by sequence
   */
  public Place at(SortedMap<Long, Long> numbers, Map<Long, SortedSet<Long>> unfinished) {
    SortedMap<Long, Mark> marks = new TreeMap<>(latest);
    preceding.forEach(
        (sequence, before) -> {
          SortedSet<Long> open = unfinished.getOrDefault(sequence, Collections.emptySortedSet());
          before.keySet().retainAll(open);
          if (!open.isEmpty() && before.containsKey(open.first())) {
            marks.compute(sequence, (_, _) -> before.get(open.first()));
          }
        });
    return new Place(passed.since(), numbers, marks, passed.scope());
  }
}
