package io.starling.events;

import io.starling.events.DiskRun.Source;
import io.starling.kit.log.LocalLog;
import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.PageRequest;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Place.Mark;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.TopicPattern;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.KeyIndex.Numbered;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the entries of a local log as events.
 *
 * <p>Threads: safe for all; waits for the disk.
 */
record EventLog(LocalLog log) {

  /** Returns the number of the first event after a position. */
  long next(Place place) throws IOException {
    return place.has(log.sequence())
        ? place.of(log.sequence()) + 1
        : log.firstSince(place.newSequencesSince());
  }

  /** Returns null for an event that is evicted or damaged. */
  @Nullable Entry read(long number) throws IOException {
    JournalEntry entry = log.get(number);
    return entry == null ? null : EventReader.ofThread().read(entry);
  }

  /** Returns the stamp of the latest event; 0 if there is none. */
  long latestStamp() throws IOException {
    Entry latest = read(log.latest());
    return latest == null ? 0 : latest.position();
  }

  /** Returns null for an event that is evicted or damaged. */
  @Nullable Mark mark(long number) throws IOException {
    LocalLog.Header header = log.header(number);
    return header == null ? null : new Mark(header.id(), header.millis(), log.lineage());
  }

  /** Returns the {@link ReplicaWatermarks} of an event; null if the event is not on disk. */
  @Nullable Place watermarks(long number) throws IOException {
    return log.only(number).stream().map(EventReader::watermarks).findFirst().orElse(null);
  }

  /**
   * Returns some events after a position.
   *
   * @param isOwn whether this node writes the log
   * @param since the time of the oldest event that has not expired, in milliseconds since 1970
   */
  DiskRun after(PageRequest request, TopicKeys keys, boolean isOwn, long since) throws IOException {
    long from = Math.max(next(request.place()), log.first());
    long last = log.latest(); // Before reading, because there may be more by then.
    if (request.topics() != null && from <= last) {
      long shown = Math.max(from, log.firstUnexpired(since));
      List<Numbered> indexed =
          shown > last
              ? List.of()
              : keys.search(log, request.topics(), shown, last, Integer.MAX_VALUE, request.bytes());
      if (!indexed.isEmpty()) {
        return DiskRun.sparse(
            log.sequence(), source(isOwn, shown), shown, last, indexed, log.lineage());
      }
    }
    List<JournalEntry> events = log.page(from, request.bytes());
    if (events.isEmpty() ? log.first() > from : events.getFirst().millis() < since) {
      // Earlier events are evicted or expired. A lost event has no time, so never move backwards.
      from = Math.max(from, log.firstUnexpired(since));
      events = log.page(from, request.bytes());
    }
    return new DiskRun(
        log.sequence(),
        source(isOwn, from),
        from,
        last,
        untilDamage(events),
        List.of(),
        null,
        log.lineage());
  }

  /** Returns whether the log reaches a request's position without an event of its topics. */
  boolean hasOnlyOtherTopicsBefore(PageRequest request, TopicKeys keys) throws IOException {
    TopicPattern topics = request.topics();
    if (topics == null) {
      return false;
    }
    long end = request.place().of(log.sequence());
    for (long checked = log.first() - 1; checked < end; ) {
      Place from = request.place().with(log.sequence(), checked);
      DiskRun run = after(new PageRequest(from, request.bytes(), topics), keys, false, 0);
      List<@Nullable Entry> events = run.events();
      if (events.isEmpty()) {
        return false;
      }
      for (int i = 0; i < events.size() && run.number(i) <= end; i++) {
        Entry entry = events.get(i);
        if (entry == null
            || TopicMatch.matches(topics.match(), topics.uri(), entry.event().topic())) {
          return false;
        }
      }
      checked = run.to();
    }
    return true;
  }

  private Source source(boolean isOwn, long from) {
    if (isOwn) {
      return Source.ORIGIN;
    }
    if (log.startsLateAt(from)) {
      return Source.LATE_REPLICA;
    }
    return log.knowsItsStart() ? Source.FULL_REPLICA : Source.REPLICA;
  }

  /** Ends a run before damage, so that another log can supply the damaged events. */
  private static List<JournalEntry> untilDamage(List<JournalEntry> events) {
    for (int i = 1; i < events.size(); i++) {
      if (LocalLog.isLost(events.get(i)) && !LocalLog.isLost(events.get(i - 1))) {
        return events.subList(0, i);
      }
    }
    return events;
  }
}
