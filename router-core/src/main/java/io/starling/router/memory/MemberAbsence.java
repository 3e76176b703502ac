package io.starling.router.memory;

import io.starling.router.port.RemoteNode;
import io.starling.router.port.RemoteRoutes;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the topics for which a missing member may have a value: those that had one here when a
 * link ended, or when this node started. Later topics are ignored, however many there are.
 *
 * <p>Threads: guarded by the lock of its {@link RetainedEvents}.
 */
final class MemberAbsence {

  /** The time that returned members get to fetch their tombstones, and to write them to disk. */
  private static final long CATCH_UP_NANOS = Duration.ofMinutes(5).toNanos();

  private static final long CHECK_NANOS = Duration.ofSeconds(1).toNanos();

  /** Null while the events are loaded from disk. */
  private @Nullable RemoteRoutes cluster;

  private long lastPosition;
  private long checkedAt;
  private @Nullable Long completeSince;
  private boolean isOver;

  /** Notes that a member may have the values up to a position, and miss their changes. */
  void begin(RemoteRoutes nodes, long position, long now) {
    cluster = nodes;
    lastPosition = position;
    checkedAt = now;
    completeSince = null;
    isOver = nodes.equals(RemoteRoutes.NONE);
  }

  /** Returns whether a missing member may have a value for the topic with these entries. */
  boolean affects(List<RetainedEntry> entries) {
    return !isOver
        && entries.stream()
            .anyMatch(it -> it.isMissed() || (!it.isTombstone() && it.position() <= lastPosition));
  }

  /** Returns false while the events are loaded from disk. */
  boolean hasBegun() {
    return cluster != null;
  }

  /** Returns whether all members are back, and have had the time to catch up. */
  boolean isOver(long now) {
    if (!isOver && cluster != null && now - checkedAt >= CHECK_NANOS) {
      checkedAt = now;
      if (!isComplete(cluster)) {
        completeSince = null;
      } else if (completeSince == null) {
        completeSince = now;
      } else {
        isOver = now - completeSince >= CATCH_UP_NANOS;
      }
    }
    return isOver;
  }

  /**
   * Returns whether this node has caught up with every member. {@code isWhole} alone ignores a
   * member that has been down for a day, which can still return.
   */
  private static boolean isComplete(RemoteRoutes nodes) {
    return nodes.isWhole()
        && nodes.nodes().stream()
            .filter(RemoteNode::isCaughtUpWith)
            .map(RemoteNode::name)
            .collect(Collectors.toSet())
            .containsAll(nodes.otherMembers());
  }
}
