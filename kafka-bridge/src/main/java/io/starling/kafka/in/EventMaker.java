package io.starling.kafka.in;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.documents.expression.Expression;
import io.starling.documents.expression.ExpressionException;
import io.starling.kafka.link.Connection;
import io.starling.kafka.rule.EventOptions;
import io.starling.kafka.rule.IncomingRule;
import io.starling.router.port.IngressEvent;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Reservation;
import io.starling.router.port.Span;
import io.starling.router.port.Tracer;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Converts Kafka records to events.
 *
 * <p>Threads: confined to one thread.
 */
final class EventMaker {

  private final IncomingRule rule;
  private final RecordReader records;
  private final boolean hasOptions;
  private final Tracer tracer;
  private final MemoryAccount account;

  EventMaker(IncomingRule rule, String node, Connection connection) {
    this.tracer = connection.tracer();
    this.account = connection.budget().account(rule.realm(), MemoryHolder.BRIDGES);
    this.rule = rule;
    List<Expression> expressions = new ArrayList<>(rule.options().all());
    this.hasOptions = !expressions.isEmpty();
    expressions.add(rule.topic());
    this.records = new RecordReader(rule.content(), expressions, node);
  }

  /** Returns an empty reservation for one record's parsed value. */
  Reservation memory() {
    return account.open();
  }

  /**
   * Converts a record.
   *
   * @throws RuntimeException if the record does not fit the rule
   */
  IngressEvent event(ConsumerRecord<byte[], byte[]> read, Reservation memory) {
    Map<String, ?> context = records.context(read, memory);
    if (!(rule.topic().valueIn(context) instanceof String topic) || topic.isEmpty()) {
      throw new ExpressionException("the topic of the event must be a string");
    }
    PublishOptions options = hasOptions ? options(rule.options(), context) : PublishOptions.DEFAULT;
    TraceContext trace = trace(read);
    return new IngressEvent(
        Uri.of(topic),
        records.payload(read, context, memory),
        trace == null ? options : options.withAttributes(trace.addedTo(Map.of())));
  }

  /** Records a consumer span for a traced record, and returns the event's trace context. */
  private @Nullable TraceContext trace(ConsumerRecord<byte[], byte[]> read) {
    TraceContext came = TraceContext.of(name -> header(read, name));
    if (came == null) {
      return null;
    }
    Span span = tracer.begin(Span.Kind.CONSUMER, "process " + read.topic(), came);
    span.with("messaging.system", "kafka")
        .with(Span.REALM, rule.realm())
        .with("messaging.operation.name", "process")
        .with("messaging.destination.name", read.topic())
        .end(null);
    return span.next(came);
  }

  private static @Nullable String header(ConsumerRecord<byte[], byte[]> read, String name) {
    Header header = read.headers().lastHeader(name);
    return header == null || header.value() == null ? null : new String(header.value(), UTF_8);
  }

  private static PublishOptions options(EventOptions options, Map<String, ?> context) {
    return PublishOptions.DEFAULT
        .withRetain(isTrue(options.retain(), context))
        .withReceivers(options.receivers(context));
  }

  /** Also accepts "true" and "false", because header values are strings. */
  private static boolean isTrue(@Nullable Expression option, Map<String, ?> context) {
    return switch (option == null ? null : option.valueIn(context)) {
      case null -> false;
      case Boolean truth -> truth;
      case String text when text.equals("true") -> true;
      case String text when text.equals("false") -> false;
      default -> throw new ExpressionException("retain must be true or false");
    };
  }
}
