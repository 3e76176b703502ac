package io.starling.events;

import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.RetainedEvents.Change;
import io.starling.store.log.JournalEntry;
import io.starling.wamp.uri.Uri;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The stored form of a topic's retained events. A newer record of the topic replaces it.
 *
 * <pre>
 * u8 version, i32 length, topic; then for each event, or tombstone ("mark"):
 * i64 stamp, i64 end in milliseconds since 1970 or 0, i32 length, event or nothing
 * </pre>
 *
 * <p>A revision precedes its event or mark, as the stamp of a mark whose end is 1. Releases without
 * revisions skip that mark as expired.
 *
 * <p>Without a topic, it is a compaction marker with the first valid record number.
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record RetainedRecord(byte[] bytes) {

  private static final byte VERSION = 1;
  private static final long REVISION_END = 1;
  private static final int HEADER = 1 + Integer.BYTES;
  private static final int CHANGE_HEADER = 2 * Long.BYTES + Integer.BYTES;

  /**
   * Encodes a topic's record.
   *
   * @param changes its events and tombstones
   * @param unixMillis the current time
   */
  static RetainedRecord of(Uri topic, List<Change> changes, EventWriter writer, long unixMillis) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    byte[] name = topic.text().getBytes(StandardCharsets.UTF_8);
    out.writeBytes(ByteBuffer.allocate(HEADER).put(VERSION).putInt(name.length).array());
    out.writeBytes(name);
    for (Change change : changes) {
      if (change.revision() != 0) {
        out.writeBytes(
            ByteBuffer.allocate(CHANGE_HEADER)
                .putLong(change.revision())
                .putLong(REVISION_END)
                .array());
      }
      KeptEvent event = change.event();
      byte[] written =
          event == null
              ? new byte[0]
              : writer.write(new Entry(change.stamp(), unixMillis, event), null).bytes();
      long left = TimeUnit.NANOSECONDS.toMillis(change.nanos());
      out.writeBytes(
          ByteBuffer.allocate(CHANGE_HEADER)
              .putLong(change.stamp())
              .putLong(change.nanos() == 0 ? 0 : unixMillis + left)
              .putInt(written.length)
              .array());
      out.writeBytes(written);
    }
    return new RetainedRecord(out.toByteArray());
  }

  /** Creates a compaction marker, which invalidates all records before a number. */
  static RetainedRecord from(long number) {
    return new RetainedRecord(
        ByteBuffer.allocate(HEADER + Long.BYTES).put(VERSION).putInt(0).putLong(number).array());
  }

  /**
   * Returns the topic; empty for a compaction marker.
   *
   * @throws IllegalArgumentException if the record's format is unknown
   */
  String topic() {
    if (bytes[0] != VERSION) {
      throw new IllegalArgumentException(
          "a retained event is stored in the unknown format " + bytes[0]);
    }
    return new String(bytes, HEADER, length(), StandardCharsets.UTF_8);
  }

  private int length() {
    return ByteBuffer.wrap(bytes).getInt(1);
  }

  /** Returns whether the topic has no events or tombstones left. */
  boolean isEmpty() {
    return bytes.length == HEADER + length();
  }

  /** Returns a compaction marker's first valid record number. */
  long first() {
    return ByteBuffer.wrap(bytes).getLong(HEADER);
  }

  /**
   * Returns the topic's unexpired events and tombstones.
   *
   * @param unixMillis the current time
   */
  List<Change> changes(EventReader reader, long unixMillis) {
    Uri topic = Uri.of(topic());
    ByteBuffer in = ByteBuffer.wrap(bytes).position(HEADER + length());
    List<Change> changes = new ArrayList<>();
    long revision = 0;
    while (in.hasRemaining()) {
      long stamp = in.getLong();
      long end = in.getLong();
      byte[] event = new byte[in.getInt()];
      in.get(event);
      if (end == 0 || end > unixMillis) {
        Entry kept = event.length == 0 ? null : reader.read(new JournalEntry(0, 0, event));
        changes.add(
            new Change(
                topic,
                stamp,
                kept == null ? null : kept.event(),
                end == 0 ? 0 : TimeUnit.MILLISECONDS.toNanos(end - unixMillis),
                revision));
      }
      revision = end == REVISION_END ? stamp : 0;
    }
    return changes;
  }
}
