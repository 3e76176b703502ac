package io.starling.mqtt.persistent;

import io.starling.mqtt.persistent.replica.PeerMessage;
import io.starling.mqtt.persistent.state.DelayedWill;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.mqtt.persistent.state.SessionRecord;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One connection's hold on its client id. Any thread can create it, and then only passes it on. */
public final class Attachment {

  /** The states, in order. */
  enum State {
    CLAIMING,
    OPEN,
    /** The connection is gone, but can still publish its will. */
    CLOSED,
    RELEASED
  }

  /**
   * What the client asked for in CONNECT.
   *
   * @param expirySeconds 0 if the session ends with the connection
   * @param window the maximum number of unacknowledged messages to the client
   * @param will null if there is none, or if it has no delay
   */
  public record Request(
      Owner owner,
      boolean isCleanStart,
      long expirySeconds,
      int window,
      @Nullable DelayedWill will) {}

  final long id;
  final long routerSession;
  final Client client;
  long stamp;
  long claimedMillis;

  State state = State.CLAIMING;

  /** The latest record that this connection wrote. Null for a clean session without groups. */
  @Nullable SessionRecord record;

  /** Null for a clean session. */
  @Nullable Exchange exchange;

  /** Creates the attachment of a connection for the session with an {@link Owner#id}. */
  public Attachment(long id, long routerSession, Client client) {
    this.id = id;
    this.routerSession = routerSession;
    this.client = client;
  }

  PeerMessage.Claim claim() {
    return new PeerMessage.Claim(id, stamp, routerSession, state == State.CLAIMING);
  }

  /** Returns the receiver of stored messages, once the connection has written a record. */
  DeliveryMemory.Receiver receiver() {
    return DeliveryMemory.Receiver.of(Objects.requireNonNull(record), id);
  }

  boolean isClosed() {
    return state == State.CLOSED || state == State.RELEASED;
  }
}
