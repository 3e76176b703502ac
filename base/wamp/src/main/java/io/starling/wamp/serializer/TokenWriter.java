package io.starling.wamp.serializer;

import io.netty.buffer.ByteBuf;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.Uri;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.math.BigInteger;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A format-independent writer that uses each value's shortest encoding. Elements and pairs are
 * written in sequence, and a key is a value followed by {@link #endKey()}.
 *
 * <p>Output is collected in an array and then flushed at once, so a failed write never reaches the
 * buffer.
 */
abstract class TokenWriter {

  private static final VarHandle SHORTS =
      MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
  private static final int KEPT_MAX = 1 << 20;
  private static final int INITIAL = 256;

  final SerializerFormat format;

  byte[] bytes = new byte[INITIAL];
  int length;

  TokenWriter(SerializerFormat format) {
    this.format = format;
  }

  /** Discards the output. */
  void clear() {
    length = 0;
    shrink(KEPT_MAX);
  }

  /** Drops the array, with what was written, if it has grown beyond a size. */
  final void shrink(int keptMax) {
    if (bytes.length > keptMax) {
      bytes = new byte[INITIAL];
    }
  }

  /** Moves what was written to a buffer. */
  final void flushTo(ByteBuf out) {
    if (length == 1) { // The bracket after a JSON payload. A bulk copy has a high fixed cost.
      out.writeByte(bytes[0]);
    } else if (length > 0) {
      out.writeBytes(bytes, 0, length);
    }
    length = 0;
  }

  /** Discards the output from the start of a value onward. */
  void rewind(int position) {
    length = position;
  }

  /** Returns whether the format can represent this integer. */
  boolean hasInteger(BigInteger value) {
    return true;
  }

  final void ensure(int more) {
    if (bytes.length - length < more) {
      bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(length, more), 2 * bytes.length));
    }
  }

  final void put(int b) {
    ensure(1);
    bytes[length++] = (byte) b;
  }

  final void put(byte[] source, int from, int count) {
    ensure(count);
    System.arraycopy(source, from, bytes, length, count);
    length += count;
  }

  final void put(ByteBuf source, int from, int count) {
    ensure(count);
    source.getBytes(from, bytes, length, count);
    length += count;
  }

  final void putUint(long value, int width) {
    ensure(width);
    switch (width) {
      case Byte.BYTES -> bytes[length] = (byte) value;
      case Short.BYTES -> SHORTS.set(bytes, length, (short) value);
      case Integer.BYTES -> INTS.set(bytes, length, (int) value);
      case Long.BYTES -> LONGS.set(bytes, length, value);
      default -> throw new IllegalArgumentException("no integer has " + width + " bytes");
    }
    length += width;
  }

  /** Makes room for an element whose bytes the caller appends to the buffer itself. */
  abstract void beginRaw();

  abstract void beginList(int size);

  abstract void endList();

  abstract void beginDict(int size);

  abstract void endDict();

  /** Begins a dict whose pairs are counted while {@link #key} writes them; not to be nested. */
  abstract void openDict();

  /** Ends what {@link #openDict()} began. */
  abstract void closeDict();

  /** Writes a key of plain ASCII in a dict begun with {@link #openDict()}. */
  abstract void key(byte[] name);

  /** Counts a key in a dict begun with {@link #openDict()} that is written as a value. */
  abstract void countKey();

  abstract void endKey();

  abstract void nil();

  abstract void bool(boolean value);

  abstract void integer(long value);

  /** Writes an integer of any size. */
  abstract void bigInteger(BigInteger value);

  abstract void real(double value);

  /** Writes a float of 32 bits. */
  abstract void single(float value);

  abstract void string(String value);

  /** Writes a string given as well-formed UTF-8. */
  abstract void text(byte[] source, int from, int count);

  abstract void uri(Uri value);

  abstract void binary(byte[] source, int from, int count);

  static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
