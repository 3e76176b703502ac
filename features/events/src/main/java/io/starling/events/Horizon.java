package io.starling.events;

import io.starling.router.history.api.Place;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a reader has had of other nodes when it gets an event of this one. A client that names only
 * that event goes on from there, and so skips nothing.
 *
 * <p>While all members are linked, that is all but the last seconds, which needs no note. While one
 * is missing, each event notes a place: the time at which none was missing yet, and the numbers
 * that linked nodes have reached. So the other side of a split is read from where the split began,
 * and a member that is down for a week does not bring back a week of events.
 *
 * <p>Threads: safe for all. Times are milliseconds since 1970.
 */
final class Horizon {

  /** By how much clocks may differ, an event may be under way, and a lost node go unnoticed. */
  private static final long MARGIN = 10_000;

  /** How often the numbers of others are taken down. */
  private static final long STEP = 1_000;

  private static final long NEVER = Long.MIN_VALUE;

  /** The last numbers that other nodes have told of, by their sequences; now, and earlier. */
  private final SortedMap<Long, Long> heard = new TreeMap<>();

  private final NavigableMap<Long, Place> earlier = new TreeMap<>();

  /** What readers had when a member began to be missing. */
  private Place base = Place.START;

  private long firstApart;
  private long lastApart = NEVER;

  /** Until then members are missing only because the node has yet to find them. */
  private boolean isStarting = true;

  /** Returns it for an event that notes no place. */
  static Place usual(long unixMillis) {
    return Place.at(unixMillis - MARGIN);
  }

  /** Goes on with that of the last event which the node wrote before its start. */
  synchronized void resume(Place last) {
    if (isStarting) {
      base = last;
    }
  }

  /** Another node has so many events. */
  synchronized void heard(long sequence, long number) {
    heard.put(sequence, number);
  }

  /** Takes down whether all members are linked; before events are written, and once a second. */
  synchronized void look(long now, boolean isWhole) {
    if (!isWhole) {
      firstApart = isApart(now) ? firstApart : now;
      lastApart = now;
    } else if (isStarting) {
      lastApart = NEVER;
      isStarting = false;
    }
    if (!isApart(now)) {
      base = usual(now);
      heard.clear();
      earlier.clear();
    } else if (earlier.isEmpty() || now - earlier.lastKey() >= STEP) {
      earlier.put(now, new Place(now, heard));
      Long needed = earlier.floorKey(now - 2 * MARGIN);
      earlier.headMap(needed == null ? NEVER : needed).clear();
    }
  }

  /** Returns whether a member is missing, or was so lately that readers may not have caught up. */
  synchronized boolean isApart(long unixMillis) {
    return unixMillis <= lastApart + MARGIN;
  }

  /** Returns how long the current outage has lasted. Valid only while {@link #isApart}. */
  synchronized long outageMillis() {
    return lastApart - firstApart;
  }

  /** Returns the place that an event of this time notes; null for none. */
  synchronized @Nullable Place of(long unixMillis) {
    if (!isApart(unixMillis)) {
      return null;
    }
    isStarting = false;
    Map.Entry<Long, Place> then = earlier.floorEntry(unixMillis - MARGIN);
    return then == null ? base : base.merged(then.getValue());
  }
}
