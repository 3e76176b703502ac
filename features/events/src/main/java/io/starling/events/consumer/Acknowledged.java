package io.starling.events.consumer;

import io.starling.router.history.api.Place;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Which events a consumer is done with: all up to a place, but for some. So an event that fails for
 * hours does not bring back all that came after it. Immutable.
 *
 * @param read how far events were handed out
 * @param open the numbers of those events up to there that are not done, by their sequence
 * @param retries the open events that have failed
 */
record Acknowledged(
    Place read, SortedMap<Long, SortedSet<Long>> open, Map<EventNumber, Retry> retries) {

  /** Copies what is open. */
  Acknowledged {
    TreeMap<Long, SortedSet<Long>> copy = new TreeMap<>();
    open.forEach(
        (sequence, numbers) -> {
          if (!numbers.isEmpty()) {
            copy.put(sequence, Collections.unmodifiableSortedSet(new TreeSet<>(numbers)));
          }
        });
    open = Collections.unmodifiableSortedMap(copy);
    Map<EventNumber, Retry> ofOpen = new HashMap<>(retries);
    ofOpen.keySet().removeIf(event -> !contains(copy, event.sequence(), event.number()));
    retries = Map.copyOf(ofOpen);
  }

  /** Creates a state in which no event has failed. */
  Acknowledged(Place read, SortedMap<Long, SortedSet<Long>> open) {
    this(read, open, Map.of());
  }

  private static boolean contains(Map<Long, SortedSet<Long>> open, long sequence, long number) {
    return open.getOrDefault(sequence, Collections.emptySortedSet()).contains(number);
  }

  /** Returns what somebody is done with who has done all up to a place. */
  static Acknowledged upTo(Place place) {
    return new Acknowledged(place, Collections.emptySortedMap());
  }

  /** Returns the place behind the last event before which all are done: to read on from there. */
  Place place() {
    TreeMap<Long, Long> numbers = new TreeMap<>(read.numbers());
    open.forEach((sequence, left) -> numbers.put(sequence, left.first() - 1));
    return read.withNumbers(numbers);
  }

  /** Returns what is done when either has done it. Of two generations, the later one wins. */
  Acknowledged merged(Acknowledged other) {
    if (read.generation() != other.read.generation()) {
      return read.generation() > other.read.generation() ? this : other;
    }
    TreeMap<Long, SortedSet<Long>> left = new TreeMap<>();
    keep(left, other);
    other.keep(left, this);
    Map<EventNumber, Retry> failed = new HashMap<>(retries);
    other.retries.forEach((event, retry) -> failed.merge(event, retry, Retry::latest));
    return new Acknowledged(read.merged(other.read), left, failed);
  }

  /** Limits the retry times, which another node's clock may have set far in the future. */
  Acknowledged dueBy(long millis) {
    Map<EventNumber, Retry> limited = new HashMap<>(retries);
    limited.replaceAll((_, retry) -> retry.dueBy(millis));
    return new Acknowledged(read, open, limited);
  }

  /** Keeps what is open here, unless the other one has done it. */
  private void keep(Map<Long, SortedSet<Long>> left, Acknowledged other) {
    open.forEach(
        (sequence, numbers) -> {
          NavigableSet<Long> here = new TreeSet<>(numbers);
          here.removeIf(number -> other.isDone(sequence, number));
          left.computeIfAbsent(sequence, _ -> new TreeSet<>()).addAll(here);
        });
  }

  boolean isDone(long sequence, long number) {
    return number <= read.of(sequence) && !contains(open, sequence, number);
  }
}
