package io.starling.cluster.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.starling.wamp.uri.Uri;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Reads what {@link FieldWriter} wrote. Allocations are bounded by the input's size, and malformed
 * input causes a {@link WireViolation}.
 *
 * <pre>
 *   FieldReader in = new FieldReader(buffer, index, length);
 *   while (in.next()) {
 *     switch (in.number()) {
 *       case 1 -> name = in.text();
 *       case 2 -> addresses.add(in.text());
 *       default -> {} // from a later version
 *     }
 *   }
 * </pre>
 */
public final class FieldReader {

  private final ByteBuf in;
  private final int end;

  private int at;
  private int number;
  private int kind;

  /** An integer field's value, or a bytes field's length. */
  private long value;

  /** Reads a range of a buffer, without retaining or changing the buffer. */
  public FieldReader(ByteBuf in, int index, int length) {
    this.in = in;
    this.at = index;
    this.end = index + length;
  }

  /** Advances to the next field; returns false at the end. */
  public boolean next() {
    if (at == end) {
      return false;
    }
    long head = varint();
    if (head < 0 || head >>> 1 > Integer.MAX_VALUE) {
      throw new WireViolation("expected a field number, found " + (head >>> 1));
    }
    number = (int) (head >>> 1);
    kind = (int) head & 1;
    value = varint();
    if (kind == FieldWriter.BYTES) {
      if (value < 0 || value > end - at) {
        throw new WireViolation(
            "field " + number + ": expected at most " + (end - at) + " bytes, found " + value);
      }
      at += (int) value;
    }
    return true;
  }

  /** Returns the current field's number. */
  public int number() {
    return number;
  }

  public long integer() {
    expect(FieldWriter.INTEGER);
    return value;
  }

  /** Returns the current field as an integer from 0 to {@code max}. */
  public int integer(int max) {
    long found = integer();
    if (found < 0 || found > max) {
      throw new WireViolation("field " + number + ": expected 0 to " + max + ", found " + found);
    }
    return (int) found;
  }

  public byte[] bytes() {
    byte[] bytes = new byte[length()];
    in.getBytes(start(), bytes);
    return bytes;
  }

  public String text() {
    checkUtf8();
    return in.toString(start(), length(), StandardCharsets.UTF_8);
  }

  /** Returns the current field as a URI, without checking WAMP's URI rules. */
  public Uri uri() {
    checkUtf8();
    return Uri.of(in, start(), length());
  }

  public UUID uuid() {
    if (length() != 2 * Long.BYTES) {
      throw new WireViolation("field " + number + ": expected 16 bytes, found " + value);
    }
    return new UUID(in.getLong(start()), in.getLong(start() + Long.BYTES));
  }

  /** Returns a reader for the fields nested in the current one. */
  public FieldReader fields() {
    return new FieldReader(in, start(), length());
  }

  /** Returns the violation for a missing field. */
  static WireViolation missing(String what) {
    return new WireViolation("expected " + what + ", found none");
  }

  private int length() {
    expect(FieldWriter.BYTES);
    return (int) value;
  }

  private int start() {
    return at - length();
  }

  private void expect(int expected) {
    if (kind != expected) {
      throw new WireViolation(
          "field " + number + ": expected " + name(expected) + ", found " + name(kind));
    }
  }

  private static String name(int kind) {
    return kind == FieldWriter.INTEGER ? "an integer" : "bytes";
  }

  private void checkUtf8() {
    if (!ByteBufUtil.isText(in, start(), length(), StandardCharsets.UTF_8)) {
      throw new WireViolation("field " + number + ": expected UTF-8, found other bytes");
    }
  }

  private long varint() {
    long result = 0;
    for (int shift = 0; shift < Long.SIZE; shift += 7) {
      if (at == end) {
        throw new WireViolation("expected the rest of a field, found the end of the message");
      }
      int octet = in.getByte(at++);
      result |= (octet & 0x7FL) << shift;
      if (octet >= 0) {
        return result;
      }
    }
    throw new WireViolation("expected a 64-bit integer, found a longer one");
  }
}
