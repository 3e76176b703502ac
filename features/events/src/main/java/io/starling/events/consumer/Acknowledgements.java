package io.starling.events.consumer;

import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlaceTracker;
import io.starling.router.history.api.PlacedEvent;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Takes down which events have come and which are done.
 *
 * <p>Threads: one at a time.
 */
final class Acknowledgements {

  private static final class Sequence {

    /** The last event that was ever handed out. */
    private long read;

    /** The last one that has come since reading began anew, with events that are not done. */
    private long come;

    private final TreeSet<Long> open = new TreeSet<>();
  }

  /**
   * Events that an earlier reading saw and this one did not receive.
   *
   * @param unprocessed how many of them were still open, and are lost
   * @param processed how many of them needed no further work
   */
  record Gaps(long unprocessed, long processed) {

    static final Gaps NONE = new Gaps(0, 0);
  }

  private final PlaceTracker tracker;
  private final Map<Long, Sequence> sequences = new HashMap<>();
  private final Map<EventNumber, Retry> retries;
  private Gaps gaps = Gaps.NONE;

  /** Goes on with what was done before; events come from its {@link Acknowledged#place}. */
  Acknowledgements(Acknowledged before) {
    tracker = new PlaceTracker(before.read());
    retries = new HashMap<>(before.retries());
    Place place = before.place();
    before
        .read()
        .numbers()
        .forEach(
            (id, number) -> {
              Sequence sequence = new Sequence();
              sequence.read = number;
              sequence.come = place.of(id);
              SortedSet<Long> open = before.open().get(id);
              if (open != null) {
                sequence.open.addAll(open);
              }
              sequences.put(id, sequence);
            });
  }

  /** An event has come; returns whether it has to be handed out. */
  boolean isNew(PlacedEvent event) {
    Sequence sequence = sequences.computeIfAbsent(event.sequence(), _ -> new Sequence());
    long number = event.number();
    if (number <= sequence.come) {
      return false;
    }
    tracker.came(event);
    skipTo(sequence, number - 1);
    sequence.come = number;
    if (number > sequence.read) {
      sequence.read = number;
      sequence.open.add(number);
    }
    return sequence.open.contains(number);
  }

  /** All events up to a place have come that ever will; returns whether that is new. */
  boolean passed(Place place) {
    tracker.passed(place);
    boolean hasMoved = false;
    for (Map.Entry<Long, Long> reached : place.numbers().entrySet()) {
      hasMoved |= !sequences.containsKey(reached.getKey());
      Sequence sequence = sequences.computeIfAbsent(reached.getKey(), _ -> new Sequence());
      long number = reached.getValue();
      if (number > sequence.come) {
        skipTo(sequence, number);
        sequence.come = number;
        sequence.read = Math.max(sequence.read, number);
        hasMoved = true;
      }
    }
    return hasMoved;
  }

  /** Closes the open events up to a number, which the history no longer delivers. */
  private void skipTo(Sequence sequence, long last) {
    long seen = Math.min(last, sequence.read) - sequence.come;
    if (seen > 0) {
      SortedSet<Long> lost = sequence.open.subSet(sequence.come, false, last, true);
      gaps = new Gaps(gaps.unprocessed + lost.size(), gaps.processed + seen - lost.size());
      lost.clear();
    }
  }

  /** Returns the gaps since the last call. */
  Gaps takeGaps() {
    Gaps taken = gaps;
    gaps = Gaps.NONE;
    return taken;
  }

  /** Returns the position after the last event that has arrived. */
  Place received() {
    return tracker.at(bySequence(sequence -> sequence.come), bySequence(sequence -> sequence.open));
  }

  /** An event is done. */
  void done(PlacedEvent event) {
    Objects.requireNonNull(sequences.get(event.sequence())).open.remove(event.number());
    if (!retries.isEmpty()) {
      retries.remove(EventNumber.of(event));
    }
  }

  /** Records a failed attempt. */
  void failed(PlacedEvent event, Retry retry) {
    retries.put(EventNumber.of(event), retry);
  }

  /** Returns how often an event has failed, on this node or an earlier owner. */
  Retry retryOf(PlacedEvent event) {
    return retries.isEmpty() ? Retry.NONE : retries.getOrDefault(EventNumber.of(event), Retry.NONE);
  }

  /** Returns what is done now. */
  Acknowledged now() {
    SortedMap<Long, SortedSet<Long>> open = bySequence(sequence -> sequence.open);
    return new Acknowledged(tracker.at(bySequence(sequence -> sequence.read), open), open, retries);
  }

  private <T> SortedMap<Long, T> bySequence(Function<Sequence, T> value) {
    SortedMap<Long, T> values = new TreeMap<>();
    sequences.forEach((id, sequence) -> values.put(id, value.apply(sequence)));
    return values;
  }
}
