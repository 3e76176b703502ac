package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.starling.transport.link.MessageInflater.InflateException;
import java.util.EnumMap;
import java.util.Map;
import java.util.zip.Deflater;
import org.jspecify.annotations.Nullable;

/**
 * Compresses and inflates WebSocket messages independently of each other (RFC 7692).
 *
 * <p>The router never uses context takeover, even if it was negotiated, which is harmless for
 * clients. One compressor therefore serves all connections of a loop, instead of 260 KiB per
 * connection, and receivers can share a compressed event. One inflater serves all clients without
 * context takeover. The others each have their own.
 *
 * <p>Threads: belongs to one loop.
 */
final class Deflate {

  /** How much CPU time a message is worth. */
  enum Effort {
    /** For one receiver: three quarters of the time, and a tenth more bytes. */
    LOW(1),
    /** For a frame that several receivers share. */
    HIGH(4);

    private final int level;

    Effort(int level) {
      this.level = level;
    }
  }

  private static final int OUTPUT_MIN = 1024;

  private final Map<Effort, Deflater> deflaters = new EnumMap<>(Effort.class);
  private @Nullable MessageInflater inflater;

  /**
   * Inflates a self-contained message into a new buffer.
   *
   * @param messageMax the maximum inflated size, in bytes
   * @throws InflateException if it is too long or corrupt
   */
  ByteBuf inflate(ByteBufAllocator allocator, ByteBuf in, int start, int end, int messageMax)
      throws InflateException {
    MessageInflater present = inflater;
    if (present == null) {
      present = new MessageInflater();
      inflater = present;
    }
    present.reset();
    return present.inflate(allocator, in, start, end, messageMax);
  }

  /** Appends a message in compressed form. */
  void deflate(ByteBuf message, ByteBuf out, Effort effort) {
    Deflater present = deflaters.computeIfAbsent(effort, it -> new Deflater(it.level, true));
    present.reset();
    present.setInput(message.nioBuffer());
    int written;
    do {
      out.ensureWritable(Math.max(OUTPUT_MIN, message.readableBytes() / 4));
      written =
          present.deflate(
              out.nioBuffer(out.writerIndex(), out.writableBytes()), Deflater.SYNC_FLUSH);
      out.writerIndex(out.writerIndex() + written);
    } while (!out.isWritable());
    out.writerIndex(out.writerIndex() - MessageInflater.TAIL.length);
  }
}
