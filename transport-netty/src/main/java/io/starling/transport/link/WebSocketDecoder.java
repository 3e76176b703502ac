package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a client's WebSocket frames (RFC 6455, section 5) into whole messages.
 *
 * <p>A message that arrives in one frame and one read is unmasked in place, without a copy. Any
 * other is copied into one contiguous buffer and unmasked there. That buffer grows with the
 * received bytes, so a claimed length costs no memory.
 *
 * <p>A frame is refused at its first invalid byte.
 */
final class WebSocketDecoder {

  /** The decoder's callbacks. Decoding stops after {@link #failed}. */
  interface Events {

    /** Returns whether further input is still wanted. */
    boolean isReading();

    /** Returns whether the remaining input must wait. Called before each frame. */
    boolean rests();

    /** Returns the current message size limit. */
    int messageMax();

    /** Reports the memory of an incomplete message as it grows, and 0 when it is complete. */
    void unfinished(int memory);

    /** Returns the buffer capacity for a message of this size, given the bytes received so far. */
    int memoryFor(int size, int octets);

    /** Called when a message exceeds {@link #messageMax()}. Must close the connection. */
    void tooLong();

    /** A whole message, unmasked and perhaps compressed; the buffer is borrowed. */
    void message(ByteBuf in, int start, int end, boolean compressed);

    /** A ping; the buffer is borrowed. */
    void ping(ByteBuf in, int start, int length);

    /** Called when the client closes with a valid code, or {@link WebSocketCodes#NONE}. */
    void closed(int code);

    /** Called on a protocol violation. Must close the connection with this code. */
    void failed(int code, String reason);
  }

  private static final int CONTINUATION = 0;
  static final int TEXT = 1;
  static final int BINARY = 2;
  static final int CLOSE = 8;
  static final int PING = 9;
  static final int PONG = 10;

  private static final int FINAL = 0x80;
  private static final int COMPRESSED = 0x40;
  private static final int RESERVED = 0x30;
  private static final int MASKED = 0x80;
  private static final int CONTROL_MAX = 125;

  /** Longer ranges are unmasked through a {@code ByteBuffer}, without Netty's checks per access. */
  private static final int RUN = 32;

  private static final VarHandle WORDS =
      MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final Events events;
  private final ByteBufAllocator allocator;
  private final boolean text;
  private final boolean deflate;

  /** An incomplete frame header. */
  private @Nullable ByteBuf header;

  /** An incomplete message, unmasked. */
  private @Nullable ByteBuf assembly;

  /** An incomplete control frame, still masked. */
  private @Nullable ByteBuf control;

  private boolean inFrame;
  private boolean inMessage;
  private boolean compressed;
  private int first;
  private int remaining;
  private int mask;
  private int utf8;

  /**
   * Creates a decoder.
   *
   * @param text whether the subprotocol uses text messages; the other kind is refused
   * @param deflate whether messages may be compressed
   */
  WebSocketDecoder(Events events, ByteBufAllocator allocator, boolean text, boolean deflate) {
    this.events = events;
    this.allocator = allocator;
    this.text = text;
    this.deflate = deflate;
  }

  /**
   * Decodes all input, or stops when {@link Events#rests()} and leaves the rest readable.
   * Incomplete input is copied.
   */
  void decode(ByteBuf in) {
    if (events.rests()) {
      return;
    }
    ByteBuf begun = header;
    if (begun == null) {
      frames(in);
      return;
    }
    header = null;
    ByteBuf joined = allocator.directBuffer(begun.readableBytes() + in.readableBytes());
    try {
      joined.writeBytes(begun).writeBytes(in, in.readerIndex(), in.readableBytes());
      frames(joined);
      in.skipBytes(Math.max(0, in.readableBytes() - joined.readableBytes()));
    } finally {
      begun.release();
      joined.release();
    }
  }

  /** Releases all buffered input. */
  void release() {
    header = released(header);
    assembly = released(assembly);
    control = released(control);
  }

  private static @Nullable ByteBuf released(@Nullable ByteBuf buffer) {
    if (buffer != null) {
      buffer.release();
    }
    return null;
  }

  private void frames(ByteBuf in) {
    while (in.isReadable() && events.isReading()) {
      if (!inFrame && !header(in)) {
        if (events.isReading()) {
          header = allocator.directBuffer(in.readableBytes()).writeBytes(in);
        }
        return;
      }
      if (isControl()) {
        controlPayload(in);
      } else {
        payload(in);
      }
      if (in.isReadable() && events.rests()) {
        return;
      }
    }
  }

