package io.starling.events;

import io.starling.kit.log.LocalLog;
import io.starling.router.memory.NamedPublications;
import io.starling.router.memory.NamedPublications.Name;
import io.starling.store.log.JournalEntry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Restores a realm's deduplication ids from stored events. A publisher retries if its node fails
 * before the acknowledgement, and only the logs show that the event is already stored.
 *
 * <p>Threads: safe for all.
 *
 * @param clock measures the age of events
 */
record StoredNames(NamedPublications realm, InstantSource clock) {

  /** More than can be unacknowledged, or than a bridge repeats. Only recent events are retried. */
  private static final int EVENTS_MAX = 100_000;

  private static final long BYTES_MAX = 64 << 20;

  /** Reading stops if this many events have no id, because most histories use none. */
  private static final int EVENTS_FIRST = 10_000;

  private static final long BYTES_FIRST = 4 << 20;

  /** Loads the ids at the end of a log; waits for the disk. */
  void read(LocalLog log) throws IOException {
    if (!names(log, log.tail(EVENTS_FIRST, BYTES_FIRST)).isEmpty()) {
      tell(names(log, log.tail(EVENTS_MAX, BYTES_MAX)));
    }
  }

  /** Registers the ids of events that have just been written. */
  void written(List<JournalEntry> events) {
    tell(names(events));
  }

  private void tell(List<Stored> names) {
    long now = System.nanoTime();
    long unixMillis = clock.millis();
    for (Stored stored : names) {
      // One log's old ids must not push another log's new ids out of their window.
      long age = stored.name.isInWindow() ? Math.max(0, unixMillis - stored.millis) : 0;
      realm.recall(stored.name, stored.publication, now - TimeUnit.MILLISECONDS.toNanos(age));
    }
  }

  private List<Stored> names(LocalLog log, long from) throws IOException {
    List<Stored> names = new ArrayList<>();
    long last = log.latest();
    for (long next = from; next <= last; ) {
      List<JournalEntry> events = log.page(next);
      if (events.isEmpty()) {
        break; // They have just been evicted.
      }
      names.addAll(names(events));
      next += events.size();
    }
    return names;
  }

  /** Returns the ids of the events that can still be retried. */
  private List<Stored> names(List<JournalEntry> events) {
    List<Stored> names = new ArrayList<>();
    long unixMillis = clock.millis();
    for (JournalEntry event : events) {
      Name name = EventReader.name(event);
      if (name != null && NamedPublications.mayBeRepeated(name, unixMillis - event.millis())) {
        names.add(new Stored(name, event.id(), event.millis()));
      }
    }
    return names;
  }

  private record Stored(Name name, long publication, long millis) {}
}
