package io.starling.wamp.serializer;

import io.netty.buffer.ByteBuf;
import io.starling.wamp.message.Ids;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A format-independent pull parser. {@link #next()} reads a scalar into a field such as {@code
 * integer}, {@code real} or {@code text}, or enters a list or dict. {@link #more()} iterates over
 * that container, and leaves it when it returns false:
 *
 * <pre>
 *   in.next() == DICT;  while (in.more()) { in.nextKey(); in.next() or in.skip(); }
 * </pre>
 *
 * <p>It reads from an array: a heap buffer's own, or a copy of a direct buffer. Copying is far
 * cheaper than a buffer's checks on each byte. A long direct buffer is copied in pieces, and long
 * strings and binary values that are skipped are not copied at all. JSON has no length prefixes, so
 * it is always copied whole.
 */
@SuppressWarnings("ReferenceEquality") // Compares arrays by identity.
abstract class TokenReader {

  /** The size of a container that has only an end marker. */
  static final int UNKNOWN = -1;

  /** The maximum number of digits in a parsed integer. */
  static final int DIGITS_MAX = 1000;

  private static final byte[] NOTHING = {};

  /** The largest scratch array that a reader keeps, unless it {@link #keepsLargeCopies}. */
  static final int SMALL_BYTES = 4 << 10;

  private static final int LARGE_BYTES = 2 << 20;

  /** Longer inputs are copied in pieces. Shorter ones fit the CPU cache. */
  static final int LONG = 128 << 10;

  static final int PIECE = 8 << 10;

  final SerializerFormat format;
  final int nestingMax;
  final Scanner scanner;

  byte[] bytes = NOTHING;
  int at;
  int end;

  /** The end of the bytes copied so far. It equals {@link #end}, except for long buffers. */
  int copied;

  int depth;

  /** Per open container: the elements or pairs left, or in JSON the closing bracket. */
  final int[] left;

  /** The value of the scalar read last. */
  long integer;

  boolean bool;
  double real;

  /** Whether {@link #real} was a float of at most 32 bits. */
  boolean single;

  BigInteger bigInteger = BigInteger.ZERO;

  /** The bytes of the string (valid UTF-8), binary value or extension read last. */
  byte[] text = NOTHING;

  int textStart;
  int textLength;

  /** The type of the MessagePack extension read last. */
  int extensionType;

  /** Whether the quirks of existing encoders are accepted. */
  boolean isLenient;

  /** Whether such a quirk was accepted since {@link #begin}. */
  boolean hasForgiven;

  /** Whether the input is truncated or has trailing bytes, so that other messages may be lost. */
  boolean isTorn;

  /** Whether strings and binary values are only validated, and need not be copied. */
  boolean isPassing;

  private @Nullable ByteBuf source;
  private byte[] piece = NOTHING;
  private int shift;
  private int start;
  private byte[] scratch = NOTHING;
  private int scratchMax = SMALL_BYTES;

  TokenReader(SerializerFormat format, int nestingMax, Scanner scanner) {
    this.format = format;
    this.scanner = scanner;
    this.nestingMax = nestingMax;
    this.left = new int[nestingMax + 1];
  }

  /** Saves an allocation for each large input. Only a thread's own reader can afford the memory. */
  final TokenReader keepsLargeCopies() {
    scratchMax = LARGE_BYTES;
    return this;
  }

  /** Starts reading a part of a buffer; {@link #end()} must follow. */
  final void begin(ByteBuf buffer, int index, int length) {
    byte[] array;
    int now = length;
    if (buffer.hasArray()) {
      array = buffer.array();
      at = buffer.arrayOffset() + index;
    } else {
      array = scratch(length);
      if (length > LONG && format != SerializerFormat.JSON) {
        now = PIECE;
        source = buffer;
      }
      buffer.getBytes(index, array, 0, now);
      at = 0;
    }
    if (bytes != array) {
      bytes = array;
    }
    start = at;
    shift = at - index;
    end = at + length;
    copied = at + now;
    isPassing = false;
    depth = 0;
    hasForgiven = false;
    isTorn = false;
  }

  /** Drops the references to the input, but keeps the scratch array. */
  final void end() {
    if (bytes != scratch) {
      bytes = NOTHING;
    }
    if (text != scratch) {
      text = NOTHING;
    }
    if (source != null) {
      source = null;
    }
  }

  /** Copies a range, and at least one piece, into the array, up to the end of the message. */
  private void copy(int from, int to) {
    ByteBuf buffer = source;
    if (buffer != null) {
      int begin = Math.max(copied, from);
      int behind = Math.min(end, Math.max(to, begin + PIECE));
      buffer.getBytes(begin - shift, bytes, begin, behind - begin);
      copied = behind;
    }
  }

  /** Copies the next piece, or throws if the message has ended. */
  final void copyNext() {
    if (at >= end) {
      throw truncated();
    }
    copy(at, at + 1);
  }

  private byte[] scratch(int length) {
    if (length <= scratch.length) {
      return scratch;
    }
    if (length > scratchMax) {
      return new byte[length];
    }
    scratch = new byte[Math.max(1024, Integer.highestOneBit(length - 1) << 1)];
    return scratch;
  }

  /** Returns the number of bytes read so far. */
  final int position() {
    return at - start;
  }

  /** Returns the index in the buffer of the byte to be read next. */
  final int index() {
    return at - shift;
  }

  /** Rewinds to the start of a value, at its nesting depth. */
  final void reset(int position, int depthThere) {
    at = position;
    depth = depthThere;
  }

  /** Reads a scalar or enters a container. */
  abstract ValueKind next();

  /** Reads a key. It can be of any kind, except in JSON. */
  abstract ValueKind nextKey();

  /** Returns whether the container entered last has another element or pair; if not, leaves it. */
  abstract boolean more();

  /** Skips and validates one value, without recursion and within the nesting limit. */
  abstract void skip();

  /** Skips an empty dict in its shortest form, which is the most common options value. */
  abstract boolean skipEmptyDict();

  /** Checks that nothing but insignificant bytes follow. */
  void finish() {
    if (at != end) {
      throw followed(at);
    }
  }

  /** Returns the size of the container just entered, or {@link #UNKNOWN}. */
  abstract int size();

  /** Returns whether the value that begins at a position carries a tag, which only CBOR has. */
  boolean isTagged(int position) {
    return false;
  }

  /** Returns whether the string read last stands for a binary value, which JSON does not have. */
  boolean isBinaryText() {
    return false;
  }

  /**
   * Returns whether the last scalar is an id, and stores it in {@link #integer}. JavaScript
   * encoders write integers above 2^32 as floats in MessagePack and CBOR, so whole floats are
   * accepted. JSON has no such problem, and accepts a float only in lenient mode.
   */
  final boolean isId(ValueKind found) {
    if (found == ValueKind.FLOAT
        && (format != SerializerFormat.JSON || isLenient)
        && real == Math.rint(real)) {
      hasForgiven |= format == SerializerFormat.JSON;
      integer = real > Ids.MAX ? 0 : (long) real;
      return Ids.isValid(integer);
    }
    return found == ValueKind.INTEGER && Ids.isValid(integer);
  }

  /**
   * Returns whether the last scalar is a non-negative integer, and stores it in {@link #integer}.
   * Lenient mode rounds a float, but never down to 0, which often means "none".
   */
  final boolean isCount(ValueKind found) {
    if (found == ValueKind.FLOAT && isLenient && real >= 0) {
      hasForgiven = true;
      integer = real == 0 ? 0 : Math.max(1, Math.round(real));
      return true;
    }
    return found == ValueKind.INTEGER && integer >= 0;
  }

  /**
   * Returns whether lenient mode accepts the last value as an empty list or dict. It accepts null,
   * and an empty container of the other kind, because some encoders have only one kind. The reader
   * then leaves that container.
   */
  final boolean standsForEmpty(ValueKind found, ValueKind expected) {
    if (!isLenient || found == expected) {
      return false;
    }
    hasForgiven = true;
    return found == ValueKind.NULL
        || ((found == ValueKind.LIST || found == ValueKind.DICT) && !more());
  }

  /** Returns the string read last. */
  final String string() {
    return new String(text, textStart, textLength, StandardCharsets.UTF_8);
  }

  /** Returns the binary value, or the bytes of the extension, read last. */
  final byte[] binary() {
    return Arrays.copyOfRange(text, textStart, textStart + textLength);
  }

  final void setText(byte[] source, int start, int length) {
    if (text != source) { // A comparison is cheaper than a reference store.
      text = source;
    }
    textStart = start;
    textLength = length;
  }

  final void push(int size) {
    if (depth == nestingMax) {
      throw tooDeep();
    }
    left[++depth] = size;
  }

  final ProtocolViolation tooDeep() {
    return new ProtocolViolation(
        "lists and dicts are nested deeper than " + nestingMax + " levels: limits.nesting");
  }

  final ProtocolViolation truncated() {
    isTorn = true;
    return new ProtocolViolation(format.wireName() + ": the message ends within a value");
  }

  final ProtocolViolation followed(int position) {
    isTorn = true;
    return malformed(position, "unexpected bytes follow the message");
  }

  final ProtocolViolation malformed(int position, String what) {
    int place = position - start;
    return new ProtocolViolation(
        format.wireName() + ": " + what + " at byte " + place, place, null);
  }

  final void checkUtf8(int from, int to) {
    int valid = to > copied ? validEnd(from, to) : Utf8.validEnd(bytes, from, to);
    if (valid != to) {
      throw malformed(valid, "invalid UTF-8");
    }
  }

  /** Validates a string that is not in the array, piece by piece. */
  private int validEnd(int from, int to) {
    if (piece.length == 0) {
      piece = new byte[PIECE];
    }
    ByteBuf buffer = Objects.requireNonNull(source);
    int i = from;
    while (i < to) {
      int count = Math.min(PIECE, to - i);
      buffer.getBytes(i - shift, piece, 0, count);
      int valid = Utf8.validEnd(piece, 0, count);
      i += valid;
      // A piece's last character can continue in the next piece.
      if (valid != count && (i + count - valid == to || count - valid >= Utf8.LENGTH_MAX)) {
        return i;
      }
    }
    return to;
  }

  final long uint(int position, int width) {
    if (position + Long.BYTES <= bytes.length) {
      return Long.reverseBytes(Utf8.word(bytes, position)) >>> (Long.SIZE - Byte.SIZE * width);
    }
    long value = 0;
    for (int i = 0; i < width; i++) {
      value = (value << 8) | (bytes[position + i] & 0xFF);
    }
    return value;
  }

  /** Makes a range readable in the array, and returns the index after it. */
  final int take(int position, long length) {
    if (length > copied - position || length < 0) {
      checkLeft(position, length);
      copy(position, position + (int) length);
    }
    return position + (int) length;
  }

  /** Like {@link #take}, but does not copy a string or binary value that is being skipped. */
  final int takeText(int position, long length) {
    if (isPassing) {
      checkLeft(position, length);
      return position + (int) length;
    }
    return take(position, length);
  }

  /** Throws unless this many bytes remain. */
  final void checkLeft(int position, long length) {
    if (length > end - position || length < 0) {
      throw truncated();
    }
  }

  final void setUnsigned(long value) {
    bigInteger = new BigInteger(Long.toUnsignedString(value));
  }
}
