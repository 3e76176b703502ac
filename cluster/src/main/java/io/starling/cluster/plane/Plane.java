package io.starling.cluster.plane;

import java.util.UUID;

/**
 * A protocol between nodes as a state machine. It takes an event and the time, and appends its
 * outputs to {@link Effects}. It has no clock, thread or socket, and uses only the random generator
 * that it was given.
 *
 * <p>Times are monotonic nanoseconds of an arbitrary origin. Messages of one link arrive in order,
 * and those in flight when it ends are lost. A plane must itself recover from the loss of any
 * message.
 *
 * <p>Threads: one at a time.
 *
 * @param <M> the type of messages between nodes; immutable
 */
public interface Plane<M> {

  /** Called when a link is up. */
  void linked(UUID node, long now, Effects<M> out);

  /** Called when a link has ended. */
  void unlinked(UUID node, long now, Effects<M> out);

  /** Called when a linked node has sent a message. */
  void received(UUID from, M message, long now, Effects<M> out);

  /** Called at or after a requested wake-up time, and once at the start. */
  void woken(long now, Effects<M> out);
}
