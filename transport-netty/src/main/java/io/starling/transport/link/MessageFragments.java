package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.wamp.framing.WebSocketHeader;
import org.jspecify.annotations.Nullable;

/**
 * Splits a large WAMP message into binary WebSocket messages. A browser hides the frames of a
 * WebSocket message until the last one has arrived, so only whole messages show progress to a page.
 */
final class MessageFragments {

  /** A fragment takes eight seconds at 16 kbit/s, which is within the clients' silence timeout. */
  static final int SIZE = 16 << 10;

  /** The first byte of a fragment. No WAMP message starts with either, in any serializer. */
  private static final int MORE = 0;

  private static final int LAST = 1;

  private static final int HEADER = 4;

  private MessageFragments() {}

  /**
   * Consumes a serialized message, and appends its fragments.
   *
   * @param deflate compresses each fragment; null for no compression
   */
  static void append(
      ByteBuf message, ByteBuf out, @Nullable Deflate deflate, Deflate.Effort effort) {
    int needed =
        out.writerIndex()
            + Math.ceilDiv(message.readableBytes(), SIZE) * (HEADER + 1)
            + message.readableBytes();
    if (deflate == null && out.capacity() < needed) {
      out.capacity(needed); // Automatic growth would double the buffer.
    }
    while (message.isReadable()) {
      ByteBuf part = message.readSlice(Math.min(SIZE, message.readableBytes()));
      int mark = message.isReadable() ? MORE : LAST;
      int start = out.writerIndex();
      int first = WebSocketLink.FINAL | WebSocketDecoder.BINARY;
      out.writeZero(HEADER);
      if (deflate == null) {
        out.writeByte(mark).writeBytes(part);
      } else {
        first |= WebSocketLink.COMPRESSED;
        deflate.deflate(
            Unpooled.wrappedBuffer(new byte[1 + SIZE]).clear().writeByte(mark).writeBytes(part),
            out,
            effort);
      }
      WebSocketHeader.complete(out, start, HEADER, first);
    }
  }
}
