package io.starling.mqtt.persistent.replica;

import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.persistent.state.Content;
import io.starling.mqtt.persistent.state.VersionVector;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages between the session stores of two nodes. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public sealed interface PeerMessage
    permits ClaimMessage,
        PlacementMessage,
        PeerMessage.Request,
        PeerMessage.Changes,
        PeerMessage.Status,
        PeerMessage.Probe,
        PeerMessage.Offer,
        PeerMessage.Settle,
        PeerMessage.Fetch,
        PeerMessage.Fetched {

  /**
   * Asks for a snapshot of everything after a position, and then for the sender's new changes.
   *
   * @param isIntact false if the sender has started with a damaged or empty disk, and has not
   *     copied an intact node since
   * @param zone the sender's zone; empty if it has none
   */
  record Request(VersionVector position, boolean isIntact, String zone) implements PeerMessage {}

  /** Carries an encoded batch. */
  record Changes(Stage stage, byte[] batch) implements PeerMessage {}

  /** What the receiver of a batch has afterwards. */
  enum Stage {
    PARTIAL,
    ALL_SESSIONS,
    WHOLE_SNAPSHOT,
    LIVE
  }

  /**
   * Acknowledges messages, batches and probes.
   *
   * @param stored what is on the sender's disk. It can omit the origins that are unchanged since
   *     the previous status of the round
   * @param receivedBytes the size of all batches that the sender has received in this round
   * @param probe the latest probe whose claims the sender has enforced
   * @param received the number of messages that the sender has received in this round
   * @param isPing whether the receiver must answer with its own status
   */
  record Status(VersionVector stored, long receivedBytes, long probe, long received, boolean isPing)
      implements PeerMessage {}

  /** Announces connections, and asks for a status once older connections are closed. */
  record Probe(long number, List<Claim> claims) implements PeerMessage {}

  /**
   * A connection's claim to a client id. The higher stamp wins.
   *
   * @param routerSession 0 if the claim stands for a will, and has no connection
   * @param isWaiting whether the connection is accepted only after the probe is answered
   */
  record Claim(long id, long stamp, long routerSession, boolean isWaiting) {

    /** Returns false if the claim stands for a will. */
    public boolean hasConnection() {
      return routerSession != 0;
    }
  }

  /** Gives a group's message to the member with a session id and a connection's stamp. */
  record Offer(long group, long lease, long member, long stamp, long ageMillis, MqttMessage message)
      implements PeerMessage {}

  /** Ends a lease. If the message is not done, another member gets it. */
  record Settle(long group, long lease, Verdict verdict) implements PeerMessage {}

  /** Asks for the content of a message, which is probably in the mailbox {@code queue}. */
  record Fetch(long queue, long origin, long sequence) implements PeerMessage {}

  /** Answers {@link Fetch}. The content is null if the sender lacks it. */
  record Fetched(long origin, long sequence, @Nullable Content content) implements PeerMessage {}

  /** A member's result for a group's message. */
  enum Verdict {
    RETURNED,
    DONE,
    TOO_LARGE,
    FORBIDDEN
  }
}
