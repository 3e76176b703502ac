package io.starling.wamp.message;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A payload as slices of received bytes. Each slice is exactly one complete and valid value of the
 * format (a list and a dict), never "the rest of the frame", so it can be copied into a message of
 * the same format as it is.
 *
 * <p>The reference count is that of the buffer. Reading the bytes is safe from any thread that
 * holds a reference.
 */
public sealed class EncodedPayload implements Payload permits DeferredPayload {

  private final SerializerFormat format;
  private final ByteBuf buffer;
  private final int argsIndex;
  private final int argsLength;
  private final int kwargsIndex;
  private final int kwargsLength;
  private @Nullable Transcodings transcodings;

  /**
   * Creates a payload over a buffer, without retaining the buffer.
   *
   * @param argsLength 0 if there are no positional arguments
   * @param kwargsLength 0 if there are no keyword arguments
   */
  public EncodedPayload(
      SerializerFormat format,
      ByteBuf buffer,
      int argsIndex,
      int argsLength,
      int kwargsIndex,
      int kwargsLength) {
    this.format = format;
    this.buffer = buffer;
    this.argsIndex = argsIndex;
    this.argsLength = argsLength;
    this.kwargsIndex = kwargsIndex;
    this.kwargsLength = kwargsLength;
  }

  /** Returns the format of both slices. */
  public SerializerFormat format() {
    return format;
  }

  /** Returns the buffer that the indexes refer to. Ignore its reader index. */
  public ByteBuf buffer() {
    return buffer;
  }

  /** Returns where the list of positional arguments begins. */
  public int argsIndex() {
    return argsIndex;
  }

  /** Returns the number of bytes of the list of positional arguments, 0 when absent. */
  public int argsLength() {
    return argsLength;
  }

  /** Returns where the dict of keyword arguments begins. */
  public int kwargsIndex() {
    return kwargsIndex;
  }

  /** Returns the number of bytes of the dict of keyword arguments, 0 when absent. */
  public int kwargsLength() {
    return kwargsLength;
  }

  /**
   * Caches this payload's transcodings, so that it is transcoded once per format for all messages
   * that carry it. Call this before passing the payload to other threads.
   */
  public void keepTranscodings() {
    if (transcodings == null) {
      transcodings = new Transcodings();
    }
  }

  /** Returns the cached transcodings, or null if caching is off. */
  public @Nullable Transcodings transcodings() {
    return transcodings;
  }

  /**
   * A heap cache of a payload's arguments in other formats. Thread-safe, but concurrent misses can
   * each transcode the same part.
   */
  public static final class Transcodings {

    /** The positional or the keyword arguments. */
    public enum Part {
      ARGS,
      KWARGS
    }

    private static final int PARTS = Part.values().length;

    private final AtomicReferenceArray<byte[]> kept =
        new AtomicReferenceArray<>(PARTS * SerializerFormat.values().length);

    private Transcodings() {}

    /** Returns a part in a format, or null if it is not cached. Do not modify the array. */
    public byte @Nullable [] get(SerializerFormat format, Part part) {
      return kept.get(place(format, part));
    }

    /** Caches a part in a format. */
    public void keep(SerializerFormat format, Part part, byte[] encoded) {
      kept.set(place(format, part), encoded);
    }

    @SuppressWarnings("EnumOrdinal") // The ordinals index a small table.
    private static int place(SerializerFormat format, Part part) {
      return PARTS * format.ordinal() + part.ordinal();
    }
  }

  @Override
  public boolean isEmpty() {
    return argsLength == 0 && kwargsLength == 0;
  }

  @Override
  public int size() {
    return argsLength + kwargsLength;
  }

  @Override
  public int pinnedBytes() {
    return buffer.capacity();
  }

  @Override
  public Payload retain() {
    buffer.retain();
    return this;
  }

  @Override
  public void release() {
    buffer.release();
  }

  @Override
  public Payload copy() {
    return 2 * (long) size() >= buffer.capacity() ? retain() : onHeap();
  }

  @Override
  public Payload onHeap() {
    byte[] exact = new byte[size()];
    buffer.getBytes(argsIndex, exact, 0, argsLength);
    buffer.getBytes(kwargsIndex, exact, argsLength, kwargsLength);
    return new EncodedPayload(
        format, Unpooled.wrappedBuffer(exact), 0, argsLength, argsLength, kwargsLength);
  }
}
