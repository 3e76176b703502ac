package io.starling.events;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.cluster.wire.LaneWriter;
import io.starling.router.memory.EventHistory.Entry;
import io.starling.router.memory.Place;
import io.starling.store.log.JournalEntry;
import io.starling.wamp.uri.Uri;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Writes events as they are on disk: an octet for the version, then what nodes tell each other of
 * an event, with all names spelt. The stamp of its retention is its position. An event with a
 * {@link Horizon} has that between the two, as a text with its length.
 *
 * <p>Threads: belongs to one thread.
 */
final class EventWriter {

  static final byte VERSION = 1;
  static final byte WITH_HORIZON = 2;

  private final Uri realm;
  private final LaneWriter writer = LaneWriter.ofSingles();

  EventWriter(Uri realm) {
    this.realm = realm;
  }

  /** Returns an event for a journal. */
  JournalEntry write(Entry entry, @Nullable Place horizon) {
    ByteBuf buffer = Unpooled.buffer((int) Math.min(entry.event().bytes(), 1 << 20));
    if (horizon == null) {
      buffer.writeByte(VERSION);
    } else {
      byte[] text = horizon.text().getBytes(StandardCharsets.US_ASCII);
      buffer.writeByte(WITH_HORIZON).writeInt(text.length).writeBytes(text);
    }
    writer.write(entry.event().toNodes(realm, entry.position(), 0), buffer);
    byte[] bytes = new byte[buffer.readableBytes()];
    buffer.readBytes(bytes);
    return new JournalEntry(entry.event().id(), entry.unixMillis(), bytes);
  }
}
