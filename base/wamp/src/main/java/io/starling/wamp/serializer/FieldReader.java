package io.starling.wamp.serializer;

import io.starling.wamp.message.Hello;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.uri.Uri;
import io.starling.wamp.uri.UriCache;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongConsumer;

/** Reads the typed elements of a message. A violation names the invalid element. */
final class FieldReader {

  private final TokenReader tokens;
  private final UriCache uris;

  /** The type of the current or last message. It is written only when it changes. */
  private MessageType type = MessageType.HELLO;

  private boolean isTypeKnown;
  private boolean inMessage;

  FieldReader(TokenReader tokens, UriCache uris) {
    this.tokens = tokens;
    this.uris = uris;
  }

  /** Returns the name of the message being read. */
  String message() {
    return isTypeKnown ? type.name() : "message";
  }

  /** Enters the message's list and reads its type. */
  MessageType begin() {
    isTypeKnown = false;
    ValueKind found = tokens.next();
    if (found != ValueKind.LIST) {
      throw Violations.expected(message(), "list", found);
    }
    inMessage = true;
    MessageType begun = messageType("type");
    if (type != begun) {
      type = begun;
    }
    isTypeKnown = true;
    return begun;
  }

  /** Leaves the message's list, which must have no more elements. */
  void end() {
    if (hasElement()) {
      throw new ProtocolViolation(message() + ": too many elements");
    }
    tokens.finish();
  }

  /** Returns whether the message has another element, which is then read next. */
  boolean hasElement() {
    inMessage = inMessage && tokens.more();
    return inMessage;
  }

  /** Moves to an element that must be there. */
  void element(String name) {
    if (!hasElement()) {
      throw new ProtocolViolation(where(name) + ": the element is missing");
    }
  }

  MessageType messageType(String name) {
    element(name);
    ValueKind found = tokens.next();
    MessageType read = found == ValueKind.INTEGER ? MessageType.of(tokens.integer) : null;
    if (read == null) {
      throw Violations.expected(where(name), "message type code", found, tokens);
    }
    return read;
  }

  long id(String name) {
    element(name);
    ValueKind found = tokens.next();
    if (!tokens.isId(found)) {
      throw Violations.notAnId(where(name), found, tokens);
    }
    return tokens.integer;
  }

  /** Reads an integer that is not negative. */
  long count(String name) {
    element(name);
    ValueKind found = tokens.next();
    if (found != ValueKind.INTEGER || tokens.integer < 0) {
      throw Violations.expected(where(name), "integer of at least 0", found, tokens);
    }
    return tokens.integer;
  }

  /** Reads a request id that is 0 for a revocation. */
  long idOrZero(String name) {
    element(name);
    ValueKind found = tokens.next();
    if (!tokens.isId(found) && (found != ValueKind.INTEGER || tokens.integer != 0)) {
      throw Violations.notAnId(where(name), found, tokens);
    }
    return tokens.integer;
  }

  Uri uri(String name) {
    enterString(name);
    return uris.get(tokens.text, tokens.textStart, tokens.textLength);
  }

  /** Reads the realm of HELLO, which Autobahn leaves null for the router to assign one. */
  Uri realm() {
    element("Realm");
    ValueKind found = tokens.next();
    if (found == ValueKind.NULL) {
      return Hello.NO_REALM;
    }
    if (found != ValueKind.STRING) {
      throw Violations.expected(where("Realm"), "string", found);
    }
    return uris.get(tokens.text, tokens.textStart, tokens.textLength);
  }

  String string(String name) {
    enterString(name);
    return tokens.string();
  }

  private void enterString(String name) {
    element(name);
    ValueKind found = tokens.next();
    if (found != ValueKind.STRING) {
      throw Violations.expected(where(name), "string", found);
    }
  }

  /** Reads a free-form dict with unique string keys. */
  Map<String, Object> dict(String name) {
    element(name);
    return readDict(name);
  }

  /** Like {@link #dict}, for a last element that may be absent. */
  Map<String, Object> optionalDict(String name) {
    return hasElement() ? readDict(name) : Map.of();
  }

  private Map<String, Object> readDict(String name) {
    ValueKind found = tokens.next();
    if (tokens.standsForEmpty(found, ValueKind.DICT)) {
      return Map.of();
    }
    if (found != ValueKind.DICT) {
      throw Violations.expected(where(name), "dict", found);
    }
    return pairs(tokens, where(name), new ValueBound());
  }

  /** Reads the pairs of the dict just entered, whose keys must be unique strings. */
  static Map<String, Object> pairs(TokenReader tokens, String where, LongConsumer memory) {
    Map<String, Object> dict = new LinkedHashMap<>();
    while (tokens.more()) {
      ValueKind found = tokens.nextKey();
      if (found != ValueKind.STRING) {
        throw Violations.expected(where + ": key", "string", found);
      }
      String key = tokens.string();
      memory.accept(ValueReader.pair(key));
      if (dict.containsKey(key)) {
        throw Violations.twice(where, key);
      }
      dict.put(key, ValueReader.ENVELOPE.read(tokens, memory));
    }
    return dict;
  }

  private String where(String name) {
    return message() + "." + name;
  }
}
