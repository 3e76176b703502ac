package io.starling.wamp.serializer;

import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import java.math.BigInteger;
import java.util.Arrays;

/**
 * Converts a payload to another format, value by value, without building objects.
 *
 * <p>In JSON, a binary value is a string of U+0000 and base64. Integers keep all digits, except
 * that MessagePack gets the nearest float beyond 64 bits. Floats stay floats, but NaN and
 * infinities become null in JSON. CBOR's undefined becomes null. MessagePack timestamps become
 * date-time strings, CBOR date-times lose their tag, and other extensions become binary values.
 * Integer keys become strings in JSON, and in MessagePack if they are too large. Anything else
 * throws {@link UnrepresentableException}.
 *
 * <p>The recursion is bounded, because the reader bounds the nesting.
 */
final class Transcoder {

  private final TokenReader in;
  private final TokenWriter out;

  /** The sizes of all containers, in the order of their starts, if the input lacks them. */
  private int[] sizes = new int[64];

  private int sizesUsed;
  private final Runnable onRounded;

  /**
   * Creates a transcoder.
   *
   * @param onRounded called for each integer that became a float
   */
  Transcoder(TokenReader in, TokenWriter out, Runnable onRounded) {
    this.in = in;
    this.out = out;
    this.onRounded = onRounded;
  }

  /** Writes a part of a payload of the reader's format. */
  void write(EncodedPayload payload, int index, int length) {
    try {
      if (mustCount()) {
        in.begin(payload.buffer(), index, length);
        sizesUsed = 0;
        count(in.next());
        sizesUsed = 0;
      }
      in.begin(payload.buffer(), index, length);
      value(in.next());
    } catch (ProtocolViolation violation) {
      throw new UnrepresentableException(violation.text(), out.format);
    } finally {
      in.end();
    }
  }

  /** MessagePack and CBOR output needs sizes up front, which JSON and indefinite CBOR lack. */
  private boolean mustCount() {
    return out.format != SerializerFormat.JSON && in.format != SerializerFormat.MSGPACK;
  }

  private void count(ValueKind kind) {
    boolean dict = kind == ValueKind.DICT;
    if (!dict && kind != ValueKind.LIST) {
      return;
    }
    if (sizesUsed == sizes.length) {
      sizes = Arrays.copyOf(sizes, 2 * sizes.length);
    }
    int place = sizesUsed++;
    int size = 0;
    while (in.more()) {
      if (dict) {
        count(in.nextKey());
      }
      count(in.next());
      size++;
    }
    sizes[place] = size;
  }

  private int size() {
    return mustCount() ? sizes[sizesUsed++] : in.size();
  }

  private void value(ValueKind kind) {
    switch (kind) {
      case NULL -> out.nil();
      case BOOL -> out.bool(in.bool);
      case INTEGER -> out.integer(in.integer);
      case BIG_INTEGER -> bigInteger(in.bigInteger);
      case FLOAT -> real();
      case STRING -> string();
      case BINARY -> out.binary(in.text, in.textStart, in.textLength);
      case EXTENSION -> extension();
      case LIST -> list();
      case DICT -> dict();
    }
  }

  private void bigInteger(BigInteger integer) {
    if (out.hasInteger(integer)) {
      out.bigInteger(integer);
      return;
    }
    double nearest = integer.doubleValue();
    if (Double.isInfinite(nearest)) {
      throw new UnrepresentableException("an integer beyond the range of floats", out.format);
    }
    onRounded.run();
    out.real(nearest);
  }

  private void real() {
    if (in.single) {
      out.single((float) in.real);
    } else {
      out.real(in.real);
    }
  }

  private void string() {
    if (in.isBinaryText()) {
      byte[] binary = ValueReader.base64(in);
      out.binary(binary, 0, binary.length);
    } else {
      out.text(in.text, in.textStart, in.textLength);
    }
  }

  private void extension() {
    String timestamp = Extensions.timestamp(in);
    if (timestamp != null) {
      out.string(timestamp);
    } else {
      out.binary(in.text, in.textStart, in.textLength);
    }
  }

  private void list() {
    out.beginList(size());
    while (in.more()) {
      value(in.next());
    }
    out.endList();
  }

  private void dict() {
    out.beginDict(size());
    while (in.more()) {
      key(in.nextKey());
      out.endKey();
      value(in.next());
    }
    out.endDict();
  }

  /** Any value may be a key in MessagePack and CBOR; JSON has strings only. */
  private void key(ValueKind kind) {
    switch (kind) {
      case STRING -> out.text(in.text, in.textStart, in.textLength);
      case INTEGER, BIG_INTEGER -> integerKey(kind);
      case NULL, BOOL, FLOAT, BINARY, EXTENSION, LIST, DICT -> {
        if (out.format == SerializerFormat.JSON) {
          throw new UnrepresentableException("a key of kind " + kind, out.format);
        }
        value(kind);
      }
    }
  }

  private void integerKey(ValueKind kind) {
    boolean isBig = kind == ValueKind.BIG_INTEGER && !out.hasInteger(in.bigInteger);
    if (out.format != SerializerFormat.JSON && !isBig) {
      value(kind);
    } else if (kind == ValueKind.INTEGER) {
      out.string(Long.toString(in.integer));
    } else {
      out.string(in.bigInteger.toString());
    }
  }
}
