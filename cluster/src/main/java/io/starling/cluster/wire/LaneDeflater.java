package io.starling.cluster.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.zip.Deflater;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the output of one data connection in compressed frames, for a {@link LaneInflater}. All
 * frames continue one DEFLATE stream, so that even a small message can refer to earlier ones.
 *
 * <p>Threads: belongs to one thread.
 */
public final class LaneDeflater {

  private static final int LEVEL = 4;
  private static final int OUTPUT_MIN = 256;

  /** A stored block without content. It can follow any flush. */
  private static final byte[] PADDING = {0, 0, 0, (byte) 0xFF, (byte) 0xFF};

  private @Nullable Deflater deflater;

  /** Starts without native memory. The first frame takes about 260 KiB, until {@link #reset}. */
  public LaneDeflater() {}

  /** Returns the compressed frames for some plain frames, and releases those. */
  public ByteBuf deflate(ByteBuf plain, ByteBufAllocator allocator) {
    try {
      ByteBuf out = allocator.directBuffer(OUTPUT_MIN + plain.readableBytes() / 4);
      while (plain.isReadable()) {
        writeFrame(plain.readSlice(Math.min(plain.readableBytes(), LaneInflater.PLAIN_MAX)), out);
      }
      return out;
    } finally {
      plain.release();
    }
  }

  private void writeFrame(ByteBuf plain, ByteBuf out) {
    if (deflater == null) {
      deflater = new Deflater(LEVEL, true);
    }
    out.writeInt(0);
    int start = out.writerIndex();
    out.writeByte(Frames.COMPRESSED).writeMedium(plain.readableBytes());
    deflater.setInput(plain.nioBuffer());
    do {
      out.ensureWritable(OUTPUT_MIN);
      int written =
          deflater.deflate(
              out.nioBuffer(out.writerIndex(), out.writableBytes()), Deflater.SYNC_FLUSH);
      out.writerIndex(out.writerIndex() + written);
    } while (!out.isWritable());
    while ((out.writerIndex() - start) * LaneInflater.RATIO_MAX < plain.readableBytes()) {
      out.writeBytes(PADDING);
    }
    out.setInt(start - Integer.BYTES, out.writerIndex() - start);
  }

  /** Frees the native memory. The next frame refers to nothing before it. */
  public void reset() {
    if (deflater != null) {
      deflater.end();
      deflater = null;
    }
  }
}
