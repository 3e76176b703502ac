package io.starling.kafka.in;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.ExpressionException;
import io.starling.kafka.link.RecordSize;
import io.starling.kafka.rule.Content;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.serializer.ValueCodec;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Decodes Kafka records into expression contexts and WAMP payloads.
 *
 * <p>Threads: confined to one thread.
 */
public final class RecordReader {

  private static final List<String> VALUE = List.of("record", "value");

  /** Schema Registry's serializers start a value with a zero byte and a four-byte schema id. */
  private static final int SCHEMA_PREFIX = 5;

  private final Content content;
  private final Map<String, Object> broker;
  private final @Nullable ValueCodec codec;
  private final boolean needsValue;

  /**
   * Creates a reader.
   *
   * @param others the other expressions that will be evaluated on the records
   * @param node this node's name, which rules can refer to
   */
  public RecordReader(Content content, List<Expression> others, String node) {
    this.content = content;
    this.broker = Map.of("node", node, "agent", "starling");
    this.codec =
        switch (content.format()) {
          case JSON -> new ValueCodec(SerializerFormat.JSON);
          case MSGPACK -> new ValueCodec(SerializerFormat.MSGPACK);
          case CBOR -> new ValueCodec(SerializerFormat.CBOR);
          case TEXT, BINARY -> null;
        };
    this.needsValue = content.needs(VALUE) || others.stream().anyMatch(it -> it.needs(VALUE));
  }

  /**
   * Returns the context for evaluating expressions on a record.
   *
   * @param memory is charged with the parsed value
   * @throws RuntimeException if the value is needed and cannot be decoded
   */
  public Map<String, ?> context(ConsumerRecord<byte[], byte[]> read, LongConsumer memory) {
    return Map.of("record", facts(read, memory), "broker", broker);
  }

  /**
   * Converts a record to a WAMP payload.
   *
   * @param context the record's expression context
   * @param memory is charged with what the expressions build
   */
  public Payload payload(
      ConsumerRecord<byte[], byte[]> read, Map<String, ?> context, LongConsumer memory) {
    requireWhole(read);
    Expression args = content.args();
    Expression kwargs = content.kwargs();
    if (args == null && kwargs == null) {
      return codec == null || read.value() == null
          ? Payload.of(value(read.value(), _ -> {}))
          : codec.argument(withoutSchemaId(read.value()));
    }
    Context counted = new Context(context, memory);
    return Payload.of(
        args == null ? List.of() : counted.written(list(args.valueIn(counted))),
        kwargs == null ? Map.of() : counted.written(map(kwargs.valueIn(counted))));
  }

  private static void requireWhole(ConsumerRecord<byte[], byte[]> read) {
    if (RecordSize.isOmitted(read)) {
      throw new IllegalArgumentException(
          "a record of "
              + Math.max(read.serializedKeySize(), read.serializedValueSize())
              + " bytes exceeds limits.message-size");
    }
  }

  private static List<?> list(@Nullable Object value) {
    return switch (value) {
      case null -> List.of();
      case List<?> list -> list;
      default -> throw new ExpressionException("args must be a list");
    };
  }

  private static Map<String, ?> map(@Nullable Object value) {
    if (value != null && !(value instanceof Map)) {
      throw new ExpressionException("kwargs must be an object");
    }
    return Untyped.dict(value);
  }

  /** Returns a record's fields. The value is decoded only if an expression needs it. */
  private Map<String, @Nullable Object> facts(
      ConsumerRecord<byte[], byte[]> read, LongConsumer memory) {
    Map<String, @Nullable Object> facts = new HashMap<>();
    facts.put("topic", read.topic());
    facts.put("partition", (long) read.partition());
    facts.put("offset", read.offset());
    facts.put("timestamp", read.timestamp());
    facts.put("key", text(read.key()));
    Map<String, @Nullable Object> headers = new LinkedHashMap<>();
    for (Header header : read.headers()) {
      headers.put(header.key(), text(header.value()));
    }
    facts.put("headers", headers);
    if (needsValue) {
      requireWhole(read);
      facts.put("value", value(read.value(), memory));
    }
    return facts;
  }

  private @Nullable Object value(byte @Nullable [] encoded, LongConsumer memory) {
    if (encoded == null) {
      return null;
    }
    return codec != null
        ? codec.read(withoutSchemaId(encoded), memory)
        : content.format() == Content.Format.BINARY ? encoded : checkedText(encoded);
  }

  /** A number after the prefix is refused, because a short Avro value can look like one. */
  private byte[] withoutSchemaId(byte[] value) {
    if (content.format() != Content.Format.JSON || value.length <= SCHEMA_PREFIX || value[0] != 0) {
      return value;
    }
    if ("{[\"".indexOf(value[SCHEMA_PREFIX]) < 0) {
      throw new IllegalArgumentException(
          "the value looks like Avro or Protobuf with Schema Registry's schema "
              + ByteBuffer.wrap(value).getInt(1)
              + ", which the node cannot decode; write the topic as JSON, or set encoding: binary"
              + " and decode it in the receiver");
    }
    return Arrays.copyOfRange(value, SCHEMA_PREFIX, value.length);
  }

  private static String checkedText(byte[] encoded) {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(encoded)).toString();
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException("the record's value is not valid UTF-8", e);
    }
  }

  /** Decodes a key or header as UTF-8, or returns the bytes if that fails. */
  private static @Nullable Object text(byte @Nullable [] encoded) {
    if (encoded == null) {
      return null;
    }
    try {
      return checkedText(encoded);
    } catch (IllegalArgumentException binary) {
      return encoded;
    }
  }
}
