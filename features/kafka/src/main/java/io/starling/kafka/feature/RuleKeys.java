package io.starling.kafka.feature;

import static io.starling.settings.Severity.UNUSABLE;

import io.starling.documents.expression.Expression;
import io.starling.settings.DocumentKeys;
import io.starling.settings.DocumentKeys.Unknown;
import io.starling.settings.Key;
import io.starling.settings.Severity;
import io.starling.settings.binding.Location;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.MatchPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The keys of a Kafka rule document, in Bondy's format. */
@DocumentKeys(
    sentAsText = "(subscriptions|calls)/action/(key|headers/[^/]+)",
    unknown = Unknown.WARNING,
    ignored = {"kind", "version", "meta", "description"})
public record RuleKeys(
    @Key(doc = "Unique in the cluster.") String id,
    @Key(fallback = "[]", as = Subscription.class, misspelt = UNUSABLE, doc = "Events to write.")
        List<Location> subscriptions,
    @Key(fallback = "[]", as = Consumer.class, misspelt = UNUSABLE, doc = "Records to publish.")
        List<Location> consumers,
    @Key(fallback = "[]", as = Call.class, misspelt = UNUSABLE, doc = "Calls to forward.")
        List<Location> calls,
    @Key(fallback = "[]", as = Producer.class, misspelt = UNUSABLE, doc = "Who may write.")
        List<Location> producers) {

  @DocumentKeys(unknown = Unknown.WARNING, ignored = "meta")
  public record Subscription(
      @Key(unset = "none", choices = "bondy_kafka_bridge") @Nullable String bridge,
      @Key(doc = "The events to write.") Events match,
      @Key(doc = "The record.") Produce action) {}

  public record Events(
      @Key(inline = true) Match scope, @Key(doc = "The topic or pattern.") String topic) {}

  public record Match(
      @Key(doc = "The realm.") String realm,
      @Key(doc = "Options.") MatchOptions options,
      Location at) {}

  public record MatchOptions(
      @Key(fallback = "exact", doc = "How the URI is matched.") MatchPolicy match) {}

  public record Produce(
      @Key(unset = "none", pattern = "produce.*", expected = "produce_sync") @Nullable String type,
      @Key(inline = true) Template record,
      @Key(doc = "Options.") ProduceOptions options) {}

  public record Template(
      @Key(doc = "The Kafka topic.") Expression topic,
      @Key(unset = "none", doc = "The record key. Records with the same key stay in order.")
          @Nullable Expression key,
      @Key(unset = "`{\"args\": [...], \"kwargs\": {...}}`", doc = "The record value.")
          @Nullable Expression value,
      @Key(fallback = "{}", doc = "The record headers, by name.")
          Map<String, Expression> headers) {}

  public record Target(
      @Key(unset = "chosen from the key", doc = "The partition.") @Nullable Expression partition,
      @Key(fallback = "json", doc = "The value's format.") SerializerFormat encoding,
      @Key(fallback = "default", doc = "The Kafka connection.") String clientId,
      Location at) {}

  @DocumentKeys(
      unknown = Unknown.WARNING,
      ignored = {
        "partitioner",
        "required_acks",
        "compression",
        "max_batch_size",
        "max_retries",
        "retry_backoff_ms",
        "max_linger_ms",
        "max_linger_count",
        "partition_buffer_limit",
        "partition_onwire_limit"
      })
  public record ProduceOptions(
      @Key(inline = true) Target target,
      @Key(
              fallback = "false",
              needsValue = true,
              doc =
                  "Makes the publisher [wait for Kafka itself](#acknowledgements), not for the"
                      + " spool.")
          boolean acknowledge,
      @Key(fallback = "10s", min = "1ms", max = "1d", millis = true, doc = "How long it waits.")
          Duration ackTimeout,
      @Key(
              unset = "the connection's setting",
              choices = {"refuse", "drop_oldest"},
              doc = "What to do when [the spool is full](#kafka-outages).")
          @Nullable String spoolFull,
      @Key(fallback = "false", doc = "Also writes events that are addressed to other receivers.")
          boolean ignoreReceiverLists) {}

  @DocumentKeys(unknown = Unknown.WARNING, ignored = "meta")
  public record Consumer(
      @Key(min = "1", doc = "The Kafka topics to read.") List<String> topics,
      @Key(doc = "The event.") Publish action,
      @Key(inline = true) Decoding decoding,
      @Key(
              fallback = "latest",
              choices = {"latest", "earliest"},
              doc =
                  "Where a new consumer group starts. Topics and partitions created later are read"
                      + " from their first record.")
          String start,
      @Key(unset = "`starling-ID`", doc = "The consumer group.") @Nullable String group,
      @Key(unset = "none", needsValue = true, doc = "The Kafka topic for unconvertible records.")
          @Nullable String deadLetterTopic,
      @Key(fallback = "default", doc = "The Kafka connection.") String clientId) {}

  public record Decoding(
      @Key(
              fallback = "json",
              choices = {"json", "msgpack", "cbor", "text", "binary"},
              doc = "The value's format.")
          String encoding) {}

  public record Arguments(
      @Key(unset = "the record's value", doc = "The arguments. With `kwargs`, the default is none.")
          @Nullable Expression args,
      @Key(unset = "none", doc = "The keyword arguments.") @Nullable Expression kwargs) {}

  public record Publish(
      @Key(unset = "none", choices = "wamp_publish") @Nullable String type,
      @Key(doc = "The events' realm.") String realm,
      @Key(doc = "The events' topic.") Expression topic,
      @Key(inline = true) Arguments arguments,
      @Key(doc = "Options.") PublishOptions options) {}

  public record PublishOptions(
      @Key(unset = "`false`", as = Boolean.class, doc = "Retains the events.")
          @Nullable Expression retain,
      @Key(unset = "all", needsValue = true, doc = "The users who receive them.")
          @Nullable Expression eligibleAuthid,
      @Key(unset = "all", needsValue = true, doc = "The roles that receive them.")
          @Nullable Expression eligibleAuthrole,
      @Key(unset = "none", needsValue = true, doc = "Users who do not.")
          @Nullable Expression excludeAuthid,
      @Key(unset = "none", needsValue = true, doc = "Roles that do not.")
          @Nullable Expression excludeAuthrole,
      @Key(
              fallback = "1m",
              min = "1ms",
              max = "1d",
              millis = true,
              doc = "How long to wait for [a slow subscriber](#slow-subscribers).")
          Duration subscriberTimeout) {}

  @DocumentKeys(unknown = Unknown.WARNING, ignored = "meta")
  public record Call(
      @Key(doc = "The calls to forward.") Calls match,
      @Key(doc = "The record.") Request action,
      @Key(as = Reply.class, misspelt = Severity.WARNING, doc = "The reply.") Location reply) {}

  public record Calls(
      @Key(inline = true) Match scope, @Key(doc = "The procedure or pattern.") String procedure) {}

  public record Request(
      @Key(inline = true) Template record, @Key(doc = "Options.") RequestOptions options) {}

  public record RequestOptions(
      @Key(inline = true) Target target,
      @Key(
              fallback = "30s",
              min = "1ms",
              max = "1d",
              millis = true,
              doc = "Time until the call fails with `wamp.error.timeout`.")
          Duration timeout,
      @Key(
              fallback = "10000",
              min = "1",
              max = "1000000",
              doc = "Maximum open calls on one node. Others fail with `wamp.error.unavailable`.")
          long openMax) {}

  public record Reply(
      @Key(doc = "The Kafka topic for replies.") String topic,
      @Key(unset = "the header `kafka_correlationId`", doc = "The request's id.")
          @Nullable Expression id,
      @Key(
              unset = "none",
              doc =
                  "An error URI, such as `{{record.headers.error}}`. If it has no value, the reply"
                      + " is a result.")
          @Nullable Expression error,
      @Key(inline = true) Arguments arguments,
      @Key(inline = true) Decoding decoding) {}

  public record Producer(
      @Key(doc = "The realm whose sessions may write.") String realm,
      @Key(fallback = "[]", needsValue = true, doc = "The Kafka topics.") List<String> topics,
      @Key(unset = "those that the realm uses", doc = "The Kafka connection.")
          @Nullable String clientId) {}
}
