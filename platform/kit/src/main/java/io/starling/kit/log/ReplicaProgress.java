package io.starling.kit.log;

import io.starling.router.port.RemoteNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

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

  /** A node that takes longer to answer is late. A standby's first answer has half of that. */
  static final long LATE_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** How long a late node cannot stand by, so that two slow nodes do not keep taking turns. */
  private static final long REST_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** See {@link LateReplicas}. */
  private enum Standby {
    NO,
    ASKED,
    READY
  }

  final RemoteNode node;

  /** The number of its last entry, {@link #UNKNOWN}, or a negative answer. */
  long last = UNKNOWN;

  /** The number of its last entry while that has yet to be compared; otherwise 0. */
  long claimed;

  private boolean isCompared;

  /** Whether its next message is a question, instead of entries. */
  boolean isToBeAsked = true;

  /** When each unanswered message was sent, oldest first. */
  private final Deque<Long> inFlight = new ArrayDeque<>(BATCHES_IN_FLIGHT_MAX);

  private boolean isLate;
  private long lateAtNanos;
  private Standby standby = Standby.NO;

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
        && inFlight.size() < BATCHES_IN_FLIGHT_MAX;
  }

  boolean owesAnswer() {
    return !inFlight.isEmpty();
  }

  /** Notes a message, after which the node will have the entries up to a number. */
  void sending(long upTo, long nowNanos) {
    inFlight.add(nowNanos);
    sent = upTo;
  }

  /** Returns whether an answer was overdue since the node last stored entries in time. */
  boolean isLate() {
    return isLate;
  }

  /** Returns the time until an answer is overdue, which is not positive if it is. */
  long nanosLeft(long nowNanos) {
    long allowed = standby == Standby.ASKED ? LATE_NANOS / 2 : LATE_NANOS;
    return inFlight.isEmpty() ? Long.MAX_VALUE : inFlight.element() + allowed - nowNanos;
  }

  /** Returns false, and marks the node as late, if an answer is overdue. */
  boolean checkDelay(long nowNanos) {
    if (nanosLeft(nowNanos) > 0) {
      return true;
    }
    isLate = true;
    lateAtNanos = nowNanos;
    return false;
  }

  boolean mayStandBy(long nowNanos) {
    return !isLate || nowNanos - lateAtNanos >= REST_NANOS;
  }

  void setStandby(boolean isWanted) {
    if (!isWanted) {
      standby = Standby.NO;
    } else if (standby == Standby.NO) {
      standby = Standby.ASKED;
      isToBeAsked = true;
      isLate = false;
    }
  }

  /** Returns whether it gets entries because a chosen node is late. */
  boolean standsBy() {
    return standby == Standby.READY;
  }

  /** Takes the number of its last entry, or a refusal. */
  void answered(long reached, boolean hasStored, long nowNanos) {
    if (checkDelay(nowNanos)) {
      isLate &= !hasStored;
      standby = standby == Standby.ASKED ? Standby.READY : standby;
    }
    isCompared |= reached == 0 || (reached > 0 && claimed > 0);
    claimed = isCompared ? 0 : Math.max(reached, 0);
    last = claimed > 0 ? UNKNOWN : reached;
    isStreaming = hasStored;
    inFlight.poll();
    if (inFlight.isEmpty()) {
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
