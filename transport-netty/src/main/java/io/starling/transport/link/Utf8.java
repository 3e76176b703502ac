package io.starling.transport.link;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;

/**
 * Validates UTF-8 incrementally. A code point may be split anywhere, and an invalid byte is
 * detected at once. Overlong forms, surrogates and values above U+10FFFF are invalid.
 *
 * <p>The state is {@code pending << 16 | low << 8 | high}: the number of bytes left in the code
 * point, and the bounds of the next byte.
 */
final class Utf8 {

  /** Between two code points. This is the initial state, and the only valid final state. */
  static final int ACCEPT = 0;

  /** The input is invalid. This state is final. */
  static final int REJECT = -1;

  private static final long HIGH_BITS = 0x8080808080808080L;

  /** The number of bytes that are checked at once. */
  private static final int BLOCK = 4 * Long.BYTES;

  private Utf8() {}

  /** Returns whether a range is well-formed and complete. */
  static boolean isValid(ByteBuf in, int start, int end) {
    return advance(ACCEPT, in, start, end) == ACCEPT;
  }

  /** Returns the state after a range of octets. */
  static int advance(int state, ByteBuf in, int start, int end) {
    return start == end ? state : advance(state, in.nioBuffer(start, end - start));
  }

  private static int advance(int state, ByteBuffer in) {
    int end = in.limit();
    int i = 0;
    while (i < end && state != REJECT) {
      if (state == ACCEPT && end - i >= Long.BYTES && (in.getLong(i) & HIGH_BITS) == 0) {
        i = asciiEnd(in, i + Long.BYTES, end);
      } else {
        state = next(state, in.get(i++) & 0xFF);
      }
    }
    return state;
  }

  /** Skips ASCII, a block at a time. */
  private static int asciiEnd(ByteBuffer in, int from, int end) {
    int i = from;
    while (end - i >= BLOCK
        && ((in.getLong(i) | in.getLong(i + 8) | in.getLong(i + 16) | in.getLong(i + 24))
                & HIGH_BITS)
            == 0) {
      i += BLOCK;
    }
    return i;
  }

  private static int next(int state, int octet) {
    if (state == ACCEPT) {
      return lead(octet);
    }
    if (octet < (state >>> 8 & 0xFF) || octet > (state & 0xFF)) {
      return REJECT;
    }
    int pending = (state >>> 16) - 1;
    return pending == 0 ? ACCEPT : state(pending, 0x80, 0xBF);
  }

  /**
   * The bounds of the second byte exclude overlong forms, surrogates and values that are too large.
   */
  private static int lead(int octet) {
    if (octet < 0x80) {
      return ACCEPT;
    }
    if (octet < 0xC2 || octet > 0xF4) {
      return REJECT;
    }
    if (octet < 0xE0) {
      return state(1, 0x80, 0xBF);
    }
    return switch (octet) {
      case 0xE0 -> state(2, 0xA0, 0xBF);
      case 0xED -> state(2, 0x80, 0x9F);
      case 0xF0 -> state(3, 0x90, 0xBF);
      case 0xF4 -> state(3, 0x80, 0x8F);
      default -> state(octet < 0xF0 ? 2 : 3, 0x80, 0xBF);
    };
  }

  private static int state(int pending, int low, int high) {
    return pending << 16 | low << 8 | high;
  }
}
