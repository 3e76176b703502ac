package io.starling.events;

import io.netty.buffer.Unpooled;
import io.starling.cluster.wire.LaneReader;
import io.starling.router.memory.EventHistory.Entry;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.Place;
import io.starling.router.port.NodeMessage.Published;
import io.starling.store.log.JournalEntry;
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

  /** What stands before a frame or a horizon: the version, and how long that is. */
  private static final int HEAD = 1 + Integer.BYTES;

  private final LaneReader reader = new LaneReader();

  /**
   * Reads an event; null for the place of one that could not be read when it was copied.
   *
   * @throws IllegalArgumentException when this software does not know its form
   */
  @Nullable Entry read(JournalEntry entry) {
    byte[] bytes = entry.bytes();
    if (bytes.length == 0) {
      return null;
    }
    int frame =
        switch (bytes[0]) {
          case EventWriter.VERSION -> HEAD;
          case EventWriter.WITH_HORIZON -> HEAD + length(bytes) + Integer.BYTES;
          default -> throw new IllegalArgumentException("an event of the unknown form " + bytes[0]);
        };
    Published event =
        (Published)
            Objects.requireNonNull(
                reader.read(Unpooled.wrappedBuffer(bytes), frame, bytes.length - frame));
    long position = Objects.requireNonNull(event.retained()).stamp();
    return new Entry(position, entry.millis(), KeptEvent.of(event));
  }

  /** Returns the {@link Horizon} of an event. */
  static Place horizon(JournalEntry entry) {
    byte[] bytes = entry.bytes();
    if (bytes.length == 0 || bytes[0] != EventWriter.WITH_HORIZON) {
      return Horizon.usual(entry.millis());
    }
    String text = new String(bytes, HEAD, length(bytes), StandardCharsets.US_ASCII);
    return Objects.requireNonNullElse(Place.of(text), Place.START);
  }

  private static int length(byte[] event) {
    return ByteBuffer.wrap(event).getInt(1);
  }
}
