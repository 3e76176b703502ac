package io.starling.router.port;

import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;

/**
 * Carries a feature's messages to its counterparts on other nodes. The messages of one realm arrive
 * in order, and wait in that realm's queue. They have no order with its events, unless a feature
 * uses {@link io.starling.router.Router#afterArrival}. They are lost when the link ends, and when
 * the other node does not listen on the channel, for example because it is still starting or has an
 * older version.
 *
 * <p>The channel has no flow control, so the feature must bound what it has in flight.
 *
 * <p>Threads: safe for all; never blocks.
 */
public interface NodeChannel {

  /** Names the queue of the messages that concern no realm, or several. */
  Uri NO_REALM = Uri.of("");

  /** Receives a channel's input on one event loop, which it must not block. */
  interface Listener {

    /** Called for each link that is up, and repeated occasionally. */
    default void linked(RemoteNode node) {}

    /** Handles a message. It can arrive before {@link #linked}, but never after {@link #lost}. */
    void received(RemoteNode node, List<?> values);

    /** Called when a link has ended. */
    default void lost(RemoteNode node) {}
  }

  /** Sets the channel's only listener. */
  void listen(Listener listener);

  /** Sends application values, which the caller must not change afterward. */
  void send(RemoteNode node, Uri realm, List<?> values);

  /**
   * Runs an action on an event loop when a node's replies to a realm's messages so far are overdue.
   * The time that messages wait on the link does not count, while the node sends heartbeats. This
   * costs four messages, so call it only when a reply is already late.
   */
  void whenOverdue(RemoteNode node, Uri realm, Duration replyTime, Runnable then);
}
