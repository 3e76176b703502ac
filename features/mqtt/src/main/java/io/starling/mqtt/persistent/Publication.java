package io.starling.mqtt.persistent;

import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.persistent.state.Provenance;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.wamp.message.Receivers;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A message that may match stored subscriptions.
 *
 * @param incarnation of the realm in which it was published, which may have been deleted since
 * @param id of the publication in the router, or 0
 * @param publisher the publisher's session id in the router, or 0
 * @param followsEvents see {@link Provenance}
 * @param sender not null for a QoS 2 message from a persistent session
 */
public record Publication(
    String realm,
    int incarnation,
    long id,
    MqttMessage message,
    Receivers receivers,
    long publisher,
    boolean followsEvents,
    @Nullable Sender sender) {

  /** Returns the metadata that is stored with the message. */
  public Provenance provenance() {
    return Provenance.of(id, receivers).followingEvents(followsEvents);
  }

  /** Any member can get a group's message, so a message with receiver lists is for no group. */
  boolean isForGroups() {
    return receivers.equals(Receivers.ALL);
  }

  /** Returns whether the receiver lists include a session. */
  boolean isFor(SessionRecord session) {
    String user = Objects.requireNonNullElse(session.owner().user(), "");
    return receivers.include(session.routerSession(), user, session.owner().role());
  }

  /** Returns the message's size for quotas, in bytes. */
  public int size() {
    return message.memory() + provenance().memory();
  }

  /**
   * The connection and packet with which a QoS 2 message arrived.
   *
   * @param isDuplicate the DUP flag
   */
  public record Sender(Attachment attachment, int packetId, boolean isDuplicate) {}

  /** The outcome of a publication. */
  public enum Result {
    /** It is committed to all queues that have room, or matches none. */
    STORED,
    /** A queue is full, and it is in none. */
    FULL,
    /** The node has not met its cluster, and has no room to keep it until then. */
    NOT_JOINED,
    /** It is in no queue. */
    UNAVAILABLE,
    /** It is queued, but was not committed in time. It may or may not be delivered. */
    UNCONFIRMED
  }
}
