package io.starling.node.data;

import io.starling.kit.data.DataReport;
import java.time.Duration;

/**
 * Decides how long a starting node waits for replicas. The next node may lose its disk as soon as
 * the wait is over.
 *
 * <p>A restarted node cannot know whether its disk was reverted, so it takes nearly the same care
 * as a new one. No node waits for a member that is down, which may never return.
 *
 * <p>Threads: belongs to one thread.
 */
public final class ReplicaWait {
  /** A restarted node waits this long for further replicas, if the repair makes no progress. */
  static final Duration PATIENCE = Duration.ofSeconds(15);

  private final String node;
  private final boolean hasNewDisk;
  private long fewestMissing = Long.MAX_VALUE;
  private long progressNanos;

  /** Starts the wait of the node with this name. */
  public ReplicaWait(String node, boolean hasNewDisk) {
    this.node = node;
    this.hasNewDisk = hasNewDisk;
  }

  /**
   * Returns whether the repair must start even if the missing members may only be restarting. A new
   * node often takes the place of a missing one, under another name.
   */
  public boolean needsRepair(DataReport report) {
    return hasNewDisk || (report.unknown().isEmpty() && dependsOnOneOtherNode(report));
  }

  /**
   * Judges the latest report.
   *
   * @param isRepairing false while the cluster waits for missing members to return
   */
  public boolean isOver(DataReport report, boolean isRepairing, long nowNanos) {
    long missing = report.repairableItems();
    if (!report.hasPartialReplicas()) {
      // The node has fetched such data during its start, unless its disk is full.
      return report.subjects().stream()
          .noneMatch(row -> row.repairable() < row.underReplicated() && isOnOneOtherNode(row));
    }
    if (missing < fewestMissing) {
      fewestMissing = missing;
      progressNanos = nowNanos;
    }
    if (!report.unknown().isEmpty()) {
      return false;
    }
    boolean isStalled = !isRepairing || nowNanos - progressNanos >= PATIENCE.toNanos();
    return !dependsOnOneOtherNode(report) && (missing == 0 || (isStalled && !hasNewDisk));
  }

  /** Returns whether the next replacement could destroy the only replica of an item. */
  private boolean dependsOnOneOtherNode(DataReport report) {
    return report.subjects().stream().anyMatch(this::isOnOneOtherNode);
  }

  private boolean isOnOneOtherNode(DataReport.Row row) {
    return row.underReplicated() > 0 && !row.onlyOn().keySet().stream().allMatch(node::equals);
  }
}
