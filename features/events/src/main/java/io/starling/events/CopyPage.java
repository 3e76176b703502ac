package io.starling.events;

import io.starling.router.history.api.EventHistory.Entry;
import io.starling.store.log.JournalEntry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * What one node sends another of a sequence of events.
 *
 * @param sequence tells where the events come from, whatever becomes of the node's name
 * @param oldest the number of the oldest event that is not forgotten
 * @param latest the number of the last event that there is
 * @param first the number of the first of these events
 * @param events some that follow each other; none when the other node is only asked how far it is
 */
record CopyPage(long sequence, long oldest, long latest, long first, List<JournalEntry> events) {

  private static final int HEADER = 4 * Long.BYTES;
  private static final int EVENT_HEADER = 2 * Long.BYTES + Integer.BYTES;

  /** Returns events for a {@link Repair}, which knows nothing of the log that they come from. */
  static CopyPage ofRepair(long sequence, long first, List<JournalEntry> events) {
    return new CopyPage(sequence, 0, 0, first, events);
  }

  /** Asks a node for replacements of damaged events; see {@link Scrubbing}. */
  static CopyPage ofDamage(long sequence, Ranges.Range damaged) {
    return new CopyPage(sequence, 0, damaged.last(), damaged.first(), List.of());
  }

  /** Returns replacements for damaged events. */
  static CopyPage ofReplacements(long sequence, long first, List<JournalEntry> events) {
    return new CopyPage(sequence, 0, first + events.size() - 1, first, events);
  }

  /** Returns whether it asks for replacements of damaged events, or contains them. */
  boolean isAboutDamage() {
    return isOfRepair() && latest > 0;
  }

  /** Returns whether it belongs to a {@link Repair}: numbers begin with 1. */
  boolean isOfRepair() {
    return oldest == 0;
  }

  /**
   * Returns whether its events were sent before their sync. Such a page must not start a replica,
   * because its sender assumes that the pages before it were stored.
   */
  boolean isEarly() {
    return !isOfRepair() && latest < first;
  }

  /** Returns the position of the last event, 0 when there is none. */
  long position() {
    if (events.isEmpty()) {
      return 0;
    }
    Entry last = EventReader.ofThread().read(events.getLast());
    return last == null ? 0 : last.position();
  }

  byte[] write() {
    int length = events.stream().mapToInt(event -> EVENT_HEADER + event.bytes().length).sum();
    ByteBuffer out = ByteBuffer.allocate(HEADER + length);
    out.putLong(sequence).putLong(oldest).putLong(latest).putLong(first);
    for (JournalEntry event : events) {
      out.putLong(event.id()).putLong(event.millis()).putInt(event.bytes().length);
      out.put(event.bytes());
    }
    return out.array();
  }

  /** Returns whether a written page belongs to a {@link Repair} and has no events to store. */
  static boolean isRepairQuestion(ByteBuffer page) {
    return page.remaining() == HEADER && read(page.duplicate()).isOfRepair();
  }

  /** Returns the sequence of a written page. */
  static long sequence(byte[] page) {
    return ByteBuffer.wrap(page).getLong();
  }

  static CopyPage read(ByteBuffer in) {
    long sequence = in.getLong();
    long oldest = in.getLong();
    long latest = in.getLong();
    long first = in.getLong();
    List<JournalEntry> events = new ArrayList<>();
    while (in.hasRemaining()) {
      long id = in.getLong();
      long millis = in.getLong();
      byte[] bytes = new byte[in.getInt()];
      in.get(bytes);
      events.add(new JournalEntry(id, millis, bytes));
    }
    return new CopyPage(sequence, oldest, latest, first, events);
  }
}
