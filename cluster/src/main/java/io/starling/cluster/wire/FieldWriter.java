package io.starling.cluster.wire;

import io.netty.buffer.ByteBuf;
import io.starling.wamp.uri.Uri;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Appends numbered fields to a buffer. A reader can skip unknown fields, so later versions can add
 * some.
 *
 * <pre>
 *   field    varint (number * 2 + kind), value
 *   kind 0   an integer: varint
 *   kind 1   bytes: varint length, then the content; also for text, UUIDs and nested fields
 *   varint   seven bits an octet, the lowest first, the highest bit set in all but the last
 * </pre>
 *
 * <p>Fields may come in any order. A repeated field is a list.
 *
 * <pre>
 *   FieldWriter out = new FieldWriter(buffer);
 *   out.text(1, name);
 *   addresses.forEach(address -> out.text(2, address));
 * </pre>
 */
public final class FieldWriter {

  static final int INTEGER = 0;
  static final int BYTES = 1;

  private static final int LENGTH_OCTETS = 4;

  private final ByteBuf out;

  public FieldWriter(ByteBuf out) {
    this.out = out;
  }

  /** Appends an integer; a negative one takes ten octets. */
  public void integer(int number, long value) {
    head(number, INTEGER);
    varint(value);
  }

  public void bytes(int number, byte[] value) {
    head(number, BYTES);
    varint(value.length);
    out.writeBytes(value);
  }

  /** Appends a string as UTF-8. */
  public void text(int number, String value) {
    bytes(number, value.getBytes(StandardCharsets.UTF_8));
  }

  public void uri(int number, Uri value) {
    head(number, BYTES);
    varint(value.byteLength());
    value.writeTo(out);
  }

  /** Appends a UUID: 16 bytes. */
  public void uuid(int number, UUID value) {
    head(number, BYTES);
    varint(2 * Long.BYTES);
    out.writeLong(value.getMostSignificantBits());
    out.writeLong(value.getLeastSignificantBits());
  }

  /** Appends a nested message that {@code content} writes. It must be smaller than 256 MiB. */
  public void fields(int number, Consumer<FieldWriter> content) {
    head(number, BYTES);
    int start = out.writerIndex();
    out.writeZero(LENGTH_OCTETS);
    content.accept(this);
    // Fills in the length, as a varint padded to the reserved size.
    int length = out.writerIndex() - start - LENGTH_OCTETS;
    if (length >>> (7 * LENGTH_OCTETS) != 0) {
      throw new IllegalArgumentException("a field of " + length + " bytes is too large");
    }
    for (int i = 0; i < LENGTH_OCTETS; i++) {
      int more = i < LENGTH_OCTETS - 1 ? 0x80 : 0;
      out.setByte(start + i, ((length >>> (7 * i)) & 0x7F) | more);
    }
  }

  private void head(int number, int kind) {
    varint(((long) number << 1) | kind);
  }

  private void varint(long value) {
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      out.writeByte((int) rest | 0x80);
      rest >>>= 7;
    }
    out.writeByte((int) rest);
  }
}
