package io.starling.wamp.serializer;

import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.uri.Uri;
import io.starling.wamp.uri.UriCache;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the typed entries of options and details. A violation names the invalid entry.
 *
 * <p>Unknown keys are skipped, except custom ones ({@code _...}, {@code x_...}) and {@link
 * TraceContext#TRANSACTION_HASH}. Null equals absent. A duplicate key, or a known key with the
 * wrong type, is a violation.
 */
final class DictReader {

  /** The bytes that an id takes in a set. */
  private static final int ID = 64;

  private final TokenReader tokens;
  private final UriCache uris;
  private final ValueBound memory = new ValueBound();

  private String message = "";
  private String section = "";
  private @Nullable Key key;
  private boolean isEmpty;
  private long seen;
  private @Nullable Set<String> seenOthers;
  private @Nullable Map<String, Object> attributes;
  private @Nullable String scheme;
  private @Nullable String serializer;
  private @Nullable String cipher;
  private @Nullable String keyId;
  private @Nullable String algorithm;

  DictReader(TokenReader tokens, UriCache uris) {
    this.tokens = tokens;
    this.uris = uris;
  }

  /** Enters the options or details that begin here. */
  void begin(String messageName, String sectionName) {
    memory.begin(ValueBound.MAX);
    message = messageName;
    section = sectionName;
    key = null;
    seen = 0;
    seenOthers = null;
    attributes = null;
    scheme = null;
    serializer = null;
    cipher = null;
    keyId = null;
    algorithm = null;
    ValueKind found = tokens.next();
    isEmpty = tokens.standsForEmpty(found, ValueKind.DICT);
    if (!isEmpty && found != ValueKind.DICT) {
      throw Violations.expected(where(), "dict", found);
    }
  }

  /**
   * Limits the memory of the dict's values to twice the message's remaining bytes.
   *
   * @param bytes the minimum limit
   */
  void bound(long bytes) {
    memory.begin(Math.max(bytes, 2L * (tokens.end - tokens.at)));
  }

  /** Moves to the value of the next known key; null at the end of the dict. */
  @Nullable Key nextKey() {
    key = null;
    while (!isEmpty && tokens.more()) {
      ValueKind found = tokens.nextKey();
      if (found != ValueKind.STRING) {
        throw Violations.expected(where() + ": key", "string", found);
      }
      Key known = Key.of(tokens.text, tokens.textStart, tokens.textLength);
      if (known != null) {
        return known(known);
      }
      unknown();
    }
    return null;
  }

  private Key known(Key known) {
    if ((seen & known.bit()) != 0) {
      throw Violations.twice(where(), known.toString());
    }
    seen |= known.bit();
    key = known;
    return known;
  }

  private void unknown() {
    String name = tokens.string();
    memory.accept(ValueReader.pair(name));
    if (seenOthers == null) {
      seenOthers = new HashSet<>();
    }
    if (!seenOthers.add(name)) {
      throw Violations.twice(where(), name);
    }
    if (!name.startsWith("_")
        && !name.startsWith("x_")
        && !name.equals(TraceContext.TRANSACTION_HASH)) {
      tokens.skip();
      return;
    }
    Object value = ValueReader.ENVELOPE.read(tokens, memory);
    if (value != null) {
      if (attributes == null) {
        attributes = new LinkedHashMap<>();
      }
      attributes.put(name, value);
    }
  }

  /** Skips the value of a key that this message type does not use. */
  void ignore() {
    tokens.skip();
  }

  /** Returns whether the dict is cacheable: it has no custom keys, and needed no leniency. */
  boolean isPlain() {
    return attributes == null && !tokens.hasForgiven;
  }

  /** Returns the custom entries of the dict just read. */
  Map<String, Object> attributes() {
    return attributes == null ? Map.of() : Collections.unmodifiableMap(attributes);
  }

  boolean flag() {
    return flag(false);
  }

  boolean flag(boolean absent) {
    ValueKind found = tokens.next();
    return switch (found) {
      case BOOL -> tokens.bool;
      case NULL -> absent;
      default -> throw Violations.expected(where(), "bool", found);
    };
  }

  /** Reads a bool whose absence differs from both values. */
  @Nullable Boolean optionalFlag() {
    ValueKind found = tokens.next();
    return switch (found) {
      case BOOL -> tokens.bool;
      case NULL -> null;
      default -> throw Violations.expected(where(), "bool", found);
    };
  }

  /** Reads a value of any type, and returns whether it is a certain string. */
  boolean is(String word) {
    return word.equals(ValueReader.ENVELOPE.read(tokens, memory));
  }

  @Nullable String string() {
    return enterString() ? tokens.string() : null;
  }

  @Nullable Uri uri() {
    return enterString() ? uris.get(tokens.text, tokens.textStart, tokens.textLength) : null;
  }

  private boolean enterString() {
    ValueKind found = tokens.next();
    if (found != ValueKind.NULL && found != ValueKind.STRING) {
      throw Violations.expected(where(), "string", found);
    }
    return found == ValueKind.STRING;
  }

  /** Reads an id, 0 for null. */
  long id() {
    ValueKind found = tokens.next();
    if (found == ValueKind.NULL) {
      return 0;
    }
    if (!tokens.isId(found)) {
      throw Violations.notAnId(where(), found, tokens);
    }
    return tokens.integer;
  }

  /** Reads an integer that is not negative, 0 for null. */
  long count() {
    ValueKind found = tokens.next();
    if (found == ValueKind.NULL) {
      return 0;
    }
    if (!tokens.isCount(found)) {
      throw Violations.expected(where(), "integer of at least 0", found, tokens);
    }
    return tokens.integer;
  }

  /** Reads an integer that is not negative, -1 for null. */
  long level() {
    ValueKind found = tokens.next();
    if (found == ValueKind.NULL) {
      return -1;
    }
    if (!tokens.isCount(found)) {
      throw Violations.expected(where(), "integer of at least 0", found, tokens);
    }
    return tokens.integer;
  }

  /** Reads any scalar as a string. */
  @Nullable String scalar() {
    ValueKind found = tokens.next();
    return switch (found) {
      case NULL -> null;
      case STRING -> tokens.string();
      case INTEGER -> Long.toString(tokens.integer);
      case BIG_INTEGER -> tokens.bigInteger.toString();
      case FLOAT -> Double.toString(tokens.real);
      case BOOL -> Boolean.toString(tokens.bool);
      case BINARY, LIST, DICT, EXTENSION -> throw Violations.expected(where(), "scalar", found);
    };
  }

  @Nullable List<String> strings() {
    return enterList() ? List.copyOf(elements()) : null;
  }

  @Nullable Set<String> stringSet() {
    return enterList() ? Collections.unmodifiableSet(new HashSet<>(elements())) : null;
  }

  private List<String> elements() {
    List<String> list = new ArrayList<>();
    while (tokens.more()) {
      ValueKind found = tokens.next();
      if (found != ValueKind.STRING) {
        throw Violations.expected(where() + "[" + list.size() + "]", "string", found);
      }
      String element = tokens.string();
      memory.accept(ValueReader.pair(element));
      list.add(element);
    }
    return list;
  }

  @Nullable Set<Long> idSet() {
    if (!enterList()) {
      return null;
    }
    Set<Long> ids = new HashSet<>();
    for (int i = 0; tokens.more(); i++) {
      ValueKind found = tokens.next();
      if (!tokens.isId(found)) {
        throw Violations.notAnId(where() + "[" + i + "]", found, tokens);
      }
      memory.accept(ID);
      ids.add(tokens.integer);
    }
    return Collections.unmodifiableSet(ids);
  }

  private boolean enterList() {
    ValueKind found = tokens.next();
    if (found != ValueKind.NULL && found != ValueKind.LIST) {
      throw Violations.expected(where(), "list", found);
    }
    return found == ValueKind.LIST;
  }

  /** Reads a free-form dict. Null gives an empty map. */
  Map<String, Object> dict() {
    return enterDict("") ? FieldReader.pairs(tokens, where(), memory) : Map.of();
  }

  /**
   * Enters a nested dict, or returns false for null.
   *
   * @param path its path below the current key, for error messages
   */
  boolean enterDict(String path) {
    ValueKind found = tokens.next();
    if (found != ValueKind.NULL && found != ValueKind.DICT) {
      throw Violations.expected(where() + path, "dict", found);
    }
    return found == ValueKind.DICT;
  }

  /**
   * Moves to the value of the next key in a dict entered by {@link #enterDict}; null at its end.
   */
  @Nullable String nextName(String path) {
    if (!tokens.more()) {
      return null;
    }
    ValueKind found = tokens.nextKey();
    if (found != ValueKind.STRING) {
      throw Violations.expected(where() + path + ": key", "string", found);
    }
    return tokens.string();
  }

  /** Reads a bool within a dict entered by {@link #enterDict}. */
  boolean flagAt(String path) {
    ValueKind found = tokens.next();
    if (found != ValueKind.NULL && found != ValueKind.BOOL) {
      throw Violations.expected(where() + path, "bool", found);
    }
    return found == ValueKind.BOOL && tokens.bool;
  }

  ProtocolViolation twice(String path, String name) {
    return Violations.twice(where() + path, name);
  }

  /** Reads one of the attributes of payload passthru mode. */
  void passthru(Key attribute) {
    String value = string();
    if (value == null) {
      return;
    }
    switch (attribute) {
      case PPT_SCHEME -> scheme = value;
      case ENC_ALGO -> algorithm = value;
      case PPT_SERIALIZER, ENC_SERIALIZER -> serializer = value;
      case PPT_CIPHER -> cipher = value;
      case PPT_KEYID, ENC_KEY -> keyId = value;
      default -> throw new IllegalArgumentException(attribute.toString());
    }
  }

  /** Returns the attributes of payload passthru mode in the dict just read, or null. */
  @Nullable Passthru passthru() {
    if (scheme != null && !scheme.isEmpty()) {
      return new Passthru(scheme, serializer, cipher, keyId);
    }
    if (algorithm != null) {
      Passthru encrypted = Passthru.encrypted(algorithm, serializer, keyId);
      if (!encrypted.isValidEncryption()) {
        throw new ProtocolViolation(
            message
                + "."
                + section
                + ": unknown enc_algo or enc_serializer; custom values must start with x_");
      }
      return encrypted;
    }
    if (scheme != null || serializer != null || cipher != null || keyId != null) {
      throw new ProtocolViolation(
          message + "." + section + ".ppt_scheme: is required when other ppt attributes are set");
    }
    return null;
  }

  /** Returns the violation for a missing required key. */
  ProtocolViolation missing(Key absent) {
    return new ProtocolViolation(where() + "." + absent + ": the key is missing");
  }

  /** Returns the violation for a value that the current key does not allow. */
  ProtocolViolation unknownValue(String value) {
    return Violations.unknown(where(), value);
  }

  private String where() {
    String dict = message + "." + section;
    return key == null ? dict : dict + "." + key;
  }
}
