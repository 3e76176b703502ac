package io.starling.wamp.serializer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.EncodedValue;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.SerializerFormat;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes single application values outside WAMP messages, such as the records of other
 * systems. See {@link io.starling.wamp.message.ValuePayload} for the value types.
 *
 * <p>A codec keeps only a few KiB between calls, however large its values were.
 *
 * <p>Threads: belongs to one thread.
 */
public final class ValueCodec {

  private static final int LIST_OF_ONE_MSGPACK = 0x91;
  private static final int LIST_OF_ONE_CBOR = 0x81;

  private final SerializerFormat format;
  private final TokenReader in;
  private final TokenWriter out;
  private final PayloadWriter writer;

  /** Creates a codec for a format. */
  public ValueCodec(SerializerFormat format) {
    this.format = format;
    this.in = Formats.reader(format, Serializers.NESTING_MAX);
    this.out = Formats.writer(format);
    this.writer = new PayloadWriter(out, new PayloadReader(Serializers.NESTING_LIMIT), () -> {});
  }

  /**
   * Encodes a value, which can contain an {@link io.starling.wamp.message.EncodedValue}.
   *
   * @throws IllegalArgumentException if it has an unsupported type
   */
  public byte[] write(@Nullable Object value) {
    out.clear();
    try {
      writer.value(value);
      return Arrays.copyOf(out.bytes, out.length);
    } finally {
      out.shrink(TokenReader.SMALL_BYTES);
    }
  }

  /**
   * Returns a copy of a map in which each {@link EncodedValue} is parsed, for a writer that is not
   * a WAMP serializer. A value that cannot be parsed becomes null. The caller must have limited
   * their size.
   */
  public static <K> Map<K, @Nullable Object> decodeValues(Map<K, ?> fields) {
    Map<K, @Nullable Object> decoded = new LinkedHashMap<>();
    fields.forEach(
        (name, value) -> decoded.put(name, value instanceof EncodedValue it ? decode(it) : value));
    return decoded;
  }

  private static @Nullable Object decode(EncodedValue encoded) {
    ValueCodec codec = new ValueCodec(encoded.payload().format());
    try {
      return codec.read(codec.write(encoded), bytes -> {});
    } catch (ProtocolViolation unreadable) {
      return null;
    }
  }

  /**
   * Decodes exactly one value.
   *
   * @param memory as in {@link PayloadReader#args(Payload, LongConsumer)}
   * @throws ProtocolViolation if the bytes are anything else
   */
  public @Nullable Object read(byte[] encoded, LongConsumer memory) {
    in.begin(Unpooled.wrappedBuffer(encoded), 0, encoded.length);
    try {
      Object value = ValueReader.PAYLOAD.read(in, memory);
      in.finish();
      return value;
    } finally {
      in.end();
    }
  }

  /**
   * Returns a payload whose only argument is an encoded value, which is validated but not decoded.
   * It needs no release.
   *
   * @throws ProtocolViolation if the bytes are not exactly one value
   */
  public Payload argument(byte[] encoded) {
    boolean isJson = format == SerializerFormat.JSON;
    byte[] list = new byte[encoded.length + (isJson ? 2 : 1)];
    System.arraycopy(encoded, 0, list, 1, encoded.length);
    switch (format) {
      case JSON -> {
        list[0] = '[';
        list[list.length - 1] = ']';
      }
      case MSGPACK -> list[0] = (byte) LIST_OF_ONE_MSGPACK;
      case CBOR -> list[0] = (byte) LIST_OF_ONE_CBOR;
    }
    ByteBuf buffer = Unpooled.wrappedBuffer(list);
    in.begin(buffer, 0, list.length);
    try {
      in.next();
      if (!in.more()) {
        throw new ProtocolViolation(format.wireName() + ": there is no value");
      }
      in.skip();
      if (in.more()) {
        throw new ProtocolViolation(format.wireName() + ": unexpected bytes follow the value");
      }
      in.finish();
    } finally {
      in.end();
    }
    return new EncodedPayload(format, buffer, 0, list.length, list.length, 0);
  }

  /** Encodes arguments as a payload that needs no release. */
  public EncodedPayload payload(List<?> args, Map<?, ?> kwargs) {
    byte[] list = args.isEmpty() ? new byte[0] : write(args);
    byte[] dict = kwargs.isEmpty() ? new byte[0] : write(kwargs);
    return new EncodedPayload(
        format, Unpooled.copiedBuffer(list, dict), 0, list.length, list.length, dict.length);
  }
}
