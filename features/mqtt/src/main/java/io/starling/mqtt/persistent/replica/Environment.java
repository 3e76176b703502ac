package io.starling.mqtt.persistent.replica;

import io.starling.mqtt.persistent.state.Content;
import io.starling.mqtt.persistent.state.StoredMessage;
import io.starling.store.log.Journal;
import java.io.IOException;
import java.util.function.BooleanSupplier;

/** The clocks, the network and the disk of one process. */
public interface Environment {

  /** Returns the node's name. */
  String nodeName();

  /** Returns the node's zone, or an empty string if it has none. */
  String zone();

  /** Returns a number from {@link Placement#newOrigin}, which no other process has ever had. */
  long origin();

  /** Returns milliseconds on a monotonic clock. */
  long uptimeMillis();

  /** Returns the time of day on the fastest clock of the linked nodes. Intervals start by it. */
  long latestMillis();

  /** Returns the time of day on the slowest clock of the linked nodes. Intervals end by it. */
  long earliestMillis();

  /** Returns whether all members of the cluster are reachable. */
  boolean isClusterComplete();

  /** See {@link io.starling.kit.ClusterNodes#isOnlyNode}. */
  default boolean isOnlyNode() {
    return false;
  }

  /** See {@link io.starling.kit.ClusterNodes#isFenced}. */
  default boolean isFenced() {
    return false;
  }

  /** Sends bytes to another node. They can be lost, but are not reordered. */
  void send(String node, byte[] message);

  /**
   * Returns a condition that becomes true when a node's replies to the messages so far are overdue.
   * See {@link io.starling.router.port.NodeChannel#whenOverdue}. The default suits a network that
   * has no backlogs.
   */
  default BooleanSupplier replyDeadline(String node, long replyMillis) {
    long deadline = uptimeMillis() + replyMillis;
    return () -> uptimeMillis() >= deadline;
  }

  /** Returns whether the journal exists. */
  boolean hasJournal();

  /** Returns whether an operator has erased the publication of a message. */
  default boolean isErased(StoredMessage message, Content content) {
    return false;
  }

  /** Opens the journal, or creates it. */
  Journal openJournal() throws IOException;
}
