package io.starling.wamp.serializer;

/**
 * Scans MessagePack or CBOR. In both formats, the type byte gives the size of a number, a short
 * text, or a short list or dict. The reader's {@code left} counts keys and values separately.
 */
final class BinaryScanner implements Scanner {

  static final BinaryScanner MESSAGE_PACK =
      new BinaryScanner(0xA0, 0xBF)
          .scalars(0x00, 0x7F, 0) // positive fixint
          .scalars(0xE0, 0xFF, 0) // negative fixint
          .scalars(0xC0, 0xC0, 0) // nil
          .scalars(0xC2, 0xC3, 0) // booleans
          .scalars(0xCA, 0xCA, Float.BYTES)
          .scalars(0xCB, 0xCB, Double.BYTES)
          .integers(0xCC)
          .integers(0xD0)
          .containers(0x80, 0x8F, 2)
          .containers(0x90, 0x9F, 1);

  static final BinaryScanner CBOR =
      new BinaryScanner(0x60, 0x77)
          .scalars(0x00, 0x17, 0) // unsigned integers
          .integers(0x18)
          .scalars(0x20, 0x37, 0) // negative integers
          .integers(0x38)
          .scalars(0xF4, 0xF7, 0) // booleans, null and undefined
          .scalars(0xF9, 0xF9, Short.BYTES)
          .scalars(0xFA, 0xFA, Float.BYTES)
          .scalars(0xFB, 0xFB, Double.BYTES)
          .containers(0x80, 0x97, 1)
          .containers(0xA0, 0xB7, 2);

  private static final int TYPES = 256;

  /** A type byte and the word after it. */
  private static final int READ_AHEAD = 1 + Long.BYTES;

  /** By type: a scalar's size, or the complement of a container's number of values. 0 if rare. */
  private final byte[] sizes = new byte[TYPES];

  private final int emptyText;

  private BinaryScanner(int emptyText, int longestText) {
    this.emptyText = emptyText;
    for (int type = emptyText; type <= longestText; type++) {
      sizes[type] = (byte) (1 + type - emptyText);
    }
  }

  private BinaryScanner scalars(int first, int last, int bytesAfterType) {
    for (int type = first; type <= last; type++) {
      sizes[type] = (byte) (1 + bytesAfterType);
    }
    return this;
  }

  /** Adds four consecutive types, for integers of 1, 2, 4 and 8 bytes. */
  private BinaryScanner integers(int first) {
    for (int i = 0; i < 4; i++) {
      scalars(first + i, first + i, 1 << i);
    }
    return this;
  }

  private BinaryScanner containers(int empty, int longest, int valuesPerEntry) {
    for (int type = empty; type <= longest; type++) {
      sizes[type] = (byte) ~(valuesPerEntry * (type - empty));
    }
    return this;
  }

  @Override
  public void advance(TokenReader in, int outermost) {
    byte[] bytes = in.bytes;
    int limit = Math.min(in.copied, bytes.length - READ_AHEAD);
    int at = in.at;
    if (at >= limit) {
      return;
    }
    int values = in.left[in.depth];
    while (true) {
      if (values <= 0) {
        if (values < 0 || in.depth == outermost) { // A negative count is an indefinite length.
          break;
        }
        values = in.left[--in.depth];
        continue;
      }
      int type = bytes[at] & 0xFF;
      int length = type - emptyText;
      if (Integer.compareUnsigned(length, Long.BYTES) <= 0) {
        // Most tokens are keys. Their size is known sooner from a subtraction than from the table.
        int next = at + 1 + length;
        long high = Utf8.word(bytes, at + 1) & Utf8.HIGH_BITS;
        if (next > limit || Long.numberOfTrailingZeros(high) < Byte.SIZE * length) {
          break;
        }
        at = next;
        values--;
        continue;
      }
      int size = sizes[type];
      if (size > 0) {
        int next = at + size;
        if (next > limit || (size > 1 + Long.BYTES && !isAscii(bytes, at + 1, next))) {
          break;
        }
        at = next;
        values--;
      } else if (size == 0 || in.depth == in.nestingMax || ~size >= limit - at) {
        break;
      } else {
        in.left[in.depth++] = values - 1;
        values = ~size;
        at++;
      }
    }
    in.left[in.depth] = values;
    in.at = at;
  }

  /** Checks a string of 8 to 32 bytes, in words that can overlap. */
  private static boolean isAscii(byte[] bytes, int from, int to) {
    long words = Utf8.word(bytes, from) | Utf8.word(bytes, to - Long.BYTES);
    if (to - from > 2 * Long.BYTES) {
      words |= Utf8.word(bytes, from + Long.BYTES) | Utf8.word(bytes, to - 2 * Long.BYTES);
    }
    return (words & Utf8.HIGH_BITS) == 0;
  }
}
