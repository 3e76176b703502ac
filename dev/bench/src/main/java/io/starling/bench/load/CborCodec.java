package io.starling.bench.load;

import java.io.ByteArrayOutputStream;

/** CBOR with definite lengths. Each value starts with a major type and a numeric argument. */
final class CborCodec extends Codec {

  private static final int UNSIGNED = 0;
  private static final int BINARY = 2;
  private static final int TEXT = 3;
  private static final int ARRAY = 4;
  private static final int MAP = 5;
  private static final int TAG = 6;

  private static final int ONE_BYTE_FOLLOWS = 24;
  private static final int EIGHT_BYTES_FOLLOW = 27;
  private static final int FALSE = 0xf4;

  @Override
  void enterList() {
    read(ARRAY, "a list");
  }

  @Override
  long readNumber() {
    return read(UNSIGNED, "a number");
  }

  @Override
  int passString() {
    return advance(read(TEXT, "a string"));
  }

  @Override
  void skip() {
    int type = peekType();
    long argument = readArgument();
    switch (type) {
      case BINARY, TEXT -> advance(argument);
      case ARRAY -> skip(argument);
      case MAP -> skip(2 * argument);
      case TAG -> skip();
      default -> {} // The argument is the whole value.
    }
  }

  private long read(int type, String name) {
    if (peekType() != type) {
      throw expected(name);
    }
    return readArgument();
  }

  private int peekType() {
    return (bytes[position] & 0xff) >> 5;
  }

  private long readArgument() {
    int info = bytes[position++] & 0x1f;
    if (info > EIGHT_BYTES_FOLLOW) {
      throw expected("a definite length");
    }
    return info < ONE_BYTE_FOLLOWS ? info : readUnsigned(1 << (info - ONE_BYTE_FOLLOWS));
  }

  @Override
  int putNumber(byte[] target, int at, long value) {
    return put(target, at, UNSIGNED, value);
  }

  @Override
  void writeBoolean(ByteArrayOutputStream out, boolean value) {
    out.write(value ? FALSE + 1 : FALSE);
  }

  @Override
  int putHeader(byte[] target, Container container, int size) {
    return switch (container) {
      case STRING -> put(target, 0, TEXT, size);
      case BINARY -> put(target, 0, BINARY, size);
      case LIST -> put(target, 0, ARRAY, size);
      case MAP -> put(target, 0, MAP, size);
    };
  }

  private static int put(byte[] target, int at, int type, long argument) {
    if (argument < ONE_BYTE_FOLLOWS) {
      return Bytes.putTagged(target, at, (type << 5) | (int) argument, 0, 0);
    }
    int exponent = Bytes.widthExponent(argument);
    int tag = (type << 5) | (ONE_BYTE_FOLLOWS + exponent);
    return Bytes.putTagged(target, at, tag, argument, 1 << exponent);
  }
}
