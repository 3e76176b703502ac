package io.starling.router.port;

import java.time.Duration;
import java.util.List;

/**
 * Carries a feature's messages to its counterparts on other nodes. Messages on one link arrive in
 * order. They are lost when the link ends, and when the other node does not listen on the channel,
 * for example because it is still starting or has an older version.
 *
 * <p>The channel has no flow control, so the feature must bound what it has in flight.
 *
 * <p>Threads: safe for all; never blocks.
 */
public interface NodeChannel {

  /** Receives a channel's input on one event loop, which it must not block. */
  interface Listener {

    /** Called for each link that is up, and repeated occasionally. */
    void linked(RemoteNode node);

    /** Handles a message. It can arrive before {@link #linked}, but never after {@link #lost}. */
    void received(RemoteNode node, List<?> values);

    /** Called when a link has ended. */
    void lost(RemoteNode node);
  }

  /** Sets the channel's only listener. */
  void listen(Listener listener);

  /** Sends application values, which the caller must not change afterward. */
  void send(RemoteNode node, List<?> values);

  /**
   * Runs an action on an event loop when a node's replies to the messages so far are overdue. The
   * time that messages wait on the link does not count, while the node sends heartbeats. This costs
   * four messages, so call it only when a reply is already late.
   */
  void whenOverdue(RemoteNode node, Duration replyTime, Runnable then);
}
