package io.starling.cluster.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.Uri;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the frames of a lane, with bounds checks. It works on an array: a heap buffer's own, or a
 * copy of the fields before the payload of a direct buffer.
 */
final class FrameReader {

  private static final VarHandle SHORTS =
      MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private static final byte[] NOTHING = {};
  private static final int COPIED_FIRST = 128;
  private static final int COPY_KEPT_MAX = 1 << 16;

  private final @Nullable Uri[] names = new Uri[Frames.SLOTS];

  private ByteBuf buffer = Unpooled.EMPTY_BUFFER;
  private byte[] copy = NOTHING;

  /** Valid from {@code at} to {@code limit}, which may be before the frame's end. */
  private byte[] bytes = NOTHING;

  private int at;
  private int limit;
  private int end;

  /** An array index minus the corresponding buffer index. */
  private int shift;

  /** Starts to read a frame; {@link #release()} must follow. */
  void begin(ByteBuf source, int index, int length) {
    buffer = source;
    if (source.hasArray()) {
      bytes = source.array();
      shift = source.arrayOffset();
      at = index + shift;
      end = at + length;
      limit = end;
    } else {
      shift = -index;
      at = 0;
      end = length;
      limit = 0;
      copy(Math.min(length, COPIED_FIRST));
    }
  }

  /** Drops the reference to the buffer. */
  void release() {
    buffer = Unpooled.EMPTY_BUFFER;
    bytes = NOTHING;
    if (copy.length > COPY_KEPT_MAX) {
      copy = NOTHING;
    }
  }

  int octet() {
    need(1);
    return bytes[at++] & 0xFF;
  }

  long id() {
    need(Long.BYTES);
    long value = (long) LONGS.get(bytes, at);
    at += Long.BYTES;
    return value;
  }

  long varint() {
    long result = 0;
    for (int bits = 0; bits < Long.SIZE; bits += 7) {
      need(1);
      int octet = bytes[at++];
      result |= (octet & 0x7FL) << bits;
      if (octet >= 0) {
        return result;
      }
    }
    throw new WireViolation("expected a 64-bit integer, found a longer one");
  }

  /**
   * Reads an item count, and checks it against the rest of the frame.
   *
   * @param size the minimum size of an item in bytes
   */
  int count(int size) {
    long count = varint();
    if (count < 0 || count > (end - at) / size) {
      throw new WireViolation(
          "expected a length of at most " + (end - at) / size + ", found " + count);
    }
    return (int) count;
  }

  /** Reads a name: the same object for all frames that mention its slot. */
  Uri name() {
    need(Short.BYTES);
    int slot = (short) SHORTS.get(bytes, at) & 0xFFFF;
    at += Short.BYTES;
    if (slot < Frames.SLOTS) {
      Uri known = names[slot];
      if (known == null) {
        throw new WireViolation("expected a name, found slot " + slot + ", which is empty");
      }
      return known;
    }
    if (slot == Frames.NO_SLOT) {
      return spelt(count(1));
    }
    int given = slot - Frames.SLOT_GIVEN;
    if (given >= Frames.SLOTS) {
      throw new WireViolation("expected a valid name slot, found " + slot);
    }
    int length = count(1);
    if (length > Frames.SLOT_BYTES_MAX) {
      throw new WireViolation(
          "expected at most " + Frames.SLOT_BYTES_MAX + " bytes for a slot, found " + length);
    }
    Uri name = spelt(length);
    names[given] = name;
    return name;
  }

  /** Reads a name as a string, or returns null if its flag is 0. */
  @Nullable String text(int there) {
    return there == 0 ? null : name().text();
  }

  private Uri spelt(int length) {
    int index = at - shift;
    if (!ByteBufUtil.isText(buffer, index, length, StandardCharsets.UTF_8)) {
      throw new WireViolation("expected a name in UTF-8, found other bytes");
    }
    at += length;
    return Uri.of(buffer, index, length);
  }

  /** Reads a dict of application values. */
  Map<String, Object> dict() {
    int length = count(1);
    Map<String, Object> dict = Values.dict(buffer, at - shift, length);
    at += length;
    return dict;
  }

  /** Reads the payload, which takes the rest of the frame and borrows the buffer. */
  Payload payload() {
    int format = octet();
    int argsLength = 0;
    int kwargsLength = 0;
    if (format != 0) {
      argsLength = count(1);
      kwargsLength = count(1);
    }
    if ((long) argsLength + kwargsLength != end - at) {
      throw new WireViolation(
          "expected a payload of "
              + (end - at)
              + " bytes, found one of "
              + ((long) argsLength + kwargsLength));
    }
    if (format == 0) {
      return Payload.EMPTY;
    }
    SerializerFormat known = SerializerFormat.ofRawSocketId(format);
    if (known == null) {
      throw new WireViolation("expected a known payload format, found " + format);
    }
    int index = at - shift;
    return new EncodedPayload(known, buffer, index, argsLength, index + argsLength, kwargsLength);
  }

  private void need(int count) {
    if (limit - at < count) {
      if (end - at < count) {
        throw new WireViolation("expected the rest of a message, found the end of its frame");
      }
      copy(Math.min(end, Math.max(at + count, 2 * limit)));
    }
  }

  /** Copies the first octets of the frame into the array. */
  private void copy(int count) {
    if (copy.length < count) {
      copy = Arrays.copyOf(copy, Math.max(count, COPIED_FIRST));
    }
    buffer.getBytes(limit - shift, copy, limit, count - limit);
    bytes = copy;
    limit = count;
  }
}
