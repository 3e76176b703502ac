package io.starling.wamp.serializer;

import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Payload;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads a small encoded payload token by token, and creates only the values that are asked for. It
 * is a shortcut for code that can fall back on a {@link PayloadView}, and throws the same
 * exceptions.
 *
 * <p>Threads: belongs to the reader's thread, during one test.
 */
public final class PayloadCursor {

  /** What {@link #next} has read or entered. */
  public enum Token {
    TEXT,
    LIST,
    DICT,
    OTHER
  }

  private final TokenReader in;
  private ValueKind kind = ValueKind.NULL;

  private PayloadCursor(TokenReader in) {
    this.in = in;
  }

  /**
   * Returns whether a payload is small, is a single positional argument, and passes a test.
   *
   * @param test reads the whole argument, unless it fails
   */
  public static boolean testSoleArgument(
      PayloadReader readers, Payload payload, Predicate<PayloadCursor> test) {
    return payload instanceof EncodedPayload encoded
        && encoded.kwargsLength() == 0
        && encoded.argsLength() > 0
        && encoded.argsLength() <= PayloadView.SMALL
        && testPart(
            readers,
            encoded,
            cursor ->
                cursor.next() == Token.LIST
                    && cursor.more()
                    && test.test(cursor)
                    && !cursor.more());
  }

  /**
   * Returns whether a payload is small, has only keyword arguments, and their dict passes a test.
   */
  public static boolean testKeywords(
      PayloadReader readers, Payload payload, Predicate<PayloadCursor> test) {
    return payload instanceof EncodedPayload encoded
        && encoded.argsLength() == 0
        && encoded.kwargsLength() <= PayloadView.SMALL
        && readers.hasPairs(encoded)
        && testPart(readers, encoded, test);
  }

  /** Tests a payload that has either positional or keyword arguments. */
  private static boolean testPart(
      PayloadReader readers, EncodedPayload payload, Predicate<PayloadCursor> test) {
    TokenReader in = readers.reader(payload.format());
    int index = payload.argsLength() > 0 ? payload.argsIndex() : payload.kwargsIndex();
    in.begin(payload.buffer(), index, payload.argsLength() + payload.kwargsLength());
    try {
      return test.test(new PayloadCursor(in));
    } finally {
      in.end();
    }
  }

  /** Reads a scalar, or enters a list or dict. */
  public Token next() {
    kind = in.next();
    if (kind == ValueKind.STRING && !in.isBinaryText()) {
      return Token.TEXT;
    }
    return kind == ValueKind.LIST ? Token.LIST : kind == ValueKind.DICT ? Token.DICT : Token.OTHER;
  }

  /** Returns whether the current list or dict has another entry. If it has none, leaves it. */
  public boolean more() {
    return in.more();
  }

  /** Reads the key of the next entry, and returns whether it is a string. */
  public boolean nextKey() {
    return in.nextKey() == ValueKind.STRING;
  }

  /** Returns the key that was just read. */
  public String key() {
    return in.string();
  }

  /** Returns whether the key that was just read equals an ASCII name. */
  public boolean keyEquals(String name) {
    if (name.length() != in.textLength) {
      return false;
    }
    for (int i = 0; i < in.textLength; i++) {
      if (in.text[in.textStart + i] != name.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  /** Creates the value of the last token. For a list or dict, it reads all entries. */
  public @Nullable Object value() {
    return ValueReader.UNAMBIGUOUS.valueOf(kind, in, size -> {});
  }
}
