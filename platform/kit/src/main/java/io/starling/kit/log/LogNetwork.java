package io.starling.kit.log;

import io.starling.router.port.RemoteNode;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Carries the messages of one log to the same log on other nodes. Messages may be lost, delayed and
 * reordered.
 *
 * <p>Threads: safe for all; never waits.
 */
public interface LogNetwork {

  /** The answer of a node that has not stored a message, or that cannot be reached. */
  long REFUSED = -1;

  /** Returns whether this node belongs to a cluster. Otherwise replicas are not expected. */
  boolean isClustered();

  /** Returns the reachable nodes that can store replicas. */
  List<RemoteNode> reachable();

  /** Returns whether all members of the cluster are reachable. */
  boolean isWhole();

  /**
   * Returns whether the queue that carries this log's messages to a node is less than half full.
   */
  default boolean keepsUp(RemoteNode node) {
    return node.keepsUp();
  }

  /**
   * Passes a message to {@link ReplicatedLog#receive} on another node. That node must refuse it if
   * its log has another {@linkplain ReplicatedLog#generation generation}.
   *
   * @param answer takes the answer once, on any thread; {@link #REFUSED} if the node is down, or
   *     has had the message for seconds. A backlog on the way only delays the answer
   */
  void send(RemoteNode to, long generation, byte[] message, LongConsumer answer);
}
