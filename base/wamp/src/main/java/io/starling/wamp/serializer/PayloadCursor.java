package io.starling.wamp.serializer;

import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Payload;
import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads an encoded payload token by token, and creates only the values that are asked for. It is a
 * shortcut for code that can fall back on a {@link PayloadView}, and throws the same exceptions.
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

  private final EncodedPayload payload;
  private final TokenReader in;
  private ValueKind kind = ValueKind.NULL;

  private int start;

  /** For views, which must not move {@link #in}. */
  private @Nullable PayloadReader viewReaders;

  private PayloadCursor(EncodedPayload payload, TokenReader in) {
    this.payload = payload;
    this.in = in;
  }

  /** Returns whether a payload is encoded, and passes a test. */
  public static boolean test(
      PayloadReader readers, Payload payload, Predicate<PayloadCursor> test) {
    if (!(payload instanceof EncodedPayload encoded)) {
      return false;
    }
    TokenReader in = readers.reader(encoded.format());
    try {
      return test.test(new PayloadCursor(encoded, in));
    } finally {
      in.end();
    }
  }

  /**
   * Moves before the first positional argument, and returns whether there is one. {@link #more}
   * finds the others.
   */
  public boolean toArguments() {
    return enter(payload.argsIndex(), payload.argsLength());
  }

  /** Moves before the dict of keyword arguments, and returns whether there are any. */
  public boolean toKeywords() {
    boolean hasPairs = enter(payload.kwargsIndex(), payload.kwargsLength());
    in.reset(in.at - in.position(), 0);
    return hasPairs;
  }

  private boolean enter(int index, int length) {
    if (length == 0) {
      return false;
    }
    in.end();
    in.begin(payload.buffer(), index, length);
    in.next();
    return in.more();
  }

  /** Reads a scalar, or enters a list or dict. */
  public Token next() {
    start = in.index();
    kind = in.next();
    if (kind == ValueKind.STRING && !in.isBinaryText()) {
      return Token.TEXT;
    }
    return kind == ValueKind.LIST ? Token.LIST : kind == ValueKind.DICT ? Token.DICT : Token.OTHER;
  }

  /** Returns where the last token starts. */
  public int start() {
    return start;
  }

  /**
   * Returns the memory that a {@link PayloadView} charges for the list or dict that was just left.
   *
   * @param keyBytes the length of all keys; -1 for a list
   */
  public long viewSize(int containerStart, int entries, long keyBytes) {
    return PayloadView.size(in.index() - containerStart, entries, keyBytes);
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

  /** Returns the length in UTF-8 of the key that was just read. */
  public int keyBytes() {
    return in.textLength;
  }

  /** Returns whether the key that was just read has these bytes in UTF-8. */
  public boolean keyEquals(byte[] name) {
    return Arrays.equals(in.text, in.textStart, in.textStart + in.textLength, name, 0, name.length);
  }

  /**
   * Returns the value of the last token as a {@link PayloadView} with these consumers shows it, and
   * moves past a list or dict.
   */
  public @Nullable Object value(LongConsumer memory, LongConsumer work) {
    if ((kind != ValueKind.LIST && kind != ValueKind.DICT) || payload.size() <= PayloadView.SMALL) {
      return ValueReader.UNAMBIGUOUS.valueOf(kind, in, size -> {});
    }
    in.reset(in.at - (in.index() - start), in.depth - 1);
    in.skip();
    if (viewReaders == null) {
      viewReaders = new PayloadReader(in.nestingMax);
    }
    return new PayloadView(viewReaders, memory, work).view(payload, start, in.index() - start);
  }
}
