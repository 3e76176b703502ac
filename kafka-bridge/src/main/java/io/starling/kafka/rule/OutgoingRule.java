package io.starling.kafka.rule;

import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A rule that writes events to Kafka.
 *
 * @param document the id of the rule's document
 * @param client the connection name
 * @param realm the events' realm
 * @param match the match policy of the pattern
 * @param pattern the topic URI pattern
 * @param made the template of an event's record
 * @param isConfirmed whether publishers wait for Kafka's acknowledgement, not just for the spool
 * @param patience how long they wait before the event is reported as deferred
 * @param whenFull the policy for a full spool; null uses the connection's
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

  /** The policy for a full spool. */
  public enum WhenFull {
    REFUSE,
    DROP_OLDEST
  }
}
