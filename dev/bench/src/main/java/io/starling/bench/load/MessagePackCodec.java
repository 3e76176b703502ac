package io.starling.bench.load;

import java.io.ByteArrayOutputStream;
import java.util.Objects;

/** MessagePack without extension types. Each wider form of a type has the next higher tag. */
final class MessagePackCodec extends Codec {

  static final int FIXMAP = 0x80;
  private static final int FIXARRAY = 0x90;
  private static final int FIXSTR = 0xa0;
  private static final int NIL = 0xc0;
  private static final int FALSE = 0xc2;
  private static final int BIN8 = 0xc4;
  private static final int FLOAT32 = 0xca;
  private static final int UINT8 = 0xcc;
  private static final int INT64 = 0xd3;
  private static final int STR8 = 0xd9;
  private static final int ARRAY16 = 0xdc;
  private static final int MAP16 = 0xde;
  private static final int NEGATIVE_FIXINT = 0xe0;

  @Override
  void enterList() {
    if ((readTag() & 0xf0) != FIXARRAY) {
      throw expected("a short list");
    }
  }

  @Override
  long readNumber() {
    int tag = readTag();
    if (tag < FIXMAP) {
      return tag;
    }
    if (tag < UINT8 || tag > INT64) {
      throw expected("a number");
    }
    return readUnsigned(numberWidth(tag));
  }

  @Override
  int passString() {
    int tag = readTag();
    if (tag >= FIXSTR && tag < NIL) {
      return advance(tag - FIXSTR);
    }
    return switch (tag) {
      case STR8, STR8 + 1, STR8 + 2 -> advance(readUnsigned(1 << (tag - STR8)));
      case BIN8, BIN8 + 1, BIN8 + 2 -> advance(readUnsigned(1 << (tag - BIN8)));
      default -> throw expected("a string");
    };
  }

  @Override
  void skip() {
    int tag = readTag();
    if (tag < FIXMAP || tag >= NEGATIVE_FIXINT || (tag >= NIL && tag < BIN8)) {
      return; // The tag is the whole value.
    }
    if (tag < FIXARRAY) {
      skip(2L * (tag - FIXMAP));
    } else if (tag < FIXSTR) {
      skip(tag - FIXARRAY);
    } else if (tag >= MAP16) {
      skip(2 * readUnsigned(2 << (tag - MAP16)));
    } else if (tag >= ARRAY16) {
      skip(readUnsigned(2 << (tag - ARRAY16)));
    } else if (tag >= FLOAT32 && tag <= INT64) {
      advance(numberWidth(tag));
    } else {
      position--;
      passString();
    }
  }

  private int readTag() {
    return bytes[position++] & 0xff;
  }

  private static int numberWidth(int tag) {
    return 1 << (tag & 3);
  }

  @Override
  int putNumber(byte[] target, int at, long value) {
    return value < FIXMAP ? putTag(target, at, (int) value) : putWide(target, at, UINT8, value);
  }

  @Override
  void writeBoolean(ByteArrayOutputStream out, boolean value) {
    out.write(value ? FALSE + 1 : FALSE);
  }

  @Override
  int putHeader(byte[] target, Container container, int size) {
    return switch (container) {
      case STRING -> size < 32 ? putTag(target, 0, FIXSTR | size) : putWide(target, 0, STR8, size);
      case BINARY -> putWide(target, 0, BIN8, size);
      case LIST ->
          size < 16
              ? putTag(target, 0, FIXARRAY | size)
              : Bytes.putTagged(target, 0, ARRAY16 + 1, size, Integer.BYTES);
      case MAP -> putTag(target, 0, FIXMAP | Objects.checkIndex(size, 16));
    };
  }

  private static int putTag(byte[] target, int at, int tag) {
    target[at] = (byte) tag;
    return at + 1;
  }

  private static int putWide(byte[] target, int at, int narrowestTag, long value) {
    int exponent = Bytes.widthExponent(value);
    return Bytes.putTagged(target, at, narrowestTag + exponent, value, 1 << exponent);
  }
}