  private int opcode() {
    return first & 15;
  }

  private boolean isFinal() {
    return (first & FINAL) != 0;
  }

  private boolean isControl() {
    return (first & 8) != 0;
  }

  // Headers.

  /** Reads a header. Returns false if it is incomplete or invalid. */
  private boolean header(ByteBuf in) {
    int index = in.readerIndex();
    int readable = in.readableBytes();
    first = in.getUnsignedByte(index);
    String wrong = wrongFirst();
    if (wrong != null) {
      events.failed(WebSocketCodes.PROTOCOL_ERROR, wrong);
      return false;
    }
    if (!isControl() && opcode() != CONTINUATION && (opcode() == TEXT) != text) {
      events.failed(
          WebSocketCodes.UNSUPPORTED_DATA,
          text
              ? "the subprotocol requires text messages"
              : "the subprotocol requires binary messages");
      return false;
    }
    if (readable < 2) {
      return false;
    }
    int second = in.getUnsignedByte(index + 1);
    int code = second & 0x7F;
    if ((second & MASKED) == 0) {
      events.failed(WebSocketCodes.PROTOCOL_ERROR, "client frames must be masked");
      return false;
    }
    if (isControl() && code > CONTROL_MAX) {
      events.failed(WebSocketCodes.PROTOCOL_ERROR, "a control frame is longer than 125 bytes");
      return false;
    }
    int lengthOctets = code < 126 ? 0 : code == 126 ? 2 : 8;
    if (readable < 2 + lengthOctets) {
      return false;
    }
    long length =
        switch (code) {
          case 126 -> in.getUnsignedShort(index + 2);
          case 127 -> in.getLong(index + 2);
          default -> code;
        };
    if (length < 0) {
      events.failed(WebSocketCodes.PROTOCOL_ERROR, "the highest bit of a frame's length must be 0");
      return false;
    }
    if (!isControl() && length > events.messageMax() - assembled()) {
      events.tooLong();
      return false;
    }
    if (readable < 2 + lengthOctets + Integer.BYTES) {
      return false;
    }
    mask = in.getInt(index + 2 + lengthOctets);
    remaining = (int) length;
    in.readerIndex(index + 2 + lengthOctets + Integer.BYTES);
    inFrame = true;
    return true;
  }

  private int assembled() {
    ByteBuf begun = assembly;
    return begun == null ? 0 : begun.readableBytes();
  }

  private @Nullable String wrongFirst() {
    int opcode = opcode();
    if ((first & RESERVED) != 0) {
      return "a reserved bit is set";
    }
    boolean begins = opcode == TEXT || opcode == BINARY;
    if ((first & COMPRESSED) != 0 && !(deflate && begins)) {
      return "the compression bit is set on a frame that cannot be compressed";
    }
    if (begins) {
      return inMessage ? "a new message began before the previous one had ended" : null;
    }
    if (opcode == CONTINUATION) {
      return inMessage ? null : "a continuation frame arrived without a first frame";
    }
    if (opcode < CLOSE || opcode > PONG) {
      return "opcode " + opcode + " is reserved";
    }
    return isFinal() ? null : "a control frame is fragmented";
  }

  // Messages.

  private void payload(ByteBuf in) {
    if (opcode() != CONTINUATION && !inMessage) {
      compressed = (first & COMPRESSED) != 0;
      utf8 = Utf8.ACCEPT;
      if (isFinal() && in.readableBytes() >= remaining) {
        whole(in);
        return;
      }
      inMessage = true;
    }
    int octets = Math.min(remaining, in.readableBytes());
    if (octets > 0 && !append(in, octets)) {
      return;
    }
    if (remaining == 0) {
      inFrame = false;
      if (isFinal()) {
        finishMessage();
      }
    }
  }

  /** The usual case: a single frame that has arrived completely. */
  private void whole(ByteBuf in) {
    int start = in.readerIndex();
    int end = start + remaining;
    in.readerIndex(end);
    inFrame = false;
    unmask(in, start, end, mask);
    events.message(in, start, end, compressed);
  }

