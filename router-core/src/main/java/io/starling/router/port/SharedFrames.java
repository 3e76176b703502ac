package io.starling.router.port;

import io.netty.buffer.ByteBuf;
import io.starling.wamp.message.EncodedMessage;
import io.starling.wamp.message.SerializerFormat;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The encoded frames of one message that goes to many receivers, so that an event is encoded once
 * per serializer and framing and not once per subscriber. A frame holds nothing that differs
 * between receivers.
 *
 * <p>Threads: belongs to one loop.
 */
public final class SharedFrames {

  /** The number of frame kinds that links distinguish. */
  public static final int KINDS = 22;

  /** Most messages need only one kind of frame, and thus no array. */
  private @Nullable ByteBuf first;

  private int firstKind;
  private @Nullable ByteBuf @Nullable [] others;
  private @Nullable Map<SerializerFormat, EncodedMessage> onHeap;

  public SharedFrames() {}

  /**
   * Returns a borrowed reference to the frame of a kind, or null if it is not encoded yet.
   *
   * @param kind a number below {@link #KINDS} that links agree on: equal kinds mean equal bytes
   */
  public @Nullable ByteBuf get(int kind) {
    if (kind == firstKind) {
      return first;
    }
    return others == null ? null : others[kind];
  }

  /** Adds the frame of a kind and takes over one reference to it. */
  public void put(int kind, ByteBuf frame) {
    if (first == null) {
      first = frame;
      firstKind = kind;
      return;
    }
    if (others == null) {
      others = new @Nullable ByteBuf[KINDS];
    }
    others[kind] = frame;
  }

  /** Returns the shared, mutable cache of the encodings that sessions keep for resumption. */
  public Map<SerializerFormat, EncodedMessage> onHeap() {
    if (onHeap == null) {
      onHeap = new EnumMap<>(SerializerFormat.class);
    }
    return onHeap;
  }

  /** Releases all frames. */
  public void clear() {
    onHeap = null;
    if (first != null) {
      first.release();
      first = null;
    }
    if (others != null) {
      Arrays.stream(others).filter(Objects::nonNull).forEach(ByteBuf::release);
      others = null;
    }
  }
}
