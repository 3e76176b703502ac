package io.starling.bench.load;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** JSON. The reader treats commas and colons as white space. */
final class JsonCodec extends Codec {

  @Override
  void enterList() {
    if (peek() != '[') {
      throw expected("a list");
    }
    position++;
  }

  @Override
  long readNumber() {
    if (!Bytes.isDigit(peek())) {
      throw expected("a number");
    }
    long value = 0;
    while (Bytes.isDigit(bytes[position])) {
      value = value * 10 + (bytes[position++] - '0');
    }
    return value;
  }

  @Override
  int passString() {
    if (peek() != '"') {
      throw expected("a string");
    }
    int start = position + 1;
    int end = start;
    while (bytes[end] != '"') {
      if (bytes[end++] == '\\') {
        end++;
      }
    }
    position = end + 1;
    return start;
  }

  @Override
  int stringEnd() {
    return position - 1;
  }

  @Override
  void skip() {
    switch (peek()) {
      case '"' -> passString();
      case '[', '{' -> {
        position++;
        while (peek() != ']' && peek() != '}') {
          skip();
        }
        position++;
      }
      default -> {
        while (",]}".indexOf(bytes[position]) < 0) {
          position++;
        }
      }
    }
  }

  /** Reads a string, a non-negative integer, a list or a map. A map omits its null values. */
  Object readValue() {
    return switch (peek()) {
      case '"' -> readString();
      case '[' -> readList();
      case '{' -> readMap();
      default -> readNumber();
    };
  }

  private List<Object> readList() {
    List<Object> list = new ArrayList<>();
    position++;
    while (peek() != ']') {
      list.add(readValue());
    }
    position++;
    return list;
  }

  private Map<String, Object> readMap() {
    Map<String, Object> map = new HashMap<>();
    position++;
    while (peek() != '}') {
      String key = readString();
      if (peek() == 'n') {
        skip();
      } else {
        map.put(key, readValue());
      }
    }
    position++;
    return map;
  }

  /** Moves to the next token, and returns its first character. */
  private byte peek() {
    while (bytes[position] == ',' || bytes[position] == ':' || bytes[position] <= ' ') {
      position++;
    }
    return bytes[position];
  }

  @Override
  int putNumber(byte[] target, int at, long value) {
    return Bytes.putDecimal(target, at, value);
  }

  @Override
  void writeBoolean(ByteArrayOutputStream out, boolean value) {
    out.writeBytes(Bytes.of(String.valueOf(value)));
  }

  @Override
  int putHeader(byte[] target, Container container, int size) {
    target[0] =
        switch (container) {
          case STRING, BINARY -> '"';
          case LIST -> '[';
          case MAP -> '{';
        };
    return 1;
  }

  @Override
  void writeBinary(ByteArrayOutputStream out, byte[] value) {
    super.writeBinary(out, Bytes.of("\\u0000" + Base64.getEncoder().encodeToString(value) + '"'));
  }

  @Override
  void punctuate(ByteArrayOutputStream out, char character) {
    out.write(character);
  }
}
