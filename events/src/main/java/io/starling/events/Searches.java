package io.starling.events;

import io.starling.router.memory.EventHistory.Entry;
import io.starling.router.memory.Place;
import io.starling.router.port.HistorySettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds events in all logs that a node has of a history, in one order.
 *
 * <p>Threads: safe for all. All methods may wait for the disk.
 */
record Searches(EventFiles files, HistorySettings bounds) {

  /** Returns the event of a publication, or null when it is not or no longer there. */
  @Nullable Entry find(long publication) throws IOException {
    for (EventLog log : files.all(bounds)) {
      Entry found = log.find(publication);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /** Returns the place behind an event; null when it is not or no longer there. */
  @Nullable Place behind(long publication) throws IOException {
    for (EventLog log : files.all(bounds)) {
      long number = log.number(publication);
      Place horizon = log.horizon(number);
      if (horizon != null) {
        return horizon.with(log.sequence(), number);
      }
    }
    return null;
  }

  /**
   * Returns what each log has behind a place.
   *
   * @param bytes about how many there may be of each
   * @param since the time of the oldest that is shown, in milliseconds since 1970
   */
  List<DiskRun> behind(Place place, long bytes, long since) throws IOException {
    EventLog mine = files.own(bounds);
    List<DiskRun> runs = new ArrayList<>();
    for (EventLog log : files.all(bounds)) {
      runs.add(log.behind(place, log.equals(mine), bytes, since));
    }
    return runs;
  }

  /** Returns some of the first events behind a position; none only at the end. */
  List<Entry> after(long position, int wanted) throws IOException {
    List<List<Entry>> found = new ArrayList<>();
    for (EventLog log : files.all(bounds)) {
      found.add(log.after(position, wanted));
    }
    return merged(found, Comparator.comparingLong(Entry::position), wanted);
  }

  /** Returns some of the last events before a position, the latest first; none only at the end. */
  List<Entry> before(long position, int wanted) throws IOException {
    List<List<Entry>> found = new ArrayList<>();
    for (EventLog log : files.all(bounds)) {
      found.add(log.before(position, wanted));
    }
    return merged(found, Comparator.comparingLong(Entry::position).reversed(), wanted);
  }

  /** Each list may go on behind its end; so what is behind the end of any has to wait. */
  private static List<Entry> merged(List<List<Entry>> lists, Comparator<Entry> order, int wanted) {
    List<List<Entry>> some = lists.stream().filter(list -> !list.isEmpty()).toList();
    if (some.size() < 2) {
      return some.isEmpty() ? List.of() : some.getFirst();
    }
    Entry end = some.stream().map(List::getLast).min(order).orElseThrow();
    Set<Long> publications = new HashSet<>(); // A copy may grow into what a repair has brought.
    return some.stream()
        .flatMap(List::stream)
        .filter(entry -> order.compare(entry, end) <= 0 && publications.add(entry.event().id()))
        .sorted(order)
        .limit(wanted)
        .toList();
  }
}
