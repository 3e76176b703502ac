package io.starling.wamp.serializer;

import io.starling.wamp.message.SerializerFormat;

/** A pull parser for MessagePack. It accepts integers and lengths of any width. */
final class MessagePackReader extends TokenReader {

  private static final byte EMPTY_DICT = (byte) 0x80;

  MessagePackReader(int nestingMax, Scanner scanner) {
    super(SerializerFormat.MSGPACK, nestingMax, scanner);
  }

  @Override
  ValueKind next() {
    if (at >= copied) {
      copyNext();
    }
    int code = bytes[at++] & 0xFF;
    if (code <= 0x7F) {
      return integer(code);
    }
    if (code >= 0xE0) {
      return integer((byte) code);
    }
    if (code <= 0x8F) {
      return enter(ValueKind.DICT, code & 0x0F);
    }
    if (code <= 0x9F) {
      return enter(ValueKind.LIST, code & 0x0F);
    }
    if (code <= 0xBF) {
      return string(code & 0x1F);
    }
    return nextLong(code);
  }

  private ValueKind nextLong(int code) {
    return switch (code) {
      case 0xC0 -> ValueKind.NULL;
      case 0xC2 -> bool(false);
      case 0xC3 -> bool(true);
      case 0xC4, 0xC5, 0xC6 -> binary(length(1 << (code - 0xC4)));
      case 0xC7, 0xC8, 0xC9 -> extension(length(1 << (code - 0xC7)));
      case 0xCA -> real(Float.intBitsToFloat((int) fixed(4)), true);
      case 0xCB -> real(Double.longBitsToDouble(fixed(8)), false);
      case 0xCC -> integer(fixed(1));
      case 0xCD -> integer(fixed(2));
      case 0xCE -> integer(fixed(4));
      case 0xCF -> unsigned(fixed(8));
      case 0xD0 -> integer((byte) fixed(1));
      case 0xD1 -> integer((short) fixed(2));
      case 0xD2 -> integer((fixed(4) << 32) >> 32);
      case 0xD3 -> integer(fixed(8));
      case 0xD4, 0xD5, 0xD6, 0xD7, 0xD8 -> extension(1 << (code - 0xD4));
      case 0xD9, 0xDA, 0xDB -> string(length(1 << (code - 0xD9)));
      case 0xDC -> enter(ValueKind.LIST, length(2));
      case 0xDD -> enter(ValueKind.LIST, length(4));
      case 0xDE -> enter(ValueKind.DICT, length(2));
      case 0xDF -> enter(ValueKind.DICT, length(4));
      default -> throw malformed(at - 1, "0xc1 is not a valid MessagePack type");
    };
  }

  private long fixed(int width) {
    int from = at;
    at = take(from, width);
    return uint(from, width);
  }

  private long length(int width) {
    return fixed(width);
  }

  private ValueKind integer(long value) {
    integer = value;
    return ValueKind.INTEGER;
  }

  private ValueKind unsigned(long value) {
    if (value >= 0) {
      return integer(value);
    }
    setUnsigned(value);
    return ValueKind.BIG_INTEGER;
  }

  private ValueKind bool(boolean value) {
    bool = value;
    return ValueKind.BOOL;
  }

  private ValueKind real(double value, boolean isSingle) {
    real = value;
    single = isSingle;
    return ValueKind.FLOAT;
  }

  private ValueKind string(long length) {
    binary(length);
    checkUtf8(textStart, at);
    return ValueKind.STRING;
  }

  private ValueKind binary(long length) {
    int from = at;
    at = takeText(from, length);
    setText(bytes, from, at - from);
    return ValueKind.BINARY;
  }

  private ValueKind extension(long length) {
    extensionType = (byte) fixed(1);
    take(at, length);
    binary(length);
    boolean undefined = extensionType == 0 && length == 1 && bytes[textStart] == 0;
    return undefined ? ValueKind.NULL : ValueKind.EXTENSION;
  }

  private ValueKind enter(ValueKind kind, long size) {
    checkSize(at, kind == ValueKind.DICT ? 2 * size : size);
    push((int) size);
    return kind;
  }

  /** Rejects a container with more values than remaining bytes, as each value needs one. */
  private int checkSize(int position, long values) {
    checkLeft(position, values);
    return (int) values;
  }

  @Override
  ValueKind nextKey() {
    return next();
  }

  @Override
  boolean more() {
    if (left[depth] == 0) {
      depth--;
      return false;
    }
    left[depth]--;
    return true;
  }

  @Override
  int size() {
    return left[depth];
  }

  @Override
  boolean skipEmptyDict() {
    if (at < copied && bytes[at] == EMPTY_DICT) {
      at++;
      return true;
    }
    return false;
  }

  @Override
  void skip() {
    int outermost = depth + 1;
    skipToken();
    while (depth >= outermost) {
      scanner.advance(this, outermost);
      if (more()) {
        skipToken();
      }
    }
  }

  /** Skips a scalar, or enters a container, in which keys and values count separately. */
  private void skipToken() {
    long values = skipOne();
    if (values >= 0) {
      push(0);
      left[depth] = checkSize(at, values);
    }
  }

  /** Skips a container's header and returns its number of values, or a scalar and returns -1. */
  private long skipOne() {
    if (at >= copied) {
      copyNext();
    }
    int code = bytes[at++] & 0xFF;
    if (code <= 0x7F || code >= 0xE0) {
      return -1;
    }
    if (code <= 0x8F) {
      return 2L * (code & 0x0F);
    }
    if (code <= 0x9F) {
      return code & 0x0F;
    }
    if (code <= 0xBF) {
      string(code & 0x1F);
      return -1;
    }
    return switch (code) {
      case 0xDC -> length(2);
      case 0xDD -> length(4);
      case 0xDE -> 2 * length(2);
      case 0xDF -> 2 * length(4);
      case 0xCF, 0xCB, 0xD3 -> pass(8);
      default -> {
        nextLong(code);
        yield -1;
      }
    };
  }

  private long pass(int length) {
    at = take(at, length);
    return -1;
  }
}
