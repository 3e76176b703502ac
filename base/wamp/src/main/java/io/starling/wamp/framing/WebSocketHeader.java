package io.starling.wamp.framing;

import io.netty.buffer.ByteBuf;

/** Writes the header of a WebSocket frame (RFC 6455, section 5.2) after its payload. */
public final class WebSocketHeader {

  /** The size of an unmasked header whose payload has less than 126 bytes. */
  public static final int SHORT = 2;

  /** The size of an unmasked header whose payload has less than 64 KiB. */
  public static final int MIDDLE = 4;

  /** The size of any other unmasked header. */
  public static final int LONG = 10;

  private static final int MASKED = 0x80;

  private WebSocketHeader() {}

  /** Writes the header of a frame whose whole payload is in the buffer. */
  public static void complete(ByteBuf out, int start, int reserved, int first) {
    complete(out, start, reserved, first, 0);
  }

  /**
   * Writes a frame's header before its payload, and moves the payload if the header's size differs
   * from the reserved space.
   *
   * @param more the payload bytes that follow in another buffer
   */
  public static void complete(ByteBuf out, int start, int reserved, int first, int more) {
    int written = out.writerIndex() - start - reserved;
    int length = written + more;
    int header = length < 126 ? SHORT : length <= 0xFFFF ? MIDDLE : LONG;
    if (header > reserved) {
      out.ensureWritable(header - reserved);
    }
    if (header != reserved) {
      out.setBytes(start + header, out, start + reserved, written);
      out.writerIndex(start + header + written);
    }
    out.setByte(start, first);
    switch (header) {
      case SHORT -> out.setByte(start + 1, length);
      case MIDDLE -> out.setByte(start + 1, 126).setShort(start + 2, length);
      default -> out.setByte(start + 1, 127).setLong(start + 2, length);
    }
  }

  /**
   * Masks the payload of a client's frame, and writes its header.
   *
   * @param reserved the space before the payload, which includes four bytes for the mask
   */
  public static void completeMasked(ByteBuf out, int start, int reserved, int first, int mask) {
    int index = start + reserved;
    out.setInt(index - Integer.BYTES, mask);
    long twice = (long) mask << Integer.SIZE | Integer.toUnsignedLong(mask);
    int end = out.writerIndex();
    for (; index <= end - Long.BYTES; index += Long.BYTES) {
      out.setLong(index, out.getLong(index) ^ twice);
    }
    for (; index < end; index++) {
      twice = Long.rotateLeft(twice, Byte.SIZE);
      out.setByte(index, out.getByte(index) ^ (int) twice);
    }
    // The mask moves with the payload, but does not count for its length.
    complete(out, start, reserved - Integer.BYTES, first, -Integer.BYTES);
    out.setByte(start + 1, out.getByte(start + 1) | MASKED);
  }
}
