package io.starling.cluster.wire;

import io.netty.buffer.ByteBuf;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.uri.Uri;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes the frames of a lane. The fields before the payload are collected in an array and copied
 * at once, which avoids a buffer's checks for each byte.
 */
final class FrameWriter {

  private static final VarHandle SHORTS = view(short[].class);
  private static final VarHandle INTS = view(int[].class);
  private static final VarHandle LONGS = view(long[].class);

  private static final int INITIAL = 256;
  private static final int KEPT_MAX = 1 << 16;
  private static final int VARINT_MAX = 10;

  /** A {@code char} takes at most three bytes in UTF-8. */
  private static final int SLOT_CHARACTERS_MAX = Frames.SLOT_BYTES_MAX / 3;

  /** The names that the reader knows; null if each frame is self-contained. */
  private @Nullable SentNames names;

  private byte[] bytes = new byte[INITIAL];
  private int length;

  /**
   * Creates a writer.
   *
   * @param isAlone whether each frame must be self-contained
   */
  FrameWriter(boolean isAlone) {
    this.names = isAlone ? null : new SentNames();
  }

  void setNames(SentNames names) {
    this.names = names;
  }

  /** Begins a frame, and discards any unfinished one. */
  void begin(int type, int flags) {
    if (bytes.length > KEPT_MAX) {
      bytes = new byte[INITIAL];
    }
    length = Integer.BYTES;
    octet(type);
    octet(flags);
  }

  /** Ends a frame with its payload and appends it to a buffer. */
  void end(Payload payload, ByteBuf out) {
    if (payload.isEmpty()) {
      octet(0);
      flush(0, out);
    } else {
      switch (payload) {
        case EncodedPayload encoded -> end(encoded, out);
        case ValuePayload own -> end(Values.encode(own), out);
      }
    }
  }

  private void end(EncodedPayload payload, ByteBuf out) {
    octet(payload.format().rawSocketId());
    varint(payload.argsLength());
    varint(payload.kwargsLength());
    flush(payload.argsLength() + payload.kwargsLength(), out);
    out.writeBytes(payload.buffer(), payload.argsIndex(), payload.argsLength());
    if (payload.kwargsLength() > 0) {
      out.writeBytes(payload.buffer(), payload.kwargsIndex(), payload.kwargsLength());
    }
  }

  /** Assumes that the receiver knows no names, as after an unsent frame that assigned slots. */
  void forgetNames() {
    if (names != null) {
      names.clear();
    }
  }

  void octet(int value) {
    ensure(1);
    bytes[length++] = (byte) value;
  }

  /** Writes an id in eight octets, since most are random numbers of 53 bits. */
  void id(long value) {
    ensure(Long.BYTES);
    LONGS.set(bytes, length, value);
    length += Long.BYTES;
  }

  /** Writes a non-negative number that is usually small. */
  void varint(long value) {
    ensure(VARINT_MAX);
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      bytes[length++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[length++] = (byte) rest;
  }

  /** Writes a name, or nothing for null. An earlier flag marks its presence. */
  void name(@Nullable Uri name) {
    if (name != null && !isKnown(name, name.length())) {
      int count = name.byteLength();
      varint(count);
      ensure(count);
      name.copyTo(bytes, length);
      length += count;
    }
  }

  /** Writes a name, or nothing for null. An earlier flag marks its presence. */
  void name(@Nullable String name) {
    if (name != null && !isKnown(name, name.length())) {
      bytes(name.getBytes(StandardCharsets.UTF_8));
    }
  }

  /** Writes a dict of application values that is not empty. */
  void dict(Map<String, Object> dict) {
    bytes(Values.encode(dict));
  }

  private void bytes(byte[] source) {
    varint(source.length);
    ensure(source.length);
    System.arraycopy(source, 0, bytes, length, source.length);
    length += source.length;
  }

  /** Writes a name's slot. Returns false if the name itself must follow. */
  private boolean isKnown(Object name, int characters) {
    int slot =
        names == null || characters > SLOT_CHARACTERS_MAX ? Frames.NO_SLOT : names.slot(name);
    ensure(Short.BYTES);
    SHORTS.set(bytes, length, (short) slot);
    length += Short.BYTES;
    return slot < Frames.SLOTS;
  }

  private void flush(int following, ByteBuf out) {
    long size = (long) length - Integer.BYTES + following;
    if (size > LaneReader.LENGTH_MAX) {
      throw new IllegalArgumentException("a frame of " + size + " bytes is too large");
    }
    INTS.set(bytes, 0, (int) size);
    out.ensureWritable(length + following);
    out.writeBytes(bytes, 0, length);
  }

  private void ensure(int more) {
    if (bytes.length - length < more) {
      bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(length, more), 2 * bytes.length));
    }
  }

  private static VarHandle view(Class<?> array) {
    return MethodHandles.byteArrayViewVarHandle(array, ByteOrder.BIG_ENDIAN);
  }
}
