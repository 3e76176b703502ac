package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.nio.ByteBuffer;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Inflates WebSocket messages (RFC 7692, section 7.2.2). It serves either one connection with
 * context takeover, or any connection after {@link #reset}.
 *
 * <p>Threads: belongs to one loop. The owner must call {@link #end}, or the native memory stays
 * allocated until garbage collection.
 */
final class MessageInflater {

  /** A compressed message is corrupt or too long. */
  static final class InflateException extends Exception {

    private static final long serialVersionUID = 1L;

    private final int code;

    InflateException(int code, String reason) {
      super(reason, null, false, false);
      this.code = code;
    }

    /** Returns the WebSocket close code. */
    int code() {
      return code;
    }

    String reason() {
      return String.valueOf(getMessage());
    }
  }

  /** The trailer of every compressed message, which is omitted on the wire. */
  static final byte[] TAIL = {0, 0, (byte) 0xFF, (byte) 0xFF};

  private static final int OUTPUT_MIN = 1024;

  private final Inflater inflater = new Inflater(true);

  /** Clears the sliding window. */
  void reset() {
    inflater.reset();
  }

  /**
   * Inflates a message into a new buffer.
   *
   * @param messageMax the maximum inflated size, in bytes
   * @throws InflateException if it is too long or corrupt; no further message can follow
   */
  ByteBuf inflate(ByteBufAllocator allocator, ByteBuf in, int start, int end, int messageMax)
      throws InflateException {
    int guess = Math.clamp(4L * (end - start), OUTPUT_MIN, messageMax);
    ByteBuf out = allocator.directBuffer(guess, messageMax + 1);
    boolean done = false;
    try {
      if (inflateAll(in.nioBuffer(start, end - start), out, messageMax)) {
        inflateAll(ByteBuffer.wrap(TAIL), out, messageMax);
      }
      done = true;
      return out;
    } catch (DataFormatException corrupt) {
      throw new InflateException(WebSocketCodes.INVALID_DATA, "a compressed message is corrupt");
    } finally {
      if (!done) {
        out.release();
      }
    }
  }

  /**
   * Inflates all of the input.
   *
   * @return false if it ends with a final block, after which the tail would start another stream
   */
  private boolean inflateAll(ByteBuffer input, ByteBuf out, int messageMax)
      throws DataFormatException, InflateException {
    inflater.setInput(input);
    while (true) {
      if (!out.isWritable()) {
        out.ensureWritable(Math.min(out.capacity(), out.maxCapacity() - out.capacity()));
      }
      int octets = inflater.inflate(out.nioBuffer(out.writerIndex(), out.writableBytes()));
      out.writerIndex(out.writerIndex() + octets);
      if (out.readableBytes() > messageMax) {
        throw new InflateException(
            WebSocketCodes.TOO_BIG, "messages are limited to " + messageMax + " bytes");
      }
      if (inflater.needsDictionary()) {
        throw new DataFormatException();
      }
      if (inflater.finished()) {
        // A final block is allowed (RFC 7692, section 7.2.3.4), and more data may follow. The
        // sender's next zlib stream starts with an empty window, so ours is cleared too. The
        // input's position is where the inflater stopped.
        inflater.reset();
        if (!input.hasRemaining()) {
          return false;
        }
        inflater.setInput(input);
      } else if (octets == 0 && inflater.needsInput()) {
        return true;
      }
    }
  }

  /** Frees the native memory, and makes the inflater unusable. Idempotent. */
  void end() {
    inflater.end();
  }
}
