package io.starling.kafka.out;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.ExpressionException;
import io.starling.documents.expression.ValueText;
import io.starling.kafka.rule.OutgoingRule;
import io.starling.kafka.rule.RecordTemplate;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.MemoryRefusal;
import io.starling.router.port.Outlet;
import io.starling.router.port.Reservation;
import io.starling.router.port.Span;
import io.starling.router.port.Tracer;
import io.starling.wamp.message.EncodedPayload.Transcodings.Part;
import io.starling.wamp.message.EncodedValue;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.ValueCodec;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/**
 * Builds Kafka records from events and calls.
 *
 * <p>Threads: one at a time.
 */
public final class RecordMaker {

  private static final String ARGS = "args";
  private static final String KWARGS = "kwargs";

  private static final long OVERDRAFT_STEP = 64 << 10;

  private final Map<String, Object> broker;
  private final Tracer tracer;
  private final MemoryBudget budget;
  private final PayloadReader payloads = new PayloadReader(Serializers.NESTING_LIMIT);
  private final Map<SerializerFormat, ValueCodec> codecs = new EnumMap<>(SerializerFormat.class);

  /**
   * Creates a record builder.
   *
   * @param node this node's name, which rules can refer to
   * @param tracer records a span for each traced record
   */
  public RecordMaker(String node, Tracer tracer, MemoryBudget budget) {
    this.budget = budget;
    this.tracer = tracer;
    this.broker = Map.of("node", node, "agent", "starling");
  }

  /**
   * Builds an event's record.
   *
   * @param time the publication time, in epoch milliseconds
   * @throws ExpressionException if the event lacks a value that the rule needs
   */
  public ProducerRecord<byte[], byte[]> record(
      OutgoingRule rule, Outlet.Outgoing event, long time) {
    try (Reservation memory = budget.account(event.realm(), MemoryHolder.BRIDGES).open()) {
      LongConsumer charge = bytes -> overdraw(memory, bytes);
      EventFacts facts = new EventFacts(event, time, payloads, charge);
      return traced(
          make(rule.made(), new Context(names("event", facts), charge), event.payload(), time),
          TraceContext.of(event.told().attributes()));
    }
  }

  /**
   * Charges a parsed value even if the realm's share is in use. The event may be acknowledged, so
   * it cannot be refused, and waiting would block the connection's other realms. A connection
   * parses one event at a time, and the limit for one item still applies.
   */
  private static void overdraw(Reservation memory, long bytes) {
    try {
      memory.accept(bytes);
    } catch (MemoryRefusal refusal) {
      if (!refusal.isFull()) {
        throw refusal;
      }
      memory.resize(memory.bytes() + bytes + OVERDRAFT_STEP);
      memory.accept(bytes);
    }
  }

  /** If there is a trace, records a producer span and adds its context to the headers. */
  public ProducerRecord<byte[], byte[]> traced(
      ProducerRecord<byte[], byte[]> made, @Nullable TraceContext trace) {
    if (trace != null) {
      Span span = tracer.begin(Span.Kind.PRODUCER, "send " + made.topic(), trace);
      Objects.requireNonNull(span.next(trace))
          .forEach((name, value) -> made.headers().remove(name).add(name, value.getBytes(UTF_8)));
      span.with("messaging.system", "kafka")
          .with("messaging.operation.name", "send")
          .with("messaging.destination.name", made.topic())
          .end(null);
    }
    return made;
  }

  /**
   * Builds a record from a template.
   *
   * @param name the variable under which expressions see the facts
   * @param payload the value, if the template defines none
   * @param time the record's timestamp, in epoch milliseconds
   * @throws ExpressionException if the facts lack a value that the template needs
   */
  public ProducerRecord<byte[], byte[]> make(
      RecordTemplate template, String name, Map<String, ?> facts, Payload payload, long time) {
    return make(template, Context.of(names(name, facts)), payload, time);
  }

  private Map<String, ?> names(String name, Map<String, ?> facts) {
    return Map.of(name, facts, "broker", broker);
  }

  private ProducerRecord<byte[], byte[]> make(
      RecordTemplate template, Context all, Payload payload, long time) {
    if (!(template.topic().valueIn(all) instanceof String topic) || topic.isEmpty()) {
      throw new ExpressionException("the topic must be a string");
    }
    if (!Topic.isValid(topic)) { // No repair would make Kafka accept the record.
      throw new ExpressionException(
          "a Kafka topic must have at most 249 ASCII letters, digits, '.', '_' or '-'");
    }
    SerializerFormat format = template.format();
    Expression value = template.value();
    ProducerRecord<byte[], byte[]> made =
        new ProducerRecord<>(
            topic,
            partition(template.partition(), all),
            time,
            template.key() == null ? null : bytes(all.written(template.key().valueIn(all)), format),
            value == null
                ? codec(format).write(arguments(payload))
                : encoded(all.written(value.valueIn(all)), format));
    template
        .headers()
        .forEach(
            (key, header) ->
                made.headers().add(key, bytes(all.written(header.valueIn(all)), format)));
    return made;
  }

  private static @Nullable Integer partition(@Nullable Expression expression, Context context) {
    return switch (expression == null ? null : expression.valueIn(context)) {
      case null -> null;
      case Long number when number >= 0 && number <= Integer.MAX_VALUE -> number.intValue();
      default -> throw new ExpressionException("the partition must be a whole number");
    };
  }

  /** Null makes a tombstone, which removes the key from a compacted topic. */
  private byte @Nullable [] encoded(@Nullable Object value, SerializerFormat format) {
    return value == null ? null : codec(format).write(value);
  }

  /** Strings and numbers become text, so 5 and 5.0 are one key. Other values are encoded. */
  private byte @Nullable [] bytes(@Nullable Object value, SerializerFormat format) {
    return switch (value) {
      case null -> null;
      case String text -> text.getBytes(UTF_8);
      case byte[] binary -> binary;
      case Long number -> ValueText.of(number).getBytes(UTF_8);
      case Double number when Double.isFinite(number) -> ValueText.of(number).getBytes(UTF_8);
      default -> codec(format).write(value);
    };
  }

  private ValueCodec codec(SerializerFormat format) {
    return codecs.computeIfAbsent(format, ValueCodec::new);
  }

  /** Wraps the arguments without decoding them. */
  private static Map<String, Object> arguments(Payload payload) {
    Map<String, Object> arguments = new LinkedHashMap<>();
    arguments.put(ARGS, EncodedValue.of(payload, Part.ARGS));
    arguments.put(KWARGS, EncodedValue.of(payload, Part.KWARGS));
    return arguments;
  }
}
