package io.starling.wamp.serializer;

import io.starling.wamp.message.ProtocolViolation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Decodes application values; see {@link io.starling.wamp.message.ValuePayload} for their types.
 * The recursion is bounded, because the reader bounds the nesting. Each value's estimated size is
 * first charged to a memory consumer, which can refuse it.
 */
final class ValueReader {

  /** Reads application payload, where a JSON string that begins with U+0000 is a binary value. */
  static final ValueReader PAYLOAD = new ValueReader(true, false);

  /** Like {@link #PAYLOAD}, but refuses a dict that repeats a key. */
  static final ValueReader UNAMBIGUOUS = new ValueReader(true, true);

  /** Reads options and details, in which a JSON string is never a binary value. */
  static final ValueReader ENVELOPE = new ValueReader(false, false);

  /** A small initial capacity, because the tables of many small dicts would dominate the memory. */
  private static final int FEW = 4;

  static final int DICT = 88;
  private static final int PAIR = 40;
  static final int LIST = 64;
  static final int ELEMENT = 8;
  static final int TEXT = 48;
  static final int NUMBER = 16;

  private final boolean mayBeBinaryText;
  private final boolean refusesRepeatedKeys;

  private ValueReader(boolean mayBeBinaryText, boolean refusesRepeatedKeys) {
    this.refusesRepeatedKeys = refusesRepeatedKeys;
    this.mayBeBinaryText = mayBeBinaryText;
  }

  /** Reads the next value. */
  @Nullable Object read(TokenReader in, LongConsumer memory) {
    return valueOf(in.next(), in, memory);
  }

  /** Creates the scalar that was just read, or reads the container that was just entered. */
  @Nullable Object valueOf(ValueKind kind, TokenReader in, LongConsumer memory) {
    memory.accept(size(kind, in));
    return switch (kind) {
      case NULL -> null;
      case BOOL -> in.bool;
      case INTEGER -> in.integer;
      case BIG_INTEGER -> in.bigInteger;
      case FLOAT -> in.real;
      case STRING -> mayBeBinaryText && in.isBinaryText() ? base64(in) : in.string();
      case BINARY -> in.binary();
      case LIST -> elements(in, memory);
      case DICT -> pairs(in, memory);
      case EXTENSION -> extension(in);
    };
  }

  /** Returns a value's shallow size. */
  private static long size(ValueKind kind, TokenReader in) {
    return switch (kind) {
      case NULL, BOOL -> 0;
      case INTEGER, BIG_INTEGER, FLOAT -> NUMBER;
      case STRING, BINARY, EXTENSION -> (long) TEXT + in.textLength;
      case LIST -> LIST;
      case DICT -> DICT;
    };
  }

  /** Returns what {@link #elements} or {@link #pairs} would charge, without creating the values. */
  static long sizeOfContents(ValueKind container, TokenReader in) {
    long size = 0;
    while (in.more()) {
      size += container == ValueKind.DICT ? pair(key(in)) : ELEMENT;
      ValueKind kind = in.next();
      size += size(kind, in);
      if (kind == ValueKind.LIST || kind == ValueKind.DICT) {
        size += sizeOfContents(kind, in);
      }
    }
    return size;
  }

  /**
   * Checks that the values of the container just entered can be created, and returns the number of
   * its elements or pairs.
   *
   * @param allowsLongIntegers whether JSON integers can have any length
   */
  static int checkContents(ValueKind container, TokenReader in, boolean allowsLongIntegers) {
    int size = 0;
    for (; in.more(); size++) {
      if (container == ValueKind.DICT) {
        ValueKind key = in.nextKey();
        if (key != ValueKind.STRING) {
          key(key, in);
        }
      }
      if (allowsLongIntegers && in instanceof JsonReader json && json.skipInteger()) {
        continue;
      }
      ValueKind kind = in.next();
      if (kind == ValueKind.LIST || kind == ValueKind.DICT) {
        checkContents(kind, in, allowsLongIntegers);
      } else if (kind == ValueKind.STRING && in.isBinaryText()) {
        base64(in);
      }
    }
    return size;
  }

  /** Reads the elements of the list just entered. */
  List<@Nullable Object> elements(TokenReader in, LongConsumer memory) {
    List<@Nullable Object> list = new ArrayList<>();
    while (in.more()) {
      memory.accept(ELEMENT);
      list.add(read(in, memory));
    }
    return list;
  }

  /** Reads the pairs of the dict just entered. For a repeated key, the last value wins. */
  Map<String, @Nullable Object> pairs(TokenReader in, LongConsumer memory) {
    Map<String, @Nullable Object> dict = new LinkedHashMap<>(FEW);
    while (in.more()) {
      String key = key(in);
      memory.accept(pair(key));
      int before = dict.size();
      dict.put(key, read(in, memory));
      if (refusesRepeatedKeys && dict.size() == before) {
        throw new PayloadView.RepeatedKey();
      }
    }
    return dict;
  }

  /** Returns a pair's size without its value. */
  static long pair(String key) {
    return pair(key.length());
  }

  static long pair(int keyChars) {
    return (long) PAIR + TEXT + keyChars;
  }

  static String key(TokenReader in) {
    return key(in.nextKey(), in);
  }

  /** Returns the key that was just read. */
  static String key(ValueKind kind, TokenReader in) {
    return switch (kind) {
      case STRING -> in.string();
      case INTEGER -> Long.toString(in.integer);
      case BIG_INTEGER -> in.bigInteger.toString();
      case NULL, BOOL, FLOAT, BINARY, LIST, DICT, EXTENSION ->
          throw new ProtocolViolation("a dict key cannot be of kind " + kind);
    };
  }

  /** Returns the binary value that the JSON string just read stands for. */
  static byte[] base64(TokenReader in) {
    try {
      // The string's first character is U+0000.
      return Base64.getDecoder().decode(in.string().substring(1).getBytes(StandardCharsets.UTF_8));
    } catch (IllegalArgumentException ignored) {
      throw new ProtocolViolation("a string that begins with U+0000 must continue with base64");
    }
  }

  private static Object extension(TokenReader in) {
    String timestamp = Extensions.timestamp(in);
    return timestamp != null ? timestamp : in.binary();
  }
}
