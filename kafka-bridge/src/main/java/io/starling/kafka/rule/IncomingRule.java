package io.starling.kafka.rule;

import io.starling.documents.expression.Expression;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A rule that publishes Kafka records as events.
 *
 * @param document the id of the rule's document
 * @param client the connection name
 * @param topics the Kafka topics
 * @param group the consumer group, which all nodes share
 * @param start where a group without offsets starts
 * @param realm the events' realm
 * @param topic the events' topic
 * @param content the events' payload
 * @param options the events' publish options
 * @param patience how long reading waits for a slow subscriber
 * @param deadLetters the topic for records that cannot be published; null drops them
 */
public record IncomingRule(
    String document,
    String client,
    List<String> topics,
    String group,
    Start start,
    Uri realm,
    Expression topic,
    Content content,
    EventOptions options,
    Duration patience,
    @Nullable String deadLetters) {

  /** Where a new group begins. */
  public enum Start {
    EARLIEST,
    LATEST
  }
}
