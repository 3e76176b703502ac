package io.starling.events;

import io.starling.events.EventLog.Page;
import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.port.TopicPattern;
import io.starling.store.log.KeyIndex.Numbered;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds the events of a log by their stamp, the {@link Entry#position} that orders the events of
 * all nodes.
 *
 * <p>Threads: safe for all; waits for the disk.
 */
final class StampSearch {

  /** How many are read at once where the latest come first. */
  private static final int BACKWARDS_AT_ONCE = 64;

  /** The number of the first event behind a position. */
  private record Stop(long position, long number) {}

  private final EventLog log;

  /** Where the latest search stopped. The next search usually continues there. */
  private volatile Stop stop = new Stop(0, 0);

  StampSearch(EventLog log) {
    this.log = log;
  }

  /**
   * Returns some of the first events behind a position; none only at the end.
   *
   * @param topics events of other topics may be left out; null for all
   */
  List<Entry> after(long position, int wanted, @Nullable TopicPattern topics) throws IOException {
    Stop known = stop;
    long behind = known.position == position ? known.number : firstBehind(position);
    long from = Math.max(behind, log.first());
    List<Numbered> indexed =
        from > log.latest()
            ? List.of()
            : log.index().find(topics, from, log.latest(), wanted, EventLog.BYTES_AT_ONCE);
    Page found =
        indexed.isEmpty()
            ? log.read(from, wanted)
            : new Page(decode(indexed), indexed.getLast().number() + 1);
    if (found.events().isEmpty() && log.first() > from) {
      return after(position, wanted, topics); // These events just expired, and later ones exist.
    }
    if (!found.events().isEmpty()) {
      stop = new Stop(found.events().getLast().position(), found.next());
    }
    return found.events();
  }

  /** Like {@link #after}, for the last events before a position, the latest first. */
  List<Entry> before(long position, int wanted, @Nullable TopicPattern topics) throws IOException {
    long end = firstBehind(position - 1);
    long oldest = log.first();
    List<Numbered> indexed =
        end <= oldest
            ? List.of()
            : log.index().find(topics, end - 1, oldest, wanted, EventLog.BYTES_AT_ONCE);
    if (!indexed.isEmpty()) {
      return decode(indexed);
    }
    while (end > log.first()) {
      long from = Math.max(log.first(), end - Math.min(wanted, BACKWARDS_AT_ONCE));
      Page page = log.read(from, (int) (end - from));
      if (page.next() < end) { // They are large.
        Entry one = log.read(end - 1);
        if (one != null) {
          return List.of(one);
        }
        end--;
        continue;
      }
      List<Entry> found = // Behind damaged ones come those that stand there.
          page.events().stream().filter(entry -> entry.position() < position).toList();
      if (!found.isEmpty()) {
        return found.reversed();
      }
      end = from;
    }
    return List.of();
  }

  /** The index finds only intact events. */
  private static List<Entry> decode(List<Numbered> events) {
    EventReader reader = EventReader.ofThread();
    return events.stream()
        .map(event -> Objects.requireNonNull(reader.read(event.entry())))
        .toList();
  }

  /** Returns the number of the first event behind a position, which may have yet to come. */
  private long firstBehind(long position) throws IOException {
    long low = log.first();
    long high = log.latest() + 1;
    while (low < high) {
      long middle = (low + high) >>> 1;
      List<Entry> there =
          log.read(middle, 1).events(); // Or the next one, if this is gone or damaged.
      if (there.isEmpty() || there.getFirst().position() <= position) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
