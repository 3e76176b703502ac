package io.starling.wamp.serializer;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** UTF-8 as in RFC 3629: checked and encoded in arrays, eight bytes at a time where possible. */
final class Utf8 {

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /** Has a 1 in each byte. Multiplying a byte by it repeats the byte. */
  static final long ONES = 0x0101010101010101L;

  static final long HIGH_BITS = 0x8080808080808080L;

  /** The length of the longest sequence. */
  static final int LENGTH_MAX = 4;

  /** The block size for scanning long strings. */
  private static final int BLOCK = 8 * Long.BYTES;

  private Utf8() {}

  /** Returns the eight bytes at an index, the first one lowest. */
  static long word(byte[] bytes, int index) {
    return (long) LONGS.get(bytes, index);
  }

  /** Returns the index of the first byte that is not part of well-formed UTF-8, or {@code to}. */
  static int validEnd(byte[] bytes, int from, int to) {
    // Keys and most other strings are short and ASCII, and a loop costs more to enter than this.
    if (to - from <= 2 * Long.BYTES && from + 2 * Long.BYTES <= bytes.length) {
      int ascii = asciiBytes(word(bytes, from));
      if (ascii == Long.BYTES) {
        ascii += asciiBytes(word(bytes, from + Long.BYTES));
      }
      if (ascii >= to - from) {
        return to;
      }
    }
    int i = from;
    while (i < to) {
      if (bytes[i] >= 0) {
        i = asciiEnd(bytes, i, to);
        continue;
      }
      int next = mixedEnd(bytes, i, to);
      if (next > i) {
        i = next;
        continue;
      }
      int length = sequenceLength(bytes, i, to);
      if (length == 0) {
        return i;
      }
      i += length;
    }
    return to;
  }

  /** Returns how many ASCII bytes a word starts with. */
  private static int asciiBytes(long word) {
    return Long.numberOfTrailingZeros(word & HIGH_BITS) >>> 3;
  }

  private static int asciiEnd(byte[] bytes, int from, int to) {
    int i = from;
    while (i + BLOCK <= to && isAsciiBlock(bytes, i)) {
      i += BLOCK;
    }
    if (i > from && i + BLOCK > to && (i == to || isAsciiBlock(bytes, to - BLOCK))) {
      return to; // The last block may overlap the previous one.
    }
    while (i + Long.BYTES <= to) {
      long high = word(bytes, i) & HIGH_BITS;
      if (high != 0) {
        return i + (Long.numberOfTrailingZeros(high) >>> 3);
      }
      i += Long.BYTES;
    }
    while (i < to && bytes[i] >= 0) {
      i++;
    }
    return i;
  }

  private static boolean isAsciiBlock(byte[] bytes, int i) {
    long first = word(bytes, i) | word(bytes, i + 8) | word(bytes, i + 16) | word(bytes, i + 24);
    long second =
        word(bytes, i + 32) | word(bytes, i + 40) | word(bytes, i + 48) | word(bytes, i + 56);
    return ((first | second) & HIGH_BITS) == 0;
  }

  /**
   * Passes words that have sequences of up to three bytes, without a branch for each character.
   * Each mask has the high bit of the bytes that it describes.
   *
   * @return the end of a valid character, before any word that is ASCII or needs a closer look
   */
  private static int mixedEnd(byte[] bytes, int from, int to) {
    int i = from;
    long carried = 0;
    while (to - i > Long.BYTES) {
      long word = word(bytes, i);
      long high = word & HIGH_BITS;
      long leads = high & (word << 1);
      long leadsOfThree = leads & (word << 2);
      long continuations = (leads << 8) | (leadsOfThree << 16) | carried;
      long wrong = continuations ^ high ^ leads;
      wrong |= leads & ~leadsOfThree & ~nonZero(word & 0x1E * ONES); // C0 and C1 are overlong.
      if (leadsOfThree != 0) {
        // These bits are 0 for an overlong E0, and 0x2D for a surrogate, which starts with ED.
        long range = (word & 0x0F * ONES) | (word(bytes, i + 1) & 0x20 * ONES);
        wrong |= leadsOfThree & ((word << 3) | ~(nonZero(range) & nonZero(range ^ 0x2D * ONES)));
      }
      if (wrong != 0 || high == 0) {
        break;
      }
      carried = (leads >>> 56) | (leadsOfThree >>> 48);
      i += Long.BYTES;
    }
    return carried == 0 ? i : isContinuation(bytes[i - 1]) ? i - 2 : i - 1;
  }

