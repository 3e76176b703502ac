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
 * Pulls values out of encoded bytes, the same way for each format. {@link #next()} reads a scalar,
 * which is then in the fields {@code integer}, {@code real}, {@code text} and so on, or enters a
 * list or dict, which is then walked with {@link #more()} and left when that is false:
 *
 * <pre>
 *   in.next() == DICT;  while (in.more()) { in.nextKey(); in.next() or in.skip(); }
 * </pre>
 *
 * <p>Works on an array: that of a heap buffer, or a copy of the bytes of a direct buffer. Copying
 * is far cheaper than the checks that a buffer makes for each byte read. A long direct buffer is
 * copied piece by piece as reading goes on, and of what is only passed over, long texts and binary
 * values are not copied at all. JSON does not tell where a text ends, so there it is copied whole.
 */
@SuppressWarnings("ReferenceEquality") // Which array it is, and not what is in it.
abstract class TokenReader {

  /** What a container has left when only its end tells. */
  static final int UNKNOWN = -1;

  /** The digits that an integer may have to be turned into a number. */
  static final int DIGITS_MAX = 1000;

  private static final byte[] NOTHING = {};

  /** What a reader keeps of its copy, unless it {@link #keepsLargeCopies}. */
  static final int SMALL_BYTES = 4 << 10;

  private static final int LARGE_BYTES = 2 << 20;

  /** More than this is copied piece by piece; less stays in the processor's cache. */
  static final int LONG = 128 << 10;

  static final int PIECE = 8 << 10;

  final SerializerFormat format;
  final int nestingMax;
  final Scanner scanner;

  byte[] bytes = NOTHING;
  int at;
  int end;

  /** Where the bytes end that are in the array by now: at {@link #end}, but for long buffers. */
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

  /** Whether what careless encoders write is taken for what they mean. */
  boolean isLenient;

  /** Whether something of that kind was taken since {@link #begin}. */
  boolean hasForgiven;

  /** Whether the bytes end too early or too late: other messages may be lost with this one. */
  boolean isTorn;

  /** Whether the texts and binary values that are read from now on are only checked. */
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

  /** Lets the bytes go, unless they are in the array that is kept. */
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

  /** Has bytes in the array that are to be read, as far as the message has them. */
  private void copy(int from, int to) {
    ByteBuf buffer = source;
    if (buffer != null) {
      int begin = Math.max(copied, from);
      int behind = Math.min(end, Math.max(to, begin + PIECE));
      buffer.getBytes(begin - shift, bytes, begin, behind - begin);
      copied = behind;
    }
  }

  /** The next byte is not in the array: copies more, if there is any. */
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

  /** Goes back to where a value began, its containers left. */
  final void reset(int position, int depthThere) {
    at = position;
    depth = depthThere;
  }

  /** Reads a scalar or enters a container. */
  abstract ValueKind next();

  /** Reads the key of a pair; any kind but in JSON. */
  abstract ValueKind nextKey();

  /** Returns whether the container entered last has another element or pair; if not, leaves it. */
  abstract boolean more();

  /** Passes over one value and checks all of it; iteratively, the nesting is bounded. */
  abstract void skip();

  /** Passes over an empty dict in its shortest form, which is what most options are. */
  abstract boolean skipEmptyDict();

  /** Checks that nothing but insignificant bytes follow. */
  void finish() {
    if (at != end) {
      throw followed(at);
    }
  }

  /**
   * Returns the elements or pairs of the container just entered, {@link #UNKNOWN} if only its end
   * tells.
   */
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
   * Returns whether the scalar read last is an id, which is then in {@link #integer}. Encoders of
   * JavaScript write every integer above 2^32 as a float, in MessagePack and CBOR; such a float is
   * taken for the id that it is. JSON shows no such difference: there a float is an id only where
   * reading is lenient.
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
   * Returns whether the scalar read last is an integer of at least 0, which is then in {@link
   * #integer}. Where reading is lenient a float is rounded, but never to 0, which often means
   * "none".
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
   * Returns whether the value just read or entered stands for an empty list or dict where reading
   * is lenient: null, or an empty container of the other kind, which encoders write that know one
   * kind only. An empty container is left.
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
    if (text != source) { // Storing a reference costs more than to compare it.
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

  /** Checks a text that is not in the array, a piece at a time. */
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
      // The last character of a piece may go on in the next one.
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

  /** Checks that some bytes follow and returns the index behind them. */
  final int take(int position, long length) {
    if (length > copied - position || length < 0) {
      checkLeft(position, length);
      copy(position, position + (int) length);
    }
    return position + (int) length;
  }

  /** Does as {@link #take} for a text or a binary value, which need not be looked at. */
  final int takeText(int position, long length) {
    if (isPassing) {
      checkLeft(position, length);
      return position + (int) length;
    }
    return take(position, length);
  }

  /** Checks that so many bytes follow. */
  final void checkLeft(int position, long length) {
    if (length > end - position || length < 0) {
      throw truncated();
    }
  }

  final void setUnsigned(long value) {
    bigInteger = new BigInteger(Long.toUnsignedString(value));
  }
}
