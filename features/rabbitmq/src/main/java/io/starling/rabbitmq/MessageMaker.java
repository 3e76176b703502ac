package io.starling.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.ExpressionException;
import io.starling.kit.rule.RealmMark;
import io.starling.kit.rule.RuleContext;
import io.starling.router.memory.KeptEvent;
import io.starling.router.port.Span;
import io.starling.wamp.message.EncodedPayload.Transcodings.Part;
import io.starling.wamp.message.EncodedValue;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.serializer.ValueCodec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts the events of one entry into messages. A payload is parsed only if the rule needs it.
 *
 * <p>Threads: confined to one thread.
 */
final class MessageMaker {

  /** The fields of {@code event} in expressions. */
  static final Set<String> FACTS =
      Set.of(
          "realm", "topic", "publication_id", "ingestion_timestamp", "details", "args", "kwargs");

  private static final long PERSISTENT = 2;
  private static final long TRANSIENT = 1;

  private final RuleContext rule;
  private final Rule.Out entry;
  private final Rule.Template template;
  private final List<String> neededFacts;
  private final PayloadReader payloads = new PayloadReader(Serializers.NESTING_LIMIT);
  private final ValueCodec json = new ValueCodec(SerializerFormat.JSON);

  MessageMaker(RuleContext rule, Rule.Out entry) {
    this.rule = rule;
    this.entry = entry;
    this.template = entry.template();
    List<Expression> all = new ArrayList<>(template.headers().values());
    all.addAll(template.properties().values());
    all.add(template.routingKey());
    if (template.body() != null) {
      all.add(template.body());
    }
    this.neededFacts =
        FACTS.stream()
            .filter(fact -> all.stream().anyMatch(it -> it.needs(List.of("event", fact))))
            .toList();
  }

  /**
   * Converts an event.
   *
   * @throws RuntimeException if the event does not fit the rule
   */
  AmqpMessage message(KeptEvent event, long unixMillis) {
    ValueBound memory = new ValueBound(rule.memory().itemLimit());
    Map<String, @Nullable Object> facts = new HashMap<>();
    neededFacts.forEach(name -> facts.put(name, fact(name, event, unixMillis, memory)));
    Context context = new Context(Map.of("event", facts), memory);
    Map<String, @Nullable Object> headers = new LinkedHashMap<>();
    template
        .headers()
        .forEach((name, it) -> headers.put(name, context.written(it.valueIn(context))));
    headers.put(AmqpMessage.VIA, rule.mark().after(event.attributes().get(RealmMark.OPTION)));
    TraceContext trace =
        rule.trace(Span.Kind.PRODUCER, entry.exchange(), TraceContext.of(event.attributes()));
    if (trace != null) {
      trace.forEach(headers::put);
    }
    String routingKey = shortString("routing_key", template.routingKey().valueIn(context));
    Map<String, Object> properties = properties(event, unixMillis, context);
    byte[] body = body(event.payload(), context);
    headers.put(AmqpMessage.CHECKSUM, AmqpMessage.checksum(entry.exchange(), routingKey, body));
    return new AmqpMessage(entry.exchange(), routingKey, properties, headers, body);
  }

  private Object fact(String name, KeptEvent event, long unixMillis, ValueBound memory) {
    return switch (name) {
      case "realm" -> rule.realm().text();
      case "topic" -> event.topic().text();
      case "publication_id" -> event.id();
      case "ingestion_timestamp" -> unixMillis;
      case "args" -> payloads.args(event.payload(), memory);
      case "kwargs" -> payloads.kwargs(event.payload(), memory);
      default -> details(event);
    };
  }

  private static Map<String, Object> details(KeptEvent event) {
    Map<String, Object> details = new LinkedHashMap<>(event.attributes());
    details.put("topic", event.topic().text());
    if (event.disclosed() != null) {
      details.put("publisher", event.disclosed().session());
      details.put("publisher_authid", event.disclosed().authid());
      details.put("publisher_authrole", event.disclosed().authrole());
    }
    return details;
  }

  private Map<String, Object> properties(KeptEvent event, long unixMillis, Context context) {
    Map<String, Object> properties = new HashMap<>();
    properties.put(AmqpMessage.MESSAGE_ID, Long.toString(event.id()));
    properties.put("timestamp", unixMillis / 1000);
    properties.put("delivery_mode", entry.isDurable() ? PERSISTENT : TRANSIENT);
    properties.put(
        "content_type",
        switch (template.encoding()) {
          case JSON -> "application/json";
          case TEXT -> "text/plain";
          case BINARY -> "application/octet-stream";
        });
    template
        .properties()
        .forEach(
            (name, it) -> properties.compute(name, (_, _) -> property(name, it.valueIn(context))));
    return properties;
  }

  private static @Nullable Object property(String name, @Nullable Object value) {
    if (value == null || AmqpMessage.TEXT_PROPERTIES.contains(name)) {
      return value == null ? null : shortString(name, value);
    }
    long max = name.equals("timestamp") ? 1L << 40 : name.equals("priority") ? 255 : PERSISTENT;
    if (value instanceof Long number && number >= 0 && number <= max) {
      return number;
    }
    throw new ExpressionException(name + " must be a whole number from 0 to " + max);
  }

  private static String shortString(String name, @Nullable Object value) {
    if (!(value instanceof String || value instanceof Long)) {
      throw new ExpressionException(name + " must be a string or a whole number");
    }
    String text = value.toString();
    if (text.getBytes(UTF_8).length > RuleReader.SHORT_STRING_MAX) {
      throw new ExpressionException(name + " is longer than RabbitMQ's limit of 255 bytes");
    }
    return text;
  }

  private byte[] body(Payload payload, Context context) {
    if (template.body() != null) {
      return encode(context.written(template.body().valueIn(context)));
    }
    Object args = EncodedValue.of(payload, Part.ARGS);
    if (!payloads.isOneArgument(payload)) {
      Map<String, Object> both = new LinkedHashMap<>();
      both.put("args", args);
      both.put("kwargs", EncodedValue.of(payload, Part.KWARGS));
      return encode(both);
    }
    if (template.encoding() != Rule.Encoding.JSON) {
      return encode(payloads.args(payload, context.memory()).getFirst());
    }
    byte[] list = json.write(args);
    return Arrays.copyOfRange(list, 1, list.length - 1); // The argument without the brackets.
  }

  private byte[] encode(@Nullable Object value) {
    return switch (value) {
      case String text when template.encoding() != Rule.Encoding.JSON -> text.getBytes(UTF_8);
      case byte[] bytes when template.encoding() == Rule.Encoding.BINARY -> bytes;
      case null, default -> {
        if (template.encoding() != Rule.Encoding.JSON) {
          throw new ExpressionException(
              "the body must be one string; for other values, set encoding: json");
        }
        yield json.write(value);
      }
    };
  }
}
