package io.starling.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.documents.expression.Context;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.ExpressionException;
import io.starling.kit.rule.RealmMark;
import io.starling.kit.rule.RuleContext;
import io.starling.router.port.IngressEvent;
import io.starling.router.port.Span;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.serializer.ValueCodec;
import io.starling.wamp.uri.Uri;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the messages of one queue into events. A body is parsed only if the rule needs it.
 *
 * <p>Threads: confined to one thread.
 */
final class EventMaker {

  /** The fields of {@code message} in expressions. */
  static final Set<String> FACTS =
      Set.of("exchange", "routing_key", "properties", "headers", "body");

  private final RuleContext rule;
  private final String queue;
  private final String source;
  private final Rule.Mapping mapping;
  private final boolean needsBody;
  private final ValueCodec json = new ValueCodec(SerializerFormat.JSON);

  EventMaker(RuleContext rule, Rule.In entry) {
    this.rule = rule;
    this.queue = entry.queue();
    this.source = rule.subject().name() + " " + queue;
    this.mapping = entry.mapping();
    this.needsBody =
        Stream.of(mapping.topic(), mapping.args(), mapping.kwargs(), mapping.id())
            .anyMatch(it -> it != null && it.needs(List.of("message", "body")));
  }

  /** Returns whether an event can keep the parsed body of its message. */
  boolean keepsValues() {
    return needsBody
        && mapping.encoding() == Rule.Encoding.JSON
        && (mapping.args() != null || mapping.kwargs() != null);
  }

  /**
   * Converts a message.
   *
   * @param onDuplicate see {@link IngressEvent#onDuplicate}
   * @throws RuntimeException if the message does not fit the rule
   */
  IngressEvent event(AmqpMessage message, Runnable onDuplicate) {
    ValueBound memory = new ValueBound(rule.memory().itemLimit());
    Map<String, @Nullable Object> facts = new HashMap<>();
    facts.put("exchange", message.exchange());
    facts.put("routing_key", message.routingKey());
    facts.put("properties", message.properties());
    facts.put("headers", message.headers());
    facts.put("body", needsBody ? decode(message.body(), memory) : null);
    Context context = new Context(Map.of("message", facts), memory);
    if (!(mapping.topic().valueIn(context) instanceof String topic)) {
      throw new ExpressionException("topic must be a string");
    }
    return new IngressEvent(
        Uri.of(topic),
        payload(message.body(), context),
        PublishOptions.DEFAULT.withAttributes(attributes(message, context)),
        source,
        onDuplicate);
  }

  private Map<String, Object> attributes(AmqpMessage message, Context context) {
    Map<String, Object> attributes = new HashMap<>();
    attributes.put(RealmMark.OPTION, rule.mark().after(message.headers().get(AmqpMessage.VIA)));
    Object id =
        mapping.id() == null
            ? message.properties().get(AmqpMessage.MESSAGE_ID)
            : mapping.id().valueIn(context);
    if (id instanceof Long || (id instanceof String text && !text.isEmpty())) {
      attributes.put("x_id", id);
    }
    TraceContext trace =
        rule.trace(Span.Kind.CONSUMER, queue, TraceContext.of(message.headers()::get));
    return trace == null ? attributes : trace.addedTo(attributes);
  }

  private Payload payload(byte[] body, Context context) {
    if (mapping.args() == null && mapping.kwargs() == null) {
      if (mapping.encoding() != Rule.Encoding.JSON) {
        return Payload.of(decode(body, new ValueBound()));
      }
      return body.length == 0 ? Payload.EMPTY : json.argument(body);
    }
    if (!(valueOr(mapping.args(), List.of(), context) instanceof List<?> args)) {
      throw new ExpressionException("args must be a list");
    }
    if (!(valueOr(mapping.kwargs(), Map.of(), context) instanceof Map<?, ?> named)) {
      throw new ExpressionException("kwargs must be an object");
    }
    return Payload.of(args, Untyped.dict(named));
  }

  private static @Nullable Object valueOr(@Nullable Expression it, Object absent, Context context) {
    return it == null ? absent : context.written(it.valueIn(context));
  }

  private @Nullable Object decode(byte[] body, ValueBound memory) {
    try {
      return switch (mapping.encoding()) {
        case JSON -> body.length == 0 ? null : json.read(body, memory);
        case TEXT -> UTF_8.newDecoder().decode(ByteBuffer.wrap(body)).toString();
        case BINARY -> body;
      };
    } catch (CharacterCodingException _) {
      throw new ExpressionException("the body is not valid UTF-8");
    }
  }
}
