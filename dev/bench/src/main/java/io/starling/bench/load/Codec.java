package io.starling.bench.load;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The part of a serializer that a load generator needs. It encodes messages before the run, and
 * reads single fields with a cursor. It trusts the server to send well-formed messages.
 */
abstract class Codec {

  static final int NUMBER_BYTES_MAX = 20;

  /** An encoded message, split where its request id belongs. */
  @SuppressWarnings("ArrayRecordComponent") // Templates are never changed or compared.
  record Template(byte[] prefix, byte[] suffix, int[] stampDistances) {
    Template(byte[] prefix, byte[] suffix) {
      this(prefix, suffix, Stamp.distancesIn(suffix));
    }
  }

  enum Container {
    STRING,
    BINARY,
    LIST,
    MAP
  }

  byte[] bytes = {};
  int position;

  /** Moves the cursor to a message's second field, and returns the message's type. */
  final int startMessage(byte[] input, int from) {
    bytes = input;
    position = from;
    enterList();
    return (int) readNumber();
  }

  abstract void enterList();

  /** Reads a non-negative integer. */
  abstract long readNumber();

  /** Moves past a string without copying it, and returns the index of its first character. */
  abstract int passString();

  /** Returns the end of the characters of the string that was just passed. */
  int stringEnd() {
    return position;
  }

  final String readString() {
    int start = passString();
    return Bytes.text(bytes, start, stringEnd());
  }

  abstract void skip();

  final void skip(long values) {
    for (long i = 0; i < values; i++) {
      skip();
    }
  }

  /** Moves past some bytes, and returns the index of the first. */
  final int advance(long length) {
    int start = position;
    position += (int) length;
    return start;
  }

  final long readUnsigned(int length) {
    return Bytes.bigEndian(bytes, advance(length), length);
  }

  static IllegalStateException expected(String what) {
    return new IllegalStateException("expected " + what + " in a message");
  }

  /** Writes a non-negative integer, and returns its end. */
  abstract int putNumber(byte[] target, int at, long value);

  /** Writes the start of a container at index 0, and returns its end. */
  abstract int putHeader(byte[] target, Container container, int size);

  abstract void writeBoolean(ByteArrayOutputStream out, boolean value);

  void writeBinary(ByteArrayOutputStream out, byte[] value) {
    byte[] head = new byte[NUMBER_BYTES_MAX];
    out.write(head, 0, putHeader(head, Container.BINARY, value.length));
    out.writeBytes(value);
  }

  /** Writes a separator or a closing character, if the format has them. */
  void punctuate(ByteArrayOutputStream out, char character) {}

  /** Encodes integers, booleans, bytes, lists, maps, and ASCII strings that need no escapes. */
  final byte[] encode(Object... fields) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    write(out, List.of(fields));
    return out.toByteArray();
  }

  /** Encodes a message that consists of a type, a request id and further fields. */
  final Template template(int type, Object... fields) {
    byte[] message = encode(Stream.concat(Stream.of(type, 0), Stream.of(fields)).toArray());
    // The id 0 takes one byte in every format, so it is where the message differs from id 1.
    int id = Arrays.mismatch(encode(type, 0), encode(type, 1));
    return new Template(
        Arrays.copyOf(message, id), Arrays.copyOfRange(message, id + 1, message.length));
  }

  private void write(ByteArrayOutputStream out, Object value) {
    byte[] head = new byte[NUMBER_BYTES_MAX];
    switch (value) {
      case Number number -> out.write(head, 0, putNumber(head, 0, number.longValue()));
      case Boolean flag -> writeBoolean(out, flag);
      case String text -> {
        out.write(head, 0, putHeader(head, Container.STRING, text.length()));
        out.writeBytes(Bytes.of(text));
        punctuate(out, '"');
      }
      case byte[] binary -> writeBinary(out, binary);
      case List<?> list -> {
        out.write(head, 0, putHeader(head, Container.LIST, list.size()));
        writeElements(out, list.iterator(), ']');
      }
      case Map<?, ?> map -> {
        out.write(head, 0, putHeader(head, Container.MAP, map.size()));
        writeElements(out, map.entrySet().iterator(), '}');
      }
      case Map.Entry<?, ?> entry -> {
        write(out, entry.getKey());
        punctuate(out, ':');
        write(out, entry.getValue());
      }
      default -> throw new IllegalArgumentException("cannot encode " + value.getClass());
    }
  }

  private void writeElements(ByteArrayOutputStream out, Iterator<?> elements, char closing) {
    while (elements.hasNext()) {
      write(out, elements.next());
      if (elements.hasNext()) {
        punctuate(out, ',');
      }
    }
    punctuate(out, closing);
  }
}
