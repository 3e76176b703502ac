package io.starling.router.history;

import io.starling.router.history.api.EventPage;
import io.starling.router.history.api.LogExtent;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Which node had which events of a history when all members last answered. A reader with a backlog
 * gets those events from one replica each, preferably the local one. Only a reader that reaches
 * newer events has to ask all nodes again.
 *
 * <p>Threads: immutable.
 */
final class ReplicaMap {

  static final ReplicaMap UNKNOWN = new ReplicaMap(List.of(), Map.of());

  private final List<LogExtent> local;
  private final Map<String, List<LogExtent>> remote;

  /** The last number of each sequence. */
  private final Map<Long, Long> ends = new HashMap<>();

  /** Takes the logs of this node, and those of the others by node name. */
  ReplicaMap(List<LogExtent> local, Map<String, List<LogExtent>> remote) {
    this.local = local;
    this.remote = remote;
    local.forEach(this::addEnd);
    remote.values().forEach(logs -> logs.forEach(this::addEnd));
  }

  private void addEnd(LogExtent log) {
    ends.merge(log.sequence(), log.last(), Math::max);
  }

  /** Returns the other nodes that are needed for the events after a position; null for all. */
  @Nullable Set<String> holders(Place place) {
    if (!place.numbers().keySet().containsAll(ends.keySet())) {
      return null;
    }
    List<Long> unread =
        ends.keySet().stream().filter(sequence -> place.of(sequence) < end(sequence)).toList();
    Set<String> holders = new TreeSet<>();
    for (long sequence : unread) {
      if (hasRest(local, sequence, place)) {
        continue;
      }
      List<String> able =
          remote.entrySet().stream()
              .filter(node -> hasRest(node.getValue(), sequence, place))
              .map(Map.Entry::getKey)
              .toList();
      if (able.isEmpty()) {
        return null;
      }
      if (able.stream().noneMatch(holders::contains)) {
        holders.add(able.getFirst());
      }
    }
    return unread.isEmpty() ? null : holders;
  }

  private boolean hasRest(List<LogExtent> logs, long sequence, Place place) {
    return logs.stream()
        .anyMatch(
            log ->
                log.sequence() == sequence
                    && log.first() <= place.of(sequence) + 1
                    && log.last() == end(sequence));
  }

  private long end(long sequence) {
    return ends.getOrDefault(sequence, 0L);
  }

  /**
   * Trims a page from the {@link #holders} to what a read from all nodes would have returned.
   * Returns null if all nodes must be asked.
   */
  @Nullable EventPage confirmed(Place place, EventPage page) {
    List<PlacedEvent> known =
        page.events().stream().takeWhile(event -> event.number() <= end(event.sequence())).toList();
    boolean isSeamless = page.missed() == 0 && page.start().numbers().equals(place.numbers());
    return isSeamless && !known.isEmpty() ? new EventPage(page.start(), known, 0) : null;
  }
}
