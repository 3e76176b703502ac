package io.starling.cluster.port;

import java.util.List;
import java.util.UUID;

/**
 * Somebody who talks to its likes on other nodes, over the control connections of links.
 *
 * <p>Threads: called on the cluster's thread, which it must not keep.
 */
public interface Correspondent {

  /** A way to another node; from any thread. */
  interface Line {

    /** Sends messages with one write. They are lost when the link has ended. */
    void send(List<byte[]> messages);

    /** Returns whether the network takes more now: what can be sent later should be. */
    boolean isWritable();

    /** Ends the link, since the other node does not speak as it should. */
    void fail(String reason);
  }

  /** A link works. */
  void linked(UUID node, Line line);

  /** Called when a link has ended. */
  void unlinked(UUID node, Line line);

  /** Called when the other node has sent a message. */
  void received(UUID node, byte[] message);

  /**
   * Returns whether this node has all that another one had when they were linked; from any thread.
   */
  boolean hasCaughtUpWith(UUID node);

  /**
   * Returns whether another node is asked for what this one is missing, and may still answer: when
   * one does not, the next is asked. From any thread.
   */
  boolean isCatchingUp();

  /**
   * Returns how much this node has fetched since its start of what it was missing; from any thread.
   */
  long learned();

  /**
   * Returns how many changes another node is missing, or was when it was heard of last; -1 when
   * that is not known. From any thread.
   */
  long behind(UUID node);

  /** Returns what it has counted itself since the node's start; from any thread. */
  long count(ClusterCounter counter);
}
