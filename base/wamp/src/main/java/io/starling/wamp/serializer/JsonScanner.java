package io.starling.wamp.serializer;

import static io.starling.wamp.serializer.Utf8.HIGH_BITS;
import static io.starling.wamp.serializer.Utf8.ONES;

import java.nio.charset.StandardCharsets;

/**
 * Scans JSON that has no white space, except a space after a comma or colon. Each step passes a
 * value or an opening bracket, and all that precedes the next value: closing brackets, a comma, and
 * a key. The reader gets back the position after the last complete step.
 *
 * <p>The methods that pass a token return its end, or {@link #STOP}.
 */
final class JsonScanner implements Scanner {

  static final int STOP = -1;

  /** Longer strings are left to the reader, whose overhead then does not matter. */
  private static final int TEXT_MAX = 8 * Long.BYTES;

  private static final int DIGITS_MAX = 3 * Long.BYTES;

  /** More than the longest scalar or key that the scanner reads, with its punctuation. */
  static final int READ_AHEAD = TEXT_MAX + 2 * Long.BYTES;

  /** The distance from an opening bracket to its closing one, in ASCII. */
  private static final int TO_CLOSING = '}' - '{';

  private static final int TRUE = firstFour("true");
  private static final int NULL = firstFour("null");
  private static final int FALS = firstFour("false");

  private static int firstFour(String text) {
    return (int) Utf8.word(text.repeat(2).getBytes(StandardCharsets.US_ASCII), 0);
  }

  @Override
  public void advance(TokenReader in, int outermost) {
    byte[] bytes = in.bytes;
    int limit = Math.min(in.end, bytes.length - READ_AHEAD);
    int i = in.at;
    int depth = in.depth;
    int closing = in.left[depth];
    while (i != STOP && i < limit) {
      in.at = i;
      in.depth = depth;
      int first = bytes[i];
      if (first == '"') {
        i = text(bytes, i);
      } else if (first == ' ') {
        i++;
        continue;
      } else if (first != '{' && first != '[') {
        i = first > '9' ? literal(bytes, i) : number(bytes, i);
      } else if (depth == in.nestingMax || bytes[i + 1] <= ' ') {
        return; // A closing bracket can follow the white space, instead of a value.
      } else if (bytes[i + 1] == first + TO_CLOSING) {
        i += 2;
      } else {
        closing = first + TO_CLOSING;
        in.left[++depth] = closing;
        i = closing == '}' ? key(bytes, i + 1) : i + 1;
        continue;
      }
      for (; i != STOP && i < limit && bytes[i] != ','; i++) {
        if (bytes[i] != closing || depth == outermost) {
          return;
        }
        closing = in.left[--depth];
      }
      if (i == STOP || i >= limit) {
        return;
      }
      i = closing == '}' ? key(bytes, i + 1) : i + 1;
    }
  }

  /** Passes a key and its colon. */
  private static int key(byte[] bytes, int from) {
    int quote = from;
    if (bytes[quote] != '"' && (bytes[quote] != ' ' || bytes[++quote] != '"')) {
      return STOP;
    }
    int colon = text(bytes, quote);
    return colon != STOP && bytes[colon] == ':' ? colon + 1 : STOP;
  }

  static int text(byte[] bytes, int quote) {
    int i = quote + 1;
    long stops = JsonStrings.special(Utf8.word(bytes, i));
    while (stops == 0) {
      i += Long.BYTES;
      if (i - quote > TEXT_MAX) {
        return STOP;
      }
      stops = JsonStrings.special(Utf8.word(bytes, i));
    }
    i += Long.numberOfTrailingZeros(stops) >>> 3;
    return bytes[i] == '"' ? i + 1 : STOP;
  }

  static int literal(byte[] bytes, int from) {
    int four = (int) Utf8.word(bytes, from);
    if (four == TRUE || four == NULL) {
      return from + 4;
    }
    return four == FALS && bytes[from + 4] == 'e' ? from + 5 : STOP;
  }

  /** Passes a number up to its exponent, at which the scanner then stops. */
  static int number(byte[] bytes, int from) {
    int i = bytes[from] == '-' ? from + 1 : from;
    i = bytes[i] == '0' ? i + 1 : digits(bytes, i);
    return i != STOP && bytes[i] == '.' ? digits(bytes, i + 1) : i;
  }

  static int digits(byte[] bytes, int from) {
    int i = from;
    long stops = nonDigits(Utf8.word(bytes, i));
    while (stops == 0) {
      i += Long.BYTES;
      if (i - from >= DIGITS_MAX) {
        return STOP;
      }
      stops = nonDigits(Utf8.word(bytes, i));
    }
    i += Long.numberOfTrailingZeros(stops) >>> 3;
    return i == from ? STOP : i;
  }

  /** Marks the high bit of each byte that is not a digit. Only the lowest mark is reliable. */
  private static long nonDigits(long word) {
    return ((word - '0' * ONES) | (word + (0x7F - '9') * ONES)) & HIGH_BITS;
  }
}
