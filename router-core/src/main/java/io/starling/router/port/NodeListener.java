package io.starling.router.port;

import java.util.UUID;
import java.util.function.Consumer;

/**
 * Is told by the cluster what becomes of another node.
 *
 * <pre>
 *   linked --> draining --> lost, left
 *     |
 *     +------> lost --> linked again, or dead
 * </pre>
 *
 * <p>Threads: called on any thread; never blocks. What is to be called then is called once, on the
 * thread of a loop.
 */
public interface NodeListener {

  /**
   * Takes over the retained events that a linked node has and this one has missed, and sees to it
   * that the sessions of this node have a guardian; to be called again now and then, since a
   * message to the node may be lost.
   *
   * @param then is told whether the node has answered
   */
  void linked(RemoteNode node, Consumer<Boolean> then);

  /**
   * Waits for the callees of a node that takes no new calls any more.
   *
   * @param then is called when they have answered all calls of this node
   */
  void draining(RemoteNode node, Runnable then);

  /**
   * Waits until a node has received everything that the loops have sent to it so far.
   *
   * @param then is called when the node has confirmed that or is lost, and otherwise after a minute
   */
  void flush(RemoteNode node, Runnable then);

  /**
   * Takes out all that a node had which cannot be reached any more: open calls to it get an error,
   * and callees that work for its callers are interrupted. Its last events can still arrive.
   */
  void lost(RemoteNode node);

  /**
   * Publishes the testaments of the sessions of a dead process and tells that they have left, if
   * this node was told of them.
   *
   * @param process as {@link RemoteNode#process()} tells it
   */
  void dead(UUID process);

  /** Informs the subscribers that a node has stopped, and may not have sent its last events. */
  void missedEvents();

  /** Forgets the sessions of a process that stops, and has ended them itself. */
  void left(UUID process);
}
