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
 * Tells a realm the names that events have on disk. A publisher whose node was lost before it
 * answered publishes again, and only the disks know that the event is there.
 *
 * <p>Threads: safe for all.
 *
 * @param clock tells the age of events
 */
record StoredNames(NamedPublications realm, InstantSource clock) {

  /** More than can be unanswered, or than a bridge repeats: only the latest events are in doubt. */
  private static final int EVENTS_MAX = 100_000;

  private static final long BYTES_MAX = 64 << 20;

  /** Where none of so many has a name, nothing more is read: most histories have no names. */
  private static final int EVENTS_FIRST = 10_000;

  private static final long BYTES_FIRST = 4 << 20;

  /** Reads the names at the end of a log; waits for the disk. */
  void read(LocalLog log) throws IOException {
    if (!names(log, log.tail(EVENTS_FIRST, BYTES_FIRST)).isEmpty()) {
      tell(names(log, log.tail(EVENTS_MAX, BYTES_MAX)));
    }
  }

  /** Tells the names of events that have just been written. */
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
        break; // They were forgotten just now.
      }
      names.addAll(names(events));
      next += events.size();
    }
    return names;
  }

  /** Returns the names of those events that may be repeated still. */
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
