package io.starling.kit.log;

import io.starling.router.port.RemoteRoutes;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Schedules announcements of a sequence's first and last number to nodes that get no entries. Each
 * message opens a link, so a large cluster is notified a few nodes at a time, and a small one at
 * once.
 *
 * <p>A late announcement loses nothing. Until it arrives, a node can keep repaired entries that the
 * origin has evicted.
 *
 * <p>Threads: guarded by its {@link Replicator}.
 */
final class Announcements {

  private static final int NODES_PER_TURN = 4;

  /** Longer than a restart. Announcements from every node open all links of a large cluster. */
  private static final long SHORT_OUTAGE_MILLIS = 60_000;

  /** Frequent checks of the replicas would keep a large cluster connected. */
  private static final int CHECK_MINUTES = 10;

  /** The nodes that are still to be notified, longest wait first. */
  private final Set<ReplicaProgress> untold = new LinkedHashSet<>();

  private long announcedOldest = 1;
  private long announcedLatest;
  private long minutes;

  /**
   * Queues an announcement for all nodes if there are new entries, and if a member has been missing
   * long enough. Returns whether a turn is due.
   */
  boolean addLatest(Collection<ReplicaProgress> all, long latest, long outageMillis) {
    if (!isSmallCluster(all) && outageMillis < SHORT_OUTAGE_MILLIS) {
      return false;
    }
    if (latest != announcedLatest) {
      announcedLatest = latest;
      untold.addAll(all);
    }
    return !untold.isEmpty();
  }

  /**
   * Queues an announcement for all nodes if entries were evicted, or if that is cheap. Returns
   * whether the replicas are due for a check.
   */
  boolean advanceMinute(Collection<ReplicaProgress> all, long oldest) {
    minutes++;
    if (oldest == announcedOldest && !isSmallCluster(all)) {
      return minutes % CHECK_MINUTES == 0;
    }
    announcedOldest = oldest;
    untold.addAll(all);
    return true;
  }

  /** Removes the next nodes from the queue, and returns them. */
  List<ReplicaProgress> takeTurn(Collection<ReplicaProgress> all) {
    untold.retainAll(all);
    int limit = isSmallCluster(all) ? all.size() : NODES_PER_TURN;
    List<ReplicaProgress> turn = untold.stream().limit(limit).toList();
    turn.forEach(untold::remove);
    return turn;
  }

  static boolean isSmallCluster(Collection<ReplicaProgress> all) {
    return RemoteRoutes.isSmallCluster(all.size());
  }
}
