package io.starling.events;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Chooses the nodes that are sent a log's first and last number although they get no events. A
 * small cluster is told at once, and a large one a few nodes at a time.
 *
 * <p>A late announcement loses nothing. Until it arrives, a node can keep repaired events that have
 * expired, and a reader that resumes from a publication id can get more duplicates ({@link
 * Horizon}).
 *
 * <p>Threads: guarded by its {@link Copying}.
 */
final class Announcements {

  /** The largest number of other nodes that are all told at once. */
  private static final int SMALL_CLUSTER_MAX = 16;

  private static final int NODES_PER_TURN = 4;

  /** Longer than a restart. Announcements from every node open all links of a large cluster. */
  private static final long SHORT_OUTAGE_MILLIS = 60_000;

  /** The nodes that have not been told, starting with the one that has waited longest. */
  private final Set<Holder> untold = new LinkedHashSet<>();

  private long announcedOldest = 1;
  private long announcedLatest;

  /** Returns whether there are so few other nodes that contacting all of them is cheap. */
  static boolean isSmallCluster(Collection<Holder> all) {
    return all.size() <= SMALL_CLUSTER_MAX;
  }

  /** Returns whether a member has been missing long enough to announce the latest number. */
  static boolean areDue(Collection<Holder> all, long outageMillis) {
    return isSmallCluster(all) || outageMillis >= SHORT_OUTAGE_MILLIS;
  }

  /** Queues an announcement for all nodes if there are new events. */
  void addLatest(Collection<Holder> all, long latest) {
    if (latest != announcedLatest) {
      announcedLatest = latest;
      untold.addAll(all);
    }
  }

  /**
   * Queues an announcement for all nodes if events have expired, or if that is cheap. Call it once
   * a minute.
   */
  void addPeriodic(Collection<Holder> all, long oldest) {
    if (oldest != announcedOldest || isSmallCluster(all)) {
      announcedOldest = oldest;
      untold.addAll(all);
    }
  }

  boolean isEmpty() {
    return untold.isEmpty();
  }

  /** Removes the next nodes from the queue, and returns them. */
  List<Holder> takeTurn(Collection<Holder> all) {
    untold.retainAll(all);
    int limit = isSmallCluster(all) ? SMALL_CLUSTER_MAX : NODES_PER_TURN;
    List<Holder> turn = untold.stream().limit(limit).toList();
    turn.forEach(untold::remove);
    return turn;
  }
}
