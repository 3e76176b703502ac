package io.starling.kafka.rule;

import io.starling.documents.expression.Expression;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A rule that forwards calls over Kafka.
 *
 * @param document the id of the rule's document
 * @param client the connection name
 * @param realm the callers' realm
 * @param match the match policy of the pattern
 * @param pattern the procedure URI pattern
 * @param request the template of the request record
 * @param timeout the call timeout
 * @param openMax the maximum number of open calls per node
 * @param reply how replies are read
 */
public record CallRule(
    String document,
    String client,
    Uri realm,
    MatchPolicy match,
    Uri pattern,
    RecordTemplate request,
    Duration timeout,
    long openMax,
    Reply reply) {

  /**
   * The format of a reply record.
   *
   * @param topic the reply topic
   * @param id extracts the correlation id
   * @param error extracts the error URI; if null or without a value, the reply is a result
   * @param content the payload of the result or error
   */
  public record Reply(String topic, Expression id, @Nullable Expression error, Content content) {

    /** The correlation id header of requests, and by default of replies. */
    public static final String ID = "kafka_correlationId";

    /** The header that names the reply topic. Spring's listeners honor both headers. */
    public static final String TOPIC = "kafka_replyTopic";
  }
}
