package io.starling.mqtt.persistent;

import io.starling.mqtt.packet.Delivery;
import io.starling.mqtt.persistent.replica.PeerMessage;
import io.starling.mqtt.persistent.state.Content;
import io.starling.mqtt.persistent.state.Receipt;
import io.starling.mqtt.persistent.state.StoredMessage;
import io.starling.mqtt.persistent.state.Subscription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A connection, as the session store sees it. The methods must not block or call the store. */
public interface Client {

  /** Why the store closes a connection. */
  enum Eviction {
    /** A new connection waits until this one's will is published. */
    TAKEN_OVER,
    /** Another connection may already be active, so this one's will is discarded. */
    SUPERSEDED,
    DELETED,
    QUOTA_EXCEEDED,
    UNAVAILABLE
  }

  /**
   * What a connection starts with.
   *
   * @param isPersistent whether its QoS 1 and 2 messages pass through the store
   * @param isPresent whether it continues an earlier session
   * @param unreleased the client's QoS 2 messages that wait for PUBREL
   */
  record Welcome(
      boolean isPersistent,
      boolean isPresent,
      List<Subscription> subscriptions,
      List<Receipt> unreleased) {

    static final Welcome CLEAN = new Welcome(false, false, List.of(), List.of());
  }

  /**
   * A packet for the client.
   *
   * @param delivery null for PUBREL
   * @param content the stored form of {@code delivery}
   * @param entry its entry in the queue, of which a connection reads only the final fields
   * @param isBacklog whether the message was published before this connection
   * @param ageMillis how long the message has been queued
   */
  record Outgoing(
      int packetId,
      @Nullable Delivery delivery,
      @Nullable Content content,
      @Nullable StoredMessage entry,
      boolean isDuplicate,
      boolean isBacklog,
      long ageMillis) {}

  /** The connection is the only one with its client id. {@link Exchanges#start} follows. */
  void admitted(Welcome welcome);

  /** Precedes {@link #admitted} if the will of an earlier connection has not reached all nodes. */
  default void pausePublishing() {}

  /** The wills of all earlier connections have reached all nodes. */
  default void resumePublishing() {}

  /** The connection must close. {@link Connections#release} follows. */
  void evicted(Eviction reason);

  /**
   * Sends packets from the session's queue.
   *
   * @param written must run in a later turn of the store, once the packets have left memory; null
   *     if they contain no message
   */
  void send(List<Outgoing> packets, @Nullable Runnable written);

  /**
   * Sends a group's message. {@link Groups#settle} follows, unless the connection ends.
   *
   * @param written as for {@link #send}
   */
  void offer(String steward, PeerMessage.Offer offer, Runnable written);

  /** Called every second while the connection holds memory that other connections wait for. */
  default void obstructs() {}
}
