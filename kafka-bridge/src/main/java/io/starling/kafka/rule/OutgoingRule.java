package io.starling.kafka.rule;

import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Events that go to Kafka.
 *
 * @param document the id of the document that has the rule
 * @param client the name of the connection
 * @param realm whose events
 * @param match how topics are compared with the pattern
 * @param pattern of topics
 * @param made the record that is made of an event
 * @param isConfirmed whether publishers wait for Kafka itself, and the spool is not enough
 * @param patience after which they are told that it takes longer
 * @param whenFull what happens when the spool is full; null for what the connection says
 * @param ignoresReceiverLists whether it also writes the events that are addressed to others
 */
public record OutgoingRule(
    String document,
    String client,
    Uri realm,
    MatchPolicy match,
    Uri pattern,
    RecordTemplate made,
    boolean isConfirmed,
    Duration patience,
    @Nullable WhenFull whenFull,
    boolean ignoresReceiverLists) {

  private static final String ROLE = "kafka";

  /** Returns whether the rule may write an event. It has the authid {@code kafka.DOCUMENT}. */
  public boolean isAmong(Receivers receivers) {
    return ignoresReceiverLists || receivers.include(0, ROLE + "." + document, ROLE);
  }

  /** What happens to events when a full spool has no room for them. */
  public enum WhenFull {
    REFUSE,
    DROP_OLDEST
  }
}
