package io.starling.cluster.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Splits a connection's input into frames with a four-byte length prefix. Frames are passed on in
 * place, and only an incomplete one is copied.
 *
 * <p>Threads: confined to the connection's loop.
 */
public final class FrameSplitter {

  public interface Frames {

    /**
     * Handles a frame.
     *
     * @param in borrowed
     * @param index the frame's start, after the length prefix
     */
    void frame(ByteBuf in, int index, int length);
  }

  public static final int HEAD = Integer.BYTES;

  /** An incomplete frame is allocated at most this plus a multiple of its received bytes. */
  private static final int AHEAD = 64 << 10;

  private static final int GROWTH = 8;

  private final ByteBufAllocator allocator;
  private int lengthMax;
  private @Nullable ByteBuf begun;

  /**
   * Creates a splitter.
   *
   * @param lengthMax the maximum frame length; a longer frame is a {@link WireViolation}
   */
  public FrameSplitter(ByteBufAllocator allocator, int lengthMax) {
    this.allocator = allocator;
    this.lengthMax = lengthMax;
  }

  /** Returns the content with a length prefix. */
  public static ByteBuf framed(ByteBufAllocator allocator, byte[] content) {
    return allocator
        .directBuffer(HEAD + content.length)
        .writeInt(content.length)
        .writeBytes(content);
  }

  /** Changes the maximum length. A frame handler may call this. */
  public void setLengthMax(int lengthMax) {
    this.lengthMax = lengthMax;
  }

  /** Passes on the complete frames, and buffers the rest. */
  public void split(ByteBuf in, Frames frames) {
    ByteBuf kept = begun;
    if (kept != null && !complete(kept, in, frames)) {
      return;
    }
    while (in.readableBytes() >= HEAD) {
      int length = length(in);
      if (in.readableBytes() < HEAD + length) {
        break;
      }
      int index = in.readerIndex() + HEAD;
      in.readerIndex(index + length);
      frames.frame(in, index, length);
    }
    if (in.isReadable()) {
      begun = allocator.directBuffer(capacity(in)).writeBytes(in);
    }
  }

  private int capacity(ByteBuf in) {
    int readable = in.readableBytes();
    return readable < HEAD
        ? AHEAD
        : (int) Math.min(HEAD + length(in), (long) GROWTH * readable + AHEAD);
  }

  private int length(ByteBuf in) {
    int length = in.getInt(in.readerIndex());
    if (length < 0 || length > lengthMax) {
      throw new WireViolation(
          String.format(
              Locale.ROOT,
              "expected a frame of at most %d bytes, found %d",
              lengthMax,
              Integer.toUnsignedLong(length)));
    }
    return length;
  }

  /** Continues a buffered frame; returns false if it is still incomplete. */
  private boolean complete(ByteBuf kept, ByteBuf in, Frames frames) {
    if (!fill(kept, in, HEAD)) {
      return false;
    }
    int length = length(kept);
    if (!fill(kept, in, HEAD + length)) {
      return false;
    }
    begun = null;
    try {
      frames.frame(kept, kept.readerIndex() + HEAD, length);
    } finally {
      kept.release();
    }
    return true;
  }

  private static boolean fill(ByteBuf kept, ByteBuf in, int size) {
    int missing = size - kept.readableBytes();
    if (missing > 0) {
      kept.writeBytes(in, Math.min(missing, in.readableBytes()));
    }
    return kept.readableBytes() >= size;
  }

  /** Releases the buffered input. */
  public void release() {
    ByteBuf kept = begun;
    begun = null;
    if (kept != null) {
      kept.release();
    }
  }
}
