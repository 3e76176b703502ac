package io.starling.cluster.plane;

import java.util.UUID;

/**
 * The outputs of a {@link Plane}. Its caller performs them after the plane has returned.
 *
 * @param <M> the type of messages between nodes
 */
public interface Effects<M> {

  /** Sends a message to a linked node. It is lost if the link has ended. */
  void send(UUID node, M message);

  /** Wakes the plane at a time, unless an earlier wake-up is pending. */
  void wake(long at);
}
