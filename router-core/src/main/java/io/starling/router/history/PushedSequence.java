package io.starling.router.history;

import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.EventRun;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Place.Mark;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.loop.LongMap;
import io.starling.router.port.Reservation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The latest events that one node has pushed. They are consecutive, because a push that leaves a
 * gap replaces all earlier ones.
 *
 * <p>Threads: guarded by its {@link PushedEvents}.
 */
final class PushedSequence {

  private static final long BYTES_MAX = 1 << 20;

  /** The records around an event, and its slots in the two collections. */
  private static final int EVENT_OVERHEAD = 160;

  /** An event with its stamp, the bytes that are charged for it, and the time of its arrival. */
  record Pushed(PlacedEvent placed, long stamp, long bytes, long nanos) {}

  private final Reservation memory;
  private Deque<Pushed> events = new ArrayDeque<>(0);
  private LongMap<Pushed> byPublication = new LongMap<>();
  private long bytes;
  private long sequence;
  private long lineage;

  /** The number of the node's last committed event; 0 if it has none. */
  private long last;

  /** The node has no events after {@link #last} up to this stamp. */
  private long horizon;

  /** The event before the first one in memory, if it is known. */
  private @Nullable Mark before;

  PushedSequence(Reservation memory) {
    this.memory = memory;
  }

  /** Returns whether the node has ever written an event to its present sequence. */
  boolean isWriter() {
    return last > 0;
  }

  long horizon() {
    return horizon;
  }

  /** Returns the stamp of the newest event in memory; 0 if there is none. */
  long latestStamp() {
    return events.isEmpty() ? 0 : events.getLast().stamp;
  }

  /** Returns the stamp of an event; 0 if it is not in memory. */
  long stampOf(long publication) {
    Pushed event = byPublication.get(publication);
    return event == null ? 0 : event.stamp;
  }

  /** Adds the new events of a push. Returns false if they cannot be kept. */
  boolean add(EventRun run, long runHorizon, long nowNanos) {
    if (run.sequence() != sequence || run.lineage() != lineage || run.from() > last + 1) {
      restartAt(run);
    }
    List<@Nullable Entry> entries = run.events();
    for (long number = last + 1; number <= run.to(); number++) {
      Entry entry = entries.get((int) (number - run.from()));
      if (entry == null) {
        return false;
      }
      append(entry, nowNanos);
    }
    horizon = Math.max(horizon, runHorizon);
    while (bytes > BYTES_MAX || !memory.tryResize(bytes)) {
      if (events.size() <= entries.size()) {
        return false;
      }
      dropFirst();
    }
    return true;
  }

  private void restartAt(EventRun run) {
    clear();
    sequence = run.sequence();
    lineage = run.lineage();
    last = run.from() - 1;
    horizon = 0;
    before = null;
  }

  private void append(Entry entry, long nowNanos) {
    PlacedEvent placed =
        new PlacedEvent(sequence, ++last, entry.unixMillis(), entry.event(), lineage);
    long size = entry.event().bytes() + EVENT_OVERHEAD;
    Pushed event = new Pushed(placed, entry.position(), size, nowNanos);
    events.add(event);
    byPublication.put(entry.event().id(), event);
    bytes += event.bytes;
    horizon = Math.max(horizon, event.stamp);
  }

  /**
   * Collects the events after a position and up to a stamp, newest first.
   *
   * @return false if the events in memory do not continue the position exactly
   */
  boolean collect(Place position, long stampMax, List<Pushed> page) {
    if (!position.has(sequence)) {
      return false; // Only the log knows where the sequence begins for this reader.
    }
    long number = position.of(sequence);
    Mark mark = position.marks().get(sequence);
    if (number > last) { // A read has seen events before their commit, or a log was restored.
      return mark == null || mark.lineage() == 0 || mark.lineage() == lineage;
    }
    if (number == last && events.isEmpty()) {
      return true;
    }
    for (Pushed event : events.reversed()) {
      if (event.placed.number() == number) {
        return isSameEvent(mark, Mark.of(event.placed));
      }
      if (event.stamp <= stampMax) {
        page.add(event);
      }
    }
    return number == last - events.size() && (number == 0 || isSameEvent(mark, before));
  }

  /** A restored log gives the same numbers to other events. */
  private static boolean isSameEvent(@Nullable Mark one, @Nullable Mark other) {
    return one != null
        && other != null
        && one.publication() == other.publication()
        && one.unixMillis() == other.unixMillis();
  }

  /** Drops the events that arrived up to a time, and returns whether any are left. */
  boolean expire(long nanos) {
    while (!events.isEmpty() && events.getFirst().nanos - nanos <= 0) {
      dropFirst();
    }
    if (events.isEmpty()) {
      clear();
    }
    memory.resize(bytes);
    return !events.isEmpty();
  }

  /** Replaces the collections, because they never shrink. */
  private void clear() {
    events = new ArrayDeque<>(0);
    byPublication = new LongMap<>();
    bytes = 0;
  }

  private void dropFirst() {
    Pushed first = events.removeFirst();
    byPublication.remove(first.placed.event().id());
    bytes -= first.bytes;
    before = Mark.of(first.placed);
  }

  void close() {
    memory.close();
  }
}
