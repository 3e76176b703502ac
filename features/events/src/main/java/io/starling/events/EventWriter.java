package io.starling.events;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.cluster.wire.LaneWriter;
import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.Place;
import io.starling.router.memory.NamedPublications.Name;
import io.starling.store.log.JournalEntry;
import io.starling.wamp.uri.Uri;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Encodes events for the disk: a version byte, then the event in the cluster's wire format, with
 * all names spelled out. Its retention stamp is its position. Any {@link ReplicaWatermarks} are
 * between the two, as a length-prefixed string. An event with a deduplication id starts with a
 * marker byte and three such strings: publisher, topic and id.
 *
 * <p>Threads: belongs to one thread.
 */
final class EventWriter {

  static final byte VERSION = 1;
  static final byte WITH_WATERMARKS = 2;
  static final byte NAMED = 3;

  private final Uri realm;
  private final LaneWriter writer = LaneWriter.ofSingles();

  EventWriter(Uri realm) {
    this.realm = realm;
  }

  JournalEntry write(Entry entry, @Nullable Place watermarks) {
    ByteBuf buffer = Unpooled.buffer((int) Math.min(entry.event().bytes(), 1 << 20));
    Name name = entry.event().name();
    if (name != null) {
      buffer.writeByte(NAMED);
      write(name.publisher(), buffer);
      write(name.topic().text(), buffer);
      write(name.text(), buffer);
    }
    if (watermarks == null) {
      buffer.writeByte(VERSION);
    } else {
      buffer.writeByte(WITH_WATERMARKS);
      write(watermarks.text(), buffer);
    }
    writer.write(entry.event().toNodes(realm, entry.position(), 0), buffer);
    byte[] bytes = new byte[buffer.readableBytes()];
    buffer.readBytes(bytes);
    return new JournalEntry(entry.event().id(), entry.unixMillis(), bytes);
  }

  private static void write(String text, ByteBuf buffer) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    buffer.writeInt(bytes.length).writeBytes(bytes);
  }
}
