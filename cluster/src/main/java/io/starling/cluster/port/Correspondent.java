package io.starling.cluster.port;

import java.util.List;
import java.util.UUID;

/**
 * A component that exchanges messages with its counterparts on other nodes, over the links' control
 * connections.
 *
 * <p>Threads: called on the cluster's thread, which it must not block.
 */
public interface Correspondent {

  /** Sends to one other node; from any thread. */
  interface Line {

    /** Sends messages with one write. They are lost if the link has ended. */
    void send(List<byte[]> messages);

    /** Returns false under back-pressure. Messages that can wait should then be held back. */
    boolean isWritable();

    /** Ends the link after a protocol violation by the other node. */
    void fail(String reason);
  }

  /** Called when a link is up. */
  void linked(UUID node, Line line);

  /** Called when a link has ended. */
  void unlinked(UUID node, Line line);

  /** Called when the other node has sent a message. */
  void received(UUID node, byte[] message);

  /** Returns whether this node has all that another had when their link opened; from any thread. */
  boolean hasCaughtUpWith(UUID node);

  /**
   * Returns whether a catch-up is running with a node that has not timed out. After a timeout, the
   * next node is asked. From any thread.
   */
  boolean isCatchingUp();

  /** Returns the number of writes fetched by catch-ups since the start; from any thread. */
  long learned();

  /**
   * Returns how many changes another node lacked at its last report; -1 if unknown. From any
   * thread.
   */
  long behind(UUID node);

  /** Returns this component's share of a counter since the start; from any thread. */
  long count(ClusterCounter counter);
}
