package io.starling.router.port;

import java.util.UUID;
import java.util.function.Consumer;

/**
 * Receives the cluster's reports about the state of another node.
 *
 * <pre>
 *   linked --> draining --> lost, left
 *     |
 *     +------> lost --> linked again, or dead
 * </pre>
 *
 * <p>Threads: called on any thread; never blocks. Each callback runs once, on a loop's thread.
 */
public interface NodeListener {

  /**
   * Fetches the retained events that this node has missed from a linked node, and ensures that this
   * node's sessions have a guardian. Call it again periodically, because a message to the node can
   * be lost.
   *
   * @param then takes whether the node has answered
   */
  void linked(RemoteNode node, Consumer<Boolean> then);

  /**
   * Waits for the callees of a node that no longer takes new calls.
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
   * Removes the routes of an unreachable node. Open calls to it fail, and callees that work for its
   * callers are interrupted. Its last events can still arrive.
   */
  void lost(RemoteNode node);

  /**
   * Publishes the testaments and leave events of a dead process's sessions, if this node is their
   * guardian.
   *
   * @param process see {@link RemoteNode#process()}
   */
  void dead(UUID process);

  /** Informs the subscribers that a node has stopped, and may not have sent its last events. */
  void missedEvents();

  /** Discards the sessions of a stopping process, which has ended them itself. */
  void left(UUID process);
}
