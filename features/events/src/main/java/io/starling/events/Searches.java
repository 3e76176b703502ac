package io.starling.events;

import io.starling.events.DiskRun.Source;
import io.starling.kit.log.LocalLog;
import io.starling.kit.log.LocalLogs;
import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.PageRequest;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Place.Mark;
import io.starling.router.port.TopicPattern;
import io.starling.store.log.KeyIndex.Numbered;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds events in all of a history's logs on this node, in a single order.
 *
 * <p>Threads: safe for all. All methods may wait for the disk.
 */
record Searches(LocalLogs files, TopicKeys keys, StampSearch byStamp) {

  /** Returns the event of a publication, or null when it is not or no longer there. */
  @Nullable Entry find(long publication) throws IOException {
    for (LocalLog log : files.all()) {
      Entry found = new EventLog(log).read(log.numberOf(publication));
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /** Returns the position after an event; null if the event is not stored. */
  @Nullable Place behind(long publication) throws IOException {
    for (LocalLog log : files.all()) {
      long number = log.numberOf(publication);
      Place watermarks = new EventLog(log).watermarks(number);
      if (watermarks != null) {
        return watermarks.with(log.sequence(), number, new EventLog(log).mark(number));
      }
    }
    return null;
  }

  /** Returns each log's events after a position. */
  List<DiskRun> behind(PageRequest request) throws IOException {
    Place place = request.place();
    long since = files.expiredBeforeMillis();
    LocalLog mine = files.own();
    List<DiskRun> runs = new ArrayList<>();
    for (LocalLog log : files.all()) {
      EventLog events = new EventLog(log);
      Place start = rewound(request, log, log.equals(mine));
      PageRequest from = new PageRequest(start, request.bytes(), request.topics());
      DiskRun run = events.after(from, keys, log.equals(mine) && !mayEndEarly(log, start), since);
      if (!place.hasHistory()) { // Only a position that names its history has marks.
        runs.add(run.withoutMarks());
      } else {
        runs.add(needsMark(place, run) ? run.withPrevious(events.mark(run.from() - 1)) : run);
      }
    }
    files
        .evictedSequences()
        .forEach(
            (sequence, last) ->
                runs.add(DiskRun.empty(sequence, Math.max(last, place.of(sequence)) + 1, last)));
    return runs;
  }

  /**
   * Returns whether a new reader would start at the end of a log that may have lost its last
   * events. The log then counts as a replica, so the reader starts after the longest replica.
   */
  private static boolean mayEndEarly(LocalLog log, Place place) throws IOException {
    return log.isInDoubt()
        && !place.has(log.sequence())
        && place.newSequencesSince() > 0
        && new EventLog(log).next(place) > log.latest();
  }

  /** Returns each log's events before a position, newest first. */
  List<DiskRun> runsBefore(PageRequest request, int count) throws IOException {
    List<DiskRun> runs = new ArrayList<>();
    for (LocalLog log : files.all()) {
      boolean isOwn = log.equals(files.own());
      long oldest = log.firstUnexpired(files.expiredBeforeMillis());
      long next = new EventLog(log).next(rewound(request, log, isOwn));
      long from = Math.min(next - 1, log.latest());
      if (from < oldest) {
        continue;
      }
      List<Numbered> found =
          keys.search(log, request.topics(), from, oldest, count, request.bytes());
      if (found.isEmpty()) {
        found = log.backwards(from, oldest, count, request.bytes());
        from = found.isEmpty() ? 0 : found.getFirst().number();
      }
      if (!found.isEmpty()) {
        Source source = isOwn ? Source.ORIGIN : Source.REPLICA;
        runs.add(DiskRun.sparse(log.sequence(), source, from, oldest, found, log.lineage()));
      }
    }
    return runs;
  }

  /**
   * Detects a log that was restored from an older state: it lacks the reader's marked event,
   * although the reader's number has not expired. Returns the position before the first event that
   * the reader may not have seen, or the unchanged position.
   */
  private Place rewound(PageRequest request, LocalLog log, boolean isOwn) throws IOException {
    Place place = request.place();
    Mark mark = place.marks().get(log.sequence());
    long number = place.of(log.sequence());
    boolean mayLag = !isOwn || log.isInDoubt();
    if (mark == null || number < log.first() || (mayLag && number > log.latest())) {
      return place;
    }
    if (mayBeMarked(log, number, mark)
        || mayBeMarked(log, log.numberOf(mark.publication()), mark)
        || startsAfterLaggingMark(log, request, mark)) {
      return place;
    }
    // A log may have no record of its starts, so the time is a second bound.
    long unseen = Math.min(log.divergence(mark.lineage()), log.firstSince(mark.unixMillis() + 1));
    return place.with(log.sequence(), Math.min(number, Math.max(unseen, log.first()) - 1));
  }

  /**
   * A consumer's mark can lag behind its number by events of other topics. A log that starts among
   * those events lacks the marked one, but has nothing to rewind the reader for.
   */
  private boolean startsAfterLaggingMark(LocalLog log, PageRequest request, Mark mark)
      throws IOException {
    return log.first() > 1
        && log.firstSince(mark.unixMillis()) <= log.first()
        && new EventLog(log).hasOnlyOtherTopicsBefore(request, keys);
  }

  /**
   * Compares the time too, because a process that is resumed from a memory snapshot draws the same
   * publication ids again. A damaged event proves nothing.
   */
  private static boolean mayBeMarked(LocalLog log, long number, Mark mark) throws IOException {
    Mark found = new EventLog(log).mark(number);
    return found == null
        ? log.has(number)
        : found.publication() == mark.publication() && found.unixMillis() == mark.unixMillis();
  }

  /** A position gets its marks from the events it reads, unless it starts or jumps here. */
  private static boolean needsMark(Place place, DiskRun run) {
    return !place.marks().containsKey(run.sequence()) || run.from() - 1 != place.of(run.sequence());
  }

  /** Returns the next page of events after a position; empty only at the end. */
  List<Entry> after(long position, int wanted, @Nullable TopicPattern topics) throws IOException {
    List<List<Entry>> found = new ArrayList<>();
    for (LocalLog log : files.all()) {
      found.add(byStamp.after(log, position, wanted, topics));
    }
    return merged(found, Comparator.comparingLong(Entry::position), wanted);
  }

  /** Returns the page of events before a position, newest first; empty only at the end. */
  List<Entry> before(long position, int wanted, @Nullable TopicPattern topics) throws IOException {
    List<List<Entry>> found = new ArrayList<>();
    for (LocalLog log : files.all()) {
      found.add(byStamp.before(log, position, wanted, topics));
    }
    return merged(found, Comparator.comparingLong(Entry::position).reversed(), wanted);
  }

  /** Merges up to the earliest end of any list, because that list's log may have more events. */
  private static List<Entry> merged(List<List<Entry>> lists, Comparator<Entry> order, int wanted) {
    List<List<Entry>> some = lists.stream().filter(list -> !list.isEmpty()).toList();
    if (some.size() < 2) {
      return some.isEmpty() ? List.of() : some.getFirst();
    }
    Entry end = some.stream().map(List::getLast).min(order).orElseThrow();
    Set<Long> publications = new HashSet<>(); // A replica can overlap a repaired log.
    return some.stream()
        .flatMap(List::stream)
        .filter(entry -> order.compare(entry, end) <= 0 && publications.add(entry.event().id()))
        .sorted(order)
        .limit(wanted)
        .toList();
  }
}
