package io.starling.rabbitmq;

import io.starling.documents.expression.Expression;
import io.starling.kit.rule.OutgoingEntry.OnFailure;
import io.starling.settings.DocumentKeys;
import io.starling.settings.DocumentKeys.Unknown;
import io.starling.settings.Key;
import io.starling.settings.binding.Location;
import io.starling.wamp.uri.MatchPolicy;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The keys of a rule. */
@DocumentKeys(sentAsText = "out/routing_key", unknown = Unknown.WARNING, refused = RuleKeys.ENABLED)
record RuleKeys(
    @Key(
            pattern = "[\\w.-]{0,64}",
            expected = "up to 64 letters, digits, dots, dashes and underscores",
            doc = "Unique in the cluster.")
        String name,
    @Key(
            doc =
                "The realm of the events. The rule is [deleted with"
                    + " it](documents.md#deleted-realms).")
        String realm,
    @Key(fallback = "default", doc = "An entry of `rabbitmq.connections`.") String connection,
    @Key(fallback = "[]", as = Out.class, doc = "Events to send.") List<Location> out,
    @Key(fallback = "[]", as = In.class, doc = "Queues to consume. With `out`, up to 32 entries.")
        List<Location> in) {

  static final String ENABLED = "enabled: has no effect; pause the rule instead";

  @DocumentKeys(unknown = Unknown.WARNING, refused = ENABLED)
  record Out(
      @Key(doc = "The events to send.") String topic,
      @Key(fallback = "exact", doc = "How `topic` is matched.") MatchPolicy match,
      @Key(doc = "The exchange. With `\"\"`, the routing key is the name of a queue.")
          String exchange,
      @Key(unset = "`{{event.topic}}`", doc = "At most 255 bytes.") @Nullable Expression routingKey,
      @Key(
              unset = "the only argument, else `{\"args\": [...], \"kwargs\": {...}}`",
              doc = "The body.")
          @Nullable Expression body,
      @Key(fallback = "json", doc = "`text` sends a string, and `binary` bytes or a string.")
          Rule.Encoding encoding,
      @Key(fallback = "{}", doc = "The message headers, by name.") Map<String, Expression> headers,
      @Key(fallback = "{}", doc = "The AMQP properties, by name.")
          Map<String, Expression> properties,
      @Key(
              unset = "`true` if a durable history covers the topic",
              needsValue = true,
              doc = "Reads a [durable history](durable-events.md), and sends persistent messages.")
          @Nullable Boolean durable,
      @Key(
              unset = "none",
              needsValue = true,
              doc = "A topic with a durable history, for [events that fail](#events-that-fail).")
          @Nullable String deadLetter,
      @Key(unset = "`retry` if durable, else `drop`", doc = "For an event that fails.")
          @Nullable OnFailure onFailure,
      @Key(fallback = "retry", doc = "For a message that [a full queue](#full-queues) refuses.")
          Rule.OnNack onNack,
      @Key(unset = "none", needsValue = true, doc = "Declares a durable exchange.")
          @Nullable Exchange declare,
      Location at) {}

  record Exchange(@Key(fallback = "topic", doc = "The exchange's type.") String type) {}

  @DocumentKeys(unknown = Unknown.WARNING, refused = ENABLED)
  record In(
      @Key(min = "1", doc = "The queue or [stream](#streams) to consume.") String queue,
      @Key(doc = "Where to publish the events.") Expression topic,
      @Key(fallback = "json", doc = "The body's format.") Rule.Encoding encoding,
      @Key(unset = "the body", doc = "The event's arguments. An empty JSON body is no argument.")
          @Nullable Expression args,
      @Key(unset = "none", doc = "The event's keyword arguments.") @Nullable Expression kwargs,
      @Key(unset = "`message_id`", doc = "The event's `x_id`. `null` turns deduplication off.")
          @Nullable Expression id,
      @Key(fallback = "500", min = "1", max = "2000", doc = "Maximum unacknowledged messages.")
          int prefetch,
      @Key(fallback = "move", doc = "For a message that [cannot be published](#rejected-messages).")
          Rule.OnUnfit onFailure,
      @Key(unset = "none", needsValue = true, doc = "Declares the queue.") @Nullable Queue declare,
      Location at) {}

  record Queue(
      @Key(
              fallback = "quorum",
              choices = {"quorum", "classic"},
              doc = "The queue's type.")
          String type,
      @Key(fallback = "[]", doc = "The queue's bindings.") List<Binding> bindings) {}

  @DocumentKeys(unknown = Unknown.WARNING, refused = ENABLED)
  record Binding(
      @Key(doc = "The exchange.") String exchange,
      @Key(fallback = "#", doc = "The binding key.") String routingKey,
      Location at) {}
}