  /**
   * Appends bytes to the incomplete message and unmasks them. Returns false if they are refused.
   */
  private boolean append(ByteBuf in, int octets) {
    ByteBuf begun = assembly;
    if (begun == null) {
      begun = allocator.directBuffer(events.memoryFor(remaining, octets));
      assembly = begun;
    } else if (isFinal() && octets > begun.writableBytes()) {
      int there = begun.readableBytes();
      begun.capacity(events.memoryFor(there + remaining, there + octets));
    }
    int start = begun.writerIndex();
    FrameRoom.append(begun, in, octets);
    unmask(begun, start, start + octets, mask);
    mask = Integer.rotateLeft(mask, 8 * (octets & 3));
    remaining -= octets;
    if (text && !compressed) {
      utf8 = Utf8.advance(utf8, begun, start, start + octets);
      if (utf8 == Utf8.REJECT) {
        events.failed(WebSocketCodes.INVALID_DATA, "a text message is not UTF-8");
        return false;
      }
    }
    if (remaining > 0 || !isFinal()) {
      events.unfinished(begun.capacity());
    }
    return events.isReading();
  }

  /** Returns the buffer for the next bytes of a long frame, or null. */
  @Nullable ByteBuf frameRoom() {
    ByteBuf begun = assembly;
    return begun == null || !inFrame || isControl() ? null : FrameRoom.behind(begun, remaining);
  }

  private void finishMessage() {
    inMessage = false;
    ByteBuf message = assembly;
    assembly = null;
    events.unfinished(0);
    if (message == null) {
      message = allocator.directBuffer(0);
    }
    try {
      if (utf8 != Utf8.ACCEPT) {
        events.failed(WebSocketCodes.INVALID_DATA, "a text message ends within a code point");
      } else {
        events.message(message, message.readerIndex(), message.writerIndex(), compressed);
      }
    } finally {
      message.release();
    }
  }

  /** XORs a range with the four-byte mask, eight bytes at a time. */
  static void unmask(ByteBuf buffer, int start, int end, int mask) {
    if (mask == 0) {
      return;
    }
    long wide = ((long) mask << 32) | (mask & 0xFFFFFFFFL);
    int i = start;
    if (end - start >= RUN && buffer.nioBufferCount() == 1) {
      i += unmask(buffer.internalNioBuffer(start, end - start), wide);
    }
    for (; i <= end - Long.BYTES; i += Long.BYTES) {
      buffer.setLong(i, buffer.getLong(i) ^ wide);
    }
    for (int shift = 24; i < end; i++, shift = shift == 0 ? 24 : shift - 8) {
      buffer.setByte(i, buffer.getByte(i) ^ mask >>> shift);
    }
  }

  /** Unmasks whole words, and returns their length in bytes. */
  private static int unmask(ByteBuffer run, long wide) {
    int start = run.position();
    int length = run.remaining() & -Long.BYTES;
    long mask = Long.reverseBytes(wide);
    for (int i = start; i < start + length; i += Long.BYTES) {
      WORDS.set(run, i, (long) WORDS.get(run, i) ^ mask);
    }
    return length;
  }

  // Control frames: they may come between the fragments of a message.

  private void controlPayload(ByteBuf in) {
    ByteBuf begun = control;
    if (begun == null && in.readableBytes() >= remaining) {
      int start = in.readerIndex();
      in.skipBytes(remaining);
      dispatchControl(in, start);
      return;
    }
    if (begun == null) {
      begun = allocator.directBuffer(remaining);
      control = begun;
    }
    begun.writeBytes(in, Math.min(in.readableBytes(), remaining - begun.readableBytes()));
    if (begun.readableBytes() == remaining) {
      control = null;
      try {
        dispatchControl(begun, begun.readerIndex());
      } finally {
        begun.release();
      }
    }
  }

  private void dispatchControl(ByteBuf in, int start) {
    inFrame = false;
    unmask(in, start, start + remaining, mask);
    switch (opcode()) {
      case PING -> events.ping(in, start, remaining);
      case CLOSE -> close(in, start, remaining);
      default -> {
        // A pong needs no handling, because any input counts as a sign of life.
      }
    }
  }

  private void close(ByteBuf in, int start, int length) {
    if (length == 0) {
      events.closed(WebSocketCodes.NONE);
    } else if (length == 1) {
      events.failed(WebSocketCodes.PROTOCOL_ERROR, "a close code must have two bytes");
    } else if (!WebSocketCodes.isValidOnWire(in.getUnsignedShort(start))) {
      events.failed(WebSocketCodes.PROTOCOL_ERROR, "the close code is invalid");
    } else if (!Utf8.isValid(in, start + 2, start + length)) {
      events.failed(WebSocketCodes.INVALID_DATA, "a close reason is not UTF-8");
    } else {
      events.closed(in.getUnsignedShort(start));
    }
  }
}
