package io.starling.kit.log;

import io.starling.router.port.RemoteNode;

/**
 * What the origin knows of another node that has a replica of its sequence, or may get one.
 *
 * <pre>
 *   unknown --answers 0, or its last entry matches--> counted --stores a batch--> streaming
 *      |  ^
 *      v  |  answers n
 *   claims n --its entry n differs, or the origin lacks it--> the origin starts a new sequence
 * </pre>
 *
 * <p>Threads: guarded by its {@link Replicator}.
 */
final class ReplicaProgress {

  /** Stands for the number of a node's last entry. */
  static final long UNKNOWN = -2;

  static final int BATCHES_IN_FLIGHT_MAX = 4;

  final RemoteNode node;

  /** The number of its last entry, {@link #UNKNOWN}, or a negative answer. */
  long last = UNKNOWN;

  /** The number of its last entry while that has yet to be compared; otherwise 0. */
  long claimed;

  private boolean isCompared;

  /** Whether its next message is a question, instead of entries. */
  boolean isToBeAsked = true;

  int batchesInFlight;

  /** The number of the last entry that it will have if it stores the batches in flight. */
  long sent = UNKNOWN;

  /** Whether its last answer confirmed entries, so a later batch cannot start a new replica. */
  boolean isStreaming;

  /** Whether confirmations wait for it. They do not while it needs several batches to catch up. */
  boolean isAwaited = true;

  ReplicaProgress(RemoteNode node) {
    this.node = node;
  }

  boolean isInOtherZone() {
    return !node.isInSameZone();
  }

  /** Returns whether a batch that starts at a number can follow the batches in flight. */
  boolean isReadyFor(long first) {
    return isStreaming
        && isAwaited
        && !isToBeAsked
        && sent == first - 1
        && batchesInFlight < BATCHES_IN_FLIGHT_MAX;
  }

  /** Takes the number of its last entry, or a refusal. */
  void answered(long reached, boolean hasStored) {
    isCompared |= reached == 0 || (reached > 0 && claimed > 0);
    claimed = isCompared ? 0 : Math.max(reached, 0);
    last = claimed > 0 ? UNKNOWN : reached;
    isStreaming = hasStored;
    if (--batchesInFlight == 0) {
      sent = last;
    }
  }

  boolean isRefusing() {
    return last == LogNetwork.REFUSED;
  }

  /** Returns whether it may count soon: after its answer, or in the origin's next sequence. */
  boolean isUnsettled() {
    return last == UNKNOWN || last == ReplicationBatch.DIVERGED;
  }
}
