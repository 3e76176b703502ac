package io.starling.rabbitmq;

import io.starling.documents.expression.Expression;
import io.starling.kit.history.Durability;
import io.starling.kit.rule.BrokerRule;
import io.starling.kit.rule.OutgoingEntry;
import io.starling.kit.rule.RealmMark;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A document that connects one realm with one RabbitMQ connection.
 *
 * @param document as it was loaded
 * @param starts where each durable entry has started, by {@link #key}
 */
record Rule(
    String name,
    Uri realm,
    String connection,
    List<Out> out,
    List<In> in,
    Map<String, @Nullable Object> document,
    Map<String, String> starts)
    implements BrokerRule {

  /** How a body is encoded. */
  enum Encoding {
    JSON,
    TEXT,
    BINARY
  }

  /** What happens to a message that RabbitMQ does not accept, usually because a queue is full. */
  enum OnNack {
    RETRY,
    FAIL
  }

  /**
   * Converts an event into a message.
   *
   * @param body null for the event's arguments
   */
  record Template(
      Expression routingKey,
      @Nullable Expression body,
      Encoding encoding,
      Map<String, Expression> headers,
      Map<String, Expression> properties) {}

  /**
   * Events that are sent to an exchange.
   *
   * @param exchangeType null unless the rule declares the exchange
   * @param deadLetter takes precedence over {@code onFailure}; null if there is none
   */
  record Out(
      Uri topic,
      MatchPolicy match,
      Durability durability,
      String exchange,
      @Nullable String exchangeType,
      Template template,
      OnNack onNack,
      OutgoingEntry.@Nullable OnFailure chosenOnFailure,
      @Nullable Uri deadLetter)
      implements OutgoingEntry {

    Out with(Durability other) {
      return new Out(
          topic,
          match,
          other,
          exchange,
          exchangeType,
          template,
          onNack,
          chosenOnFailure,
          deadLetter);
    }
  }

  /** A binding of a queue that the rule declares. */
  record Binding(String exchange, String routingKey) {}

  /** A queue that the rule declares. */
  record Declaration(String queueType, List<Binding> bindings) {}

  /** Converts a message into an event. Without args and kwargs, the body is the only argument. */
  record Mapping(
      Expression topic,
      Encoding encoding,
      @Nullable Expression args,
      @Nullable Expression kwargs,
      @Nullable Expression id) {}

  /** What happens to a message that cannot become an event. */
  enum OnUnfit {
    MOVE,
    REJECT
  }

  /** A queue whose messages are published. */
  record In(
      String queue,
      int prefetch,
      @Nullable Declaration declaration,
      Mapping mapping,
      OnUnfit onFailure) {}

  Rule withStarts(Map<String, String> positions) {
    List<Out> decided = out.stream().map(it -> it.with(durability(it, positions))).toList();
    return new Rule(name, realm, connection, decided, in, document, Map.copyOf(positions));
  }

  @Override
  public RealmMark.Scope echoScope() {
    return new RealmMark.Scope("amqp", "rabbitmq " + realm);
  }
}