  /** Sets the high bit of each byte that is not 0. No byte may have it already. */
  private static long nonZero(long word) {
    return word + 0x7F * ONES;
  }

  /**
   * Returns the length of the well-formed sequence of two to four bytes here, 0 if there is none.
   */
  private static int sequenceLength(byte[] bytes, int i, int to) {
    int first = bytes[i] & 0xFF;
    if (first < 0xC2 || i + 1 >= to || !isContinuation(bytes[i + 1])) {
      return 0;
    }
    if (first < 0xE0) {
      return 2;
    }
    if (i + 2 >= to || !isContinuation(bytes[i + 2])) {
      return 0;
    }
    int second = bytes[i + 1] & 0xFF;
    if (first < 0xF0) {
      boolean overlong = first == 0xE0 && second < 0xA0;
      boolean surrogate = first == 0xED && second >= 0xA0;
      return overlong || surrogate ? 0 : 3;
    }
    if (i + 3 >= to || !isContinuation(bytes[i + 3])) {
      return 0;
    }
    boolean overlong = first == 0xF0 && second < 0x90;
    boolean beyond = first > 0xF4 || (first == 0xF4 && second >= 0x90);
    return overlong || beyond ? 0 : 4;
  }

  private static boolean isContinuation(byte b) {
    return (b & 0xC0) == 0x80;
  }

  /** Returns the number of bytes that {@link #encode} writes for a string. */
  static int encodedLength(String text) {
    int length = text.length();
    int bytes = length;
    for (int i = 0; i < length; i++) {
      char c = text.charAt(i);
      if (c < 0x80) {
        continue;
      }
      if (c < 0x800) {
        bytes++;
      } else if (isPair(text, i)) {
        bytes += 2;
        i++;
      } else {
        bytes += 2;
      }
    }
    return bytes;
  }

  /** Returns whether a surrogate pair begins here. */
  static boolean isPair(String text, int i) {
    return Character.isHighSurrogate(text.charAt(i))
        && i + 1 < text.length()
        && Character.isLowSurrogate(text.charAt(i + 1));
  }

  /** Copies a long string in bulk, which is worth a temporary array. */
  private static int encodeAscii(String text, byte[] out, int index) {
    int length = text.length();
    if (length >= BLOCK) {
      System.arraycopy(text.getBytes(StandardCharsets.ISO_8859_1), 0, out, index, length);
      return index + length;
    }
    for (int i = 0; i < length; i++) {
      out[index + i] = (byte) text.charAt(i);
    }
    return index + length;
  }

  /**
   * Writes a string, with lone surrogates as U+FFFD, and returns the index after it.
   *
   * @param count its {@link #encodedLength}
   */
  static int encode(String text, int count, byte[] out, int index) {
    if (count == text.length()) {
      return encodeAscii(text, out, index);
    }
    int at = index;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < 0x80) {
        out[at++] = (byte) c;
      } else if (isPair(text, i)) {
        at = encode(text.codePointAt(i), out, at);
        i++;
      } else {
        at = encode(c, out, at);
      }
    }
    return at;
  }

  /** Writes a code point, or U+FFFD for a surrogate, and returns the index after it. */
  static int encode(int codePoint, byte[] out, int index) {
    int c = codePoint >= 0xD800 && codePoint < 0xE000 ? 0xFFFD : codePoint;
    int at = index;
    if (c < 0x80) {
      out[at++] = (byte) c;
    } else if (c < 0x800) {
      out[at++] = (byte) (0xC0 | (c >> 6));
      out[at++] = (byte) (0x80 | (c & 0x3F));
    } else if (c < 0x10000) {
      out[at++] = (byte) (0xE0 | (c >> 12));
      out[at++] = (byte) (0x80 | ((c >> 6) & 0x3F));
      out[at++] = (byte) (0x80 | (c & 0x3F));
    } else {
      out[at++] = (byte) (0xF0 | (c >> 18));
      out[at++] = (byte) (0x80 | ((c >> 12) & 0x3F));
      out[at++] = (byte) (0x80 | ((c >> 6) & 0x3F));
      out[at++] = (byte) (0x80 | (c & 0x3F));
    }
    return at;
  }
}
