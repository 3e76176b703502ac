package io.starling.events;

import io.netty.buffer.Unpooled;
import io.starling.cluster.wire.LaneReader;
import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.Place;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.NamedPublications.Name;
import io.starling.router.port.NodeMessage.Published;
import io.starling.store.log.JournalEntry;
import io.starling.wamp.uri.Uri;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads what an {@link EventWriter} has written.
 *
 * <p>Threads: belongs to one thread.
 */
final class EventReader {

  private static final int TEXTS_OF_NAME = 3;

  private static final ThreadLocal<EventReader> SHARED = ThreadLocal.withInitial(EventReader::new);

  private final LaneReader reader = new LaneReader();

  /** Returns the calling thread's reader. Creating one costs more than reading an event. */
  static EventReader ofThread() {
    return SHARED.get();
  }

  /**
   * Reads an event; null for the place of one that could not be read when it was copied.
   *
   * @throws IllegalArgumentException when this software does not know its form
   */
  @Nullable Entry read(JournalEntry entry) {
    ByteBuffer in = behindName(entry);
    if (!in.hasRemaining()) {
      return null;
    }
    byte form = in.get();
    if (form == EventWriter.WITH_WATERMARKS) {
      skipText(in);
    } else if (form != EventWriter.VERSION) {
      throw new IllegalArgumentException("an event is stored in an unknown format: " + form);
    }
    int frame = in.position() + Integer.BYTES; // Behind its length.
    Published event =
        (Published)
            Objects.requireNonNull(
                reader.read(Unpooled.wrappedBuffer(entry.bytes()), frame, in.limit() - frame));
    long position = Objects.requireNonNull(event.retained()).stamp();
    KeptEvent kept = KeptEvent.of(event).publishedAt(entry.millis());
    Name name = name(entry);
    return new Entry(position, entry.millis(), name == null ? kept : kept.named(name));
  }

  /** Returns the {@link ReplicaWatermarks} of an event. */
  static Place watermarks(JournalEntry entry) {
    ByteBuffer in = behindName(entry);
    return in.hasRemaining() && in.get() == EventWriter.WITH_WATERMARKS
        ? Objects.requireNonNullElse(Place.of(text(in)), Place.START)
        : ReplicaWatermarks.usual(entry.millis());
  }

  /** Returns the name of an event; null when it has none. */
  static @Nullable Name name(JournalEntry entry) {
    if (!isNamed(entry)) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(entry.bytes()).position(1);
    return new Name(text(in), Uri.of(text(in)), text(in));
  }

  private static boolean isNamed(JournalEntry entry) {
    return entry.bytes().length > 0 && entry.bytes()[0] == EventWriter.NAMED;
  }

  private static ByteBuffer behindName(JournalEntry entry) {
    ByteBuffer in = ByteBuffer.wrap(entry.bytes());
    if (isNamed(entry)) {
      in.position(1);
      for (int i = 0; i < TEXTS_OF_NAME; i++) {
        skipText(in);
      }
    }
    return in;
  }

  private static String text(ByteBuffer in) {
    byte[] text = new byte[in.getInt()];
    in.get(text);
    return new String(text, StandardCharsets.UTF_8);
  }

  private static void skipText(ByteBuffer in) {
    int length = in.getInt();
    in.position(in.position() + length);
  }
}
