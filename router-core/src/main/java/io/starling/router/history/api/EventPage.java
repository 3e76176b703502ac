package io.starling.router.history.api;

import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.Place.Mark;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A page of a durable history after a position. Each node's events are in order.
 *
 * @param start the position, with a number for each existing sequence
 * @param events empty if there are currently no more
 * @param missed how many earlier events were evicted or lost before they could be read
 * @param isLast whether it has events, and the logs had no later ones when they were read
 */
public record EventPage(Place start, List<PlacedEvent> events, long missed, boolean isLast) {

  /**
   * How many sequences a position keeps although no log has them. Their nodes may be offline, but a
   * client can also invent them, and every event carries the position.
   */
  private static final int UNKNOWN_SEQUENCES_MAX = 64;

  /** Creates a page that more events may follow. */
  public EventPage(Place start, List<PlacedEvent> events, long missed) {
    this(start, events, missed, false);
  }

  /**
   * Merges the runs of all nodes after a position. For each sequence it picks the log or replica
   * that continues the position, and then sorts all events by stamp.
   *
   * @param runs the runs of all reachable logs
   * @param isWhole whether all members answered. If not, it waits for events that only a missing
   *     member may have
   */
  public static EventPage of(Place place, Collection<EventRun> runs, boolean isWhole) {
    Map<Long, List<EventRun>> sequences = new TreeMap<>();
    for (EventRun run : runs) {
      sequences.computeIfAbsent(run.sequence(), _ -> new ArrayList<>()).add(run);
    }
    Merge merge = new Merge(pruned(place, sequences.keySet()), isWhole);
    sequences.values().forEach(merge::add);
    return merge.page();
  }

  /** Returns the same events with another start. */
  public EventPage withStart(Place other) {
    return new EventPage(other, events, missed, isLast);
  }

  /** Returns the events' approximate heap size. */
  public long bytes() {
    return events.stream().mapToLong(placed -> placed.event().bytes()).sum();
  }

  /** Drops the excess of unknown sequences, keeping those that were read most recently. */
  private static Place pruned(Place place, Set<Long> known) {
    if (place.numbers().size() <= UNKNOWN_SEQUENCES_MAX) {
      return place;
    }
    Mark none = new Mark(0, 0);
    Comparator<Long> byTime =
        Comparator.comparingLong(
            sequence -> place.marks().getOrDefault(sequence, none).unixMillis());
    Set<Long> kept = new HashSet<>(known);
    place.numbers().keySet().stream()
        .filter(sequence -> !known.contains(sequence))
        .sorted(byTime.reversed())
        .limit(UNKNOWN_SEQUENCES_MAX)
        .forEach(kept::add);
    TreeMap<Long, Long> numbers = new TreeMap<>(place.numbers());
    numbers.keySet().retainAll(kept);
    return place.withNumbers(numbers);
  }

  /** The state of a merge. */
  private static final class Merge {

    /**
     * Prefers the log that continues earliest. A replica without further events may be stale, so it
     * is the last choice, and among those the most advanced one wins.
     */
    private static final Comparator<EventRun> BEST =
        Comparator.comparing(Merge::hasEnded)
            .thenComparingLong(run -> hasEnded(run) ? -run.from() : run.from())
            .thenComparing(EventRun::to, Comparator.reverseOrder());

    private record Positioned(long position, PlacedEvent event) {}

    private final boolean isWhole;
    private final List<Positioned> events = new ArrayList<>();
    private Place start;
    private long missed;
    private boolean hasMore;

    /** The stamp up to which the events of all sequences are complete. */
    private long end = Long.MAX_VALUE;

    Merge(Place place, boolean isWhole) {
      this.start = place;
      this.isWhole = isWhole;
    }

    private static boolean hasEnded(EventRun run) {
      return !run.isOwn() && run.to() < run.from();
    }

    /** A replica that starts after the next event may only replace damaged events. */
    private static boolean rulesOutEarlier(EventRun log, EventRun next) {
      return log.isOwn() || (log.provesEviction() && log.from() == next.from());
    }

    /** Adds the events of a sequence. */
    void add(List<EventRun> logs) {
      EventRun next = logs.stream().min(BEST).orElseThrow();
      long sequence = next.sequence();
      boolean isOwed = start.has(sequence) || start.scope().isComplete();
      long gap = isOwed ? next.from() - start.of(sequence) - 1 : 0;
      if (gap > 0 && !isWhole && logs.stream().noneMatch(log -> rulesOutEarlier(log, next))) {
        hasMore = true;
        return; // A missing member may have them.
      }
      List<@Nullable Entry> entries = next.events();
      int damaged = 0;
      while (damaged < entries.size() && entries.get(damaged) == null) {
        damaged++;
      }
      missed += Math.max(gap, 0) + damaged;
      moveTo(next);
      if (gap < 0) { // The log was restored, and has given the reader's numbers to other events.
        start = start.succeeding(start);
      }
      start = start.with(sequence, next.from() - 1 + damaged);
      long position = 0;
      for (int i = 0; i < entries.size(); i++) {
        Entry entry = entries.get(i);
        if (entry != null) {
          position = entry.position();
          events.add(
              new Positioned(
                  position,
                  new PlacedEvent(
                      sequence,
                      next.number(i),
                      entry.unixMillis(),
                      entry.event(),
                      next.lineage())));
        }
      }
      boolean isPartial = logs.stream().anyMatch(log -> log.last() > next.to());
      hasMore |= isPartial || (!entries.isEmpty() && entries.getLast() == null);
      if (position > 0 && isPartial) {
        end = Math.min(end, position);
      }
    }

    private void moveTo(EventRun run) {
      Mark previous = run.previous();
      start =
          previous == null
              ? start.with(run.sequence(), run.from() - 1)
              : start.with(run.sequence(), run.from() - 1, previous);
    }

    EventPage page() {
      return new EventPage(
          start,
          events.stream()
              .filter(event -> event.position <= end)
              .sorted(Comparator.comparingLong(Positioned::position))
              .map(Positioned::event)
              .toList(),
          missed,
          !hasMore && !events.isEmpty());
    }
  }
}
