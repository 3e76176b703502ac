package io.starling.router.port;

import io.starling.wamp.message.Event;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * The core's end of one client connection. A transport implements it.
 *
 * <p>Threads: called only on the connection's home loop, and must never call back into the router
 * during such a call.
 */
public interface Link {

  /**
   * Encodes a message and appends it to the outbound queue. Nothing is written to the network
   * before the current batch ends; the link flushes itself. The message's payload is only borrowed.
   *
   * @param frames a cache of this message's encoded frames, which the link reads and adds to; null
   *     if the message has only this receiver
   */
  SendResult send(Message message, @Nullable SharedFrames frames);

  /** Returns the serializer format, or null if sessions on this link cannot be resumed. */
  default @Nullable SerializerFormat format() {
    return null;
  }

  /** Returns the largest message that the client accepts, in bytes. */
  default int messageSizeMax() {
    return Integer.MAX_VALUE;
  }

  /** Returns the largest message that the router accepts on this link, in bytes. */
  default int receiveSizeMax() {
    return Integer.MAX_VALUE;
  }

  /**
   * Returns whether a WAMP client library is at the other end. It is false for adapters that
   * translate the session into another protocol, and for clients inside the node.
   */
  default boolean isWampTransport() {
    return false;
  }

  /**
   * Returns whether the client is a part of the node, such as the gateway. Its session is not
   * closed for a flood: that would fail the accepted requests, and stop none of the others.
   */
  default boolean isInsideNode() {
    return false;
  }

  /**
   * Returns what an adapter keeps until its client has logged in, such as an MQTT will, or null.
   */
  default @Nullable Object keptForLogin() {
    return null;
  }

  /** Returns the MQTT client id, or null for other protocols. */
  default @Nullable String clientId() {
    return null;
  }

  /**
   * Returns whether the client was promised an event, and must be disconnected rather than miss it.
   * Asked only while the client's queue is above the soft limit.
   */
  default boolean mustDeliver(Event event) {
    return false;
  }

  /**
   * Returns whether the client asked for an event at most once, so that no publisher waits for it.
   * Asked only while the client's queue is above the soft limit.
   */
  default boolean mayMiss(Event event) {
    return false;
  }

  /**
   * Returns whether the client can subscribe to a pattern that its grants allow only in part. It
   * then gets the events of the allowed topics.
   */
  default boolean allowsFilteredSubscriptions() {
    return false;
  }

  /** Returns whether live and durable events carry their {@link EventReceivers}. */
  default boolean wantsReceiverLists() {
    return false;
  }

  /** Reports a durable event that the session does not get, because of its receiver lists. */
  default void skippedEvent(Uri topic) {}

  /** Reports that the session's permissions may have changed. */
  default void rightsChanged() {}

  /**
   * Reports that a subscription missed events while another node was unreachable.
   *
   * @return false if they are not lost, because the client gets them from a stored queue
   */
  default boolean missedEvents(long subscription) {
    return true;
  }

  /**
   * Returns whether a new subscription gets all retained events, however many there are, each with
   * its remaining lifetime in {@link Told#RETAINED_TTL}.
   */
  default boolean replaysAll() {
    return false;
  }

  /** Returns whether a client is connected. Otherwise, messages that can wait are not sent. */
  default boolean isAttached() {
    return true;
  }

  /** Returns what admits the pages of durable histories; null if only the queue limits them. */
  default @Nullable PageGate pageGate() {
    return null;
  }

  /** Returns the number of queued bytes that are not yet written to the network. */
  long queuedBytes();

  /** Returns whether more than this many bytes are queued; cheaper than counting them. */
  default boolean isAbove(long queued) {
    return queuedBytes() > queued;
  }

  /** Stops reading from the client; what was read already is still delivered to the router. */
  void pauseReading();

  void resumeReading();

  /** Closes the connection once the queue is written, or cannot be written. Idempotent. */
  void close(CloseCause cause);
}
