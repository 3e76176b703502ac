package io.starling.events;

import io.starling.router.history.api.Place;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The position in other nodes' sequences that a reader has reached when it gets an event of this
 * node. A client that resumes from a publication id continues from there, and so skips nothing.
 *
 * <p>While all members are reachable, that position is a few seconds before the event, and is not
 * stored. During an outage, each event stores the time at which the outage began, and the numbers
 * that the reachable nodes have reported. So the other side of a partition is read from the start
 * of the partition, and a member that is offline for a week causes no week of duplicates.
 *
 * <p>Threads: safe for all. Times are milliseconds since 1970.
 */
final class ReplicaWatermarks {

  /** Allows for clock differences, events in flight, and a failure that is not yet detected. */
  private static final long MARGIN = 10_000;

  /** The interval between snapshots. */
  private static final long STEP = 1_000;

  /** Longer than a rolling restart of most clusters. */
  private static final long LONG_SERIES = 30 * 60_000;

  private static final long NEVER = Long.MIN_VALUE;

  /** The latest numbers that other nodes have reported, by sequence. */
  private final SortedMap<Long, Long> heard = new TreeMap<>();

  /** Earlier states of {@link #heard}, by time. */
  private final NavigableMap<Long, Place> snapshots = new TreeMap<>();

  /** The position of readers when the outage began. */
  private Place base = Place.START;

  private long outageStart;
  private long outageEnd = NEVER;

  /** When a member last went missing from a whole cluster. */
  private long absenceStart;

  private boolean wasWhole;

  /** While this is set, members are missing only because the node has yet to find them. */
  private boolean isStarting = true;

  /** Returns the position for an event that stores none. */
  static Place usual(long unixMillis) {
    return Place.at(unixMillis - MARGIN);
  }

  /** Continues from the last event that the node wrote before its start. */
  synchronized void resume(Place last) {
    if (isStarting) {
      base = last;
    }
  }

  /** Takes the latest number of another node's sequence. */
  synchronized void heard(long sequence, long number) {
    heard.put(sequence, number);
  }

  /** Takes whether all members are reachable. Call it before each write, and once a second. */
  synchronized void update(long now, boolean isWhole) {
    if (!isWhole) {
      absenceStart = isInOutage(now) && !wasWhole ? absenceStart : now;
      outageStart = isInOutage(now) ? outageStart : now;
      outageEnd = now;
    } else if (isStarting) {
      outageEnd = NEVER;
      isStarting = false;
    }
    wasWhole = isWhole;
    if (!isInOutage(now)) {
      base = usual(now);
      heard.clear();
      snapshots.clear();
    } else if (snapshots.isEmpty() || now - snapshots.lastKey() >= STEP) {
      snapshots.put(now, new Place(now, heard));
      Long needed = snapshots.floorKey(now - 2 * MARGIN);
      snapshots.headMap(needed == null ? NEVER : needed).clear();
    }
  }

  /** Returns whether a member is missing, or was so recently that readers may still lag. */
  synchronized boolean isInOutage(long unixMillis) {
    return unixMillis <= outageEnd + MARGIN;
  }

  /**
   * Returns how long a member has been missing. Absences in quick succession count separately,
   * unless they continue for long, as in a crash loop. Valid only while {@link #isInOutage}.
   */
  synchronized long outageMillis() {
    long series = outageEnd - outageStart;
    return series >= LONG_SERIES ? series : outageEnd - absenceStart;
  }

  /** Returns the position that an event of this time stores; null for none. */
  synchronized @Nullable Place at(long unixMillis) {
    if (!isInOutage(unixMillis)) {
      return null;
    }
    isStarting = false;
    Map.Entry<Long, Place> then = snapshots.floorEntry(unixMillis - MARGIN);
    return then == null ? base : base.merged(then.getValue());
  }
}
