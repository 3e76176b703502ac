package io.starling.events;

import java.util.Collection;

/**
 * Decides when a log asks its replicas which events they have: every minute in a small cluster, and
 * otherwise every ten minutes or after events have expired.
 *
 * <p>Threads: guarded by its {@link Copying}.
 */
final class ReplicaCheckSchedule {

  /** A check opens the link to a replica. Frequent ones would keep a large cluster connected. */
  private static final int INTERVAL_MINUTES = 10;

  private long checkedOldest = 1;
  private long minutes;

  /** Advances the schedule by a minute, and returns whether a check is due. */
  boolean advance(Collection<Holder> all, long oldest) {
    minutes++;
    boolean haveEventsExpired = oldest != checkedOldest;
    checkedOldest = oldest;
    return haveEventsExpired
        || Announcements.isSmallCluster(all)
        || minutes % INTERVAL_MINUTES == 0;
  }
}
