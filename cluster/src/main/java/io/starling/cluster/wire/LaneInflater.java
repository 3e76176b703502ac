package io.starling.cluster.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/**
 * Unwraps the frames of a {@link LaneDeflater}. A frame states its plain size, which is checked
 * before any memory is taken.
 *
 * <p>Threads: belongs to one thread.
 */
public final class LaneInflater {

  /** The maximum plain size of one frame. A larger message spans several. */
  static final int PLAIN_MAX = 64 << 10;

  /**
   * The maximum ratio of a frame's plain size to its length. A connection can only stop reading
   * between two reads, so this bounds what one read can put into an overloaded node.
   */
  static final int RATIO_MAX = 16;

  /** The type, and the plain size in three bytes. */
  private static final int HEAD = 4;

  private @Nullable Inflater inflater;

  /** Starts without native memory. The first frame takes about 40 KiB, until {@link #reset}. */
  public LaneInflater() {}

  /** Returns whether a frame is compressed. The index is that of the byte after its length. */
  public static boolean isCompressed(ByteBuf in, int index, int length) {
    return length > 0 && in.getByte(index) == Frames.COMPRESSED;
  }

  /**
   * Returns the plain bytes of a compressed frame, in a buffer that the caller must release.
   *
   * @throws WireViolation if the frame is malformed or exceeds a limit
   */
  public ByteBuf inflate(ByteBuf in, int index, int length, ByteBufAllocator allocator) {
    int size = length < HEAD ? 0 : in.getUnsignedMedium(index + 1);
    if (size == 0 || size > PLAIN_MAX || size > (long) length * RATIO_MAX) {
      throw new WireViolation(
          "a compressed frame of "
              + length
              + " bytes declares an invalid uncompressed size of "
              + size
              + " bytes");
    }
    if (inflater == null) {
      inflater = new Inflater(true);
    }
    inflater.setInput(in.nioBuffer(index + HEAD, length - HEAD));
    ByteBuf plain = allocator.directBuffer(size + 1); // The spare byte reveals excess content.
    try {
      int written = inflater.inflate(plain.nioBuffer(0, size + 1));
      if (written != size || !inflater.needsInput() || inflater.finished()) {
        throw new WireViolation(
            "a compressed frame does not expand to its declared size of " + size + " bytes");
      }
      return plain.writerIndex(size).retain();
    } catch (DataFormatException malformed) {
      throw new WireViolation("a compressed frame is malformed: " + malformed.getMessage());
    } finally {
      plain.release();
    }
  }

  /** Frees the native memory. The next frame must refer to nothing before it. */
  public void reset() {
    if (inflater != null) {
      inflater.end();
      inflater = null;
    }
  }
}
