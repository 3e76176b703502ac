package io.starling.client;

import java.time.Duration;

/**
 * Receives a client's session lifecycle events, on the client's executor, one at a time and in
 * order.
 */
public interface SessionListener {

  /**
   * Called when a session is established. After a reconnect, the router has already answered the
   * requests that restore all subscriptions and registrations. If a stopping node hands a
   * recovering client over to another node, no {@link #lost} comes before it.
   */
  default void joined(SessionInfo session) {}

  /**
   * Called when the connection is lost and the client tries to resume the session. The next call is
   * {@link #resumed}, {@link #lost} or {@link #closed}.
   *
   * @param cause a {@link ConnectionException}
   */
  default void detached(RuntimeException cause) {}

  /** Called when the session has resumed on a new connection, without losing messages. */
  default void resumed(SessionInfo session) {}

  /**
   * Called when the session ended, or an attempt to get a new one failed; another attempt follows.
   *
   * @param cause an {@link AbortException} or a {@link ConnectionException}
   * @param delay the time until the next attempt
   */
  default void lost(RuntimeException cause, Duration delay) {}

  /** Called when the router revokes a subscription, or refuses it after a reconnect. */
  default void subscriptionEnded(Subscription subscription, String reason) {}

  /** Called when the router revokes a registration, or refuses it after a reconnect. */
  default void registrationEnded(Registration registration, String reason) {}

  /**
   * Called when an event is dropped because its subscription's queue is full.
   *
   * @param dropped the subscription's total of dropped events
   */
  default void eventDropped(Subscription subscription, long dropped) {}

  /**
   * Called when the client is permanently closed.
   *
   * @param cause the reason; after {@link WampClient#close()}, it says that the client left
   */
  default void closed(RuntimeException cause) {}
}
