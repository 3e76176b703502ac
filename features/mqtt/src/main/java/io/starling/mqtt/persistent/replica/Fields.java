package io.starling.mqtt.persistent.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.mqtt.persistent.state.VersionVector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Encodes the values that the disk and wire formats are made of. */
final class Fields {

  private Fields() {}

  static byte[] encode(Consumer<ByteBuf> writer) {
    return encode(Unpooled.buffer(), writer);
  }

  /** Encodes with a buffer that the caller reuses. */
  static byte[] encode(ByteBuf scratch, Consumer<ByteBuf> writer) {
    writer.accept(scratch.clear());
    return ByteBufUtil.getBytes(scratch);
  }

  /** Writes seven bits per byte, the lowest first. */
  static void writeNumber(ByteBuf out, long value) {
    long rest = value;
    for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
      out.writeByte((int) rest | 0x80);
    }
    out.writeByte((int) rest);
  }

  static long readNumber(ByteBuf in) {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte octet = in.readByte();
      value |= (octet & 0x7FL) << shift;
      if (octet >= 0) {
        return value;
      }
    }
  }

  static int readInt(ByteBuf in) {
    return Math.toIntExact(readNumber(in));
  }

  /** Reads the number of items that follow, each of which takes at least one byte. */
  static int readCount(ByteBuf in) {
    return Objects.checkIndex(readInt(in), in.readableBytes() + 1);
  }

  static void writeBytes(ByteBuf out, byte[] bytes) {
    writeNumber(out, bytes.length);
    out.writeBytes(bytes);
  }

  static byte[] readBytes(ByteBuf in) {
    byte[] bytes = new byte[readCount(in)];
    in.readBytes(bytes);
    return bytes;
  }

  static void writeString(ByteBuf out, String text) {
    writeBytes(out, text.getBytes(UTF_8));
  }

  static String readString(ByteBuf in) {
    return new String(readBytes(in), UTF_8);
  }

  static <T> void writeOptional(ByteBuf out, @Nullable T value, BiConsumer<ByteBuf, T> writer) {
    out.writeBoolean(value != null);
    if (value != null) {
      writer.accept(out, value);
    }
  }

  static <T> @Nullable T readOptional(ByteBuf in, Function<ByteBuf, T> reader) {
    return in.readBoolean() ? reader.apply(in) : null;
  }

  static <T> void writeList(ByteBuf out, Collection<T> items, BiConsumer<ByteBuf, T> writer) {
    writeNumber(out, items.size());
    items.forEach(item -> writer.accept(out, item));
  }

  static <T> List<T> readList(ByteBuf in, Function<ByteBuf, T> reader) {
    int count = readCount(in);
    List<T> items = new ArrayList<>(count);
    while (items.size() < count) {
      items.add(reader.apply(in));
    }
    return items;
  }

  static void writeVector(ByteBuf out, VersionVector vector) {
    writeNumber(out, vector.size());
    for (int i = 0; i < vector.size(); i++) {
      writeNumber(out.writeLong(vector.origin(i)), vector.sequence(i));
    }
  }

  static VersionVector readVector(ByteBuf in) {
    VersionVector.Builder vector = new VersionVector.Builder();
    for (int left = readCount(in); left > 0; left--) {
      vector.put(in.readLong(), readNumber(in));
    }
    return vector.build();
  }
}
