package io.starling.cluster.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Finds the frames in what a connection brings: a length of four bytes, and so many bytes behind
 * it. Frames are handed on where they were received; only one that is not complete is copied.
 *
 * <p>Threads: confined to the connection's loop.
 */
public final class FrameSplitter {

  /** Takes a frame. */
  public interface Frames {

    /**
     * A frame came.
     *
     * @param in borrowed
     * @param index where the frame begins, behind its length
     */
    void frame(ByteBuf in, int index, int length);
  }

  public static final int HEAD = Integer.BYTES;

  /** Incomplete frames get no more memory than this beyond a multiple of what has arrived. */
  private static final int AHEAD = 64 << 10;

  private static final int GROWTH = 8;

  private final ByteBufAllocator allocator;
  private int lengthMax;
  private @Nullable ByteBuf begun;

  /**
   * Makes a splitter.
   *
   * @param lengthMax the greatest length of a frame; a longer one is a {@link WireViolation}
   */
  public FrameSplitter(ByteBufAllocator allocator, int lengthMax) {
    this.allocator = allocator;
    this.lengthMax = lengthMax;
  }

  /** Returns some content as a frame. */
  public static ByteBuf framed(ByteBufAllocator allocator, byte[] content) {
    return allocator
        .directBuffer(HEAD + content.length)
        .writeInt(content.length)
        .writeBytes(content);
  }

  /** Changes the greatest length, also while frames are handed on. */
  public void setLengthMax(int lengthMax) {
    this.lengthMax = lengthMax;
  }

  /** Hands on the frames that are complete now, and keeps the rest. */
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

  /** Continues a kept frame; false when it is still not complete. */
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

  /** Lets go of what is kept. */
  public void release() {
    ByteBuf kept = begun;
    begun = null;
    if (kept != null) {
      kept.release();
    }
  }
}
