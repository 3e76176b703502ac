package io.starling.router.memory;

import io.starling.router.loop.Stamps;
import io.starling.router.memory.RetainedEvents.Change;
import io.starling.router.port.EventLimits;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The limits of a realm's tombstones, and their order of eviction. {@linkplain RetainedEntry#isHeld
 * Held} tombstones have their own limit, so that neither kind can displace the other.
 *
 * <p>Threads: guarded by the lock of its {@link RetainedEvents}.
 */
final class Tombstones {

  /**
   * Records the eviction of a tombstone that a missing member may need. As a held tombstone itself,
   * it reaches the disk and the other nodes, and is released with the rest. Its early stamp
   * protects it from eviction.
   */
  static final Change OVERFLOW = new Change(Uri.of("starling.tombstones.evicted"), 1, null, 0);

  /** This many of each kind are kept even if memory is short. */
  private static final int COUNT_MIN = 1_000;

  /** The approximate memory of a tombstone, without its topic. */
  private static final int BYTES = 256;

  /** How long a member can have missed removals before its link ends. */
  private static final long UNNOTICED_NANOS = Duration.ofMinutes(1).toNanos();

  private static final Comparator<RetainedEntry> BY_STAMP =
      Comparator.comparingLong(RetainedEntry::stamp).thenComparingLong(RetainedEntry::position);

  private final NavigableSet<RetainedEntry> ordinary = new TreeSet<>(RetainedEntry.BY_EXPIRY);
  private final NavigableSet<RetainedEntry> held = new TreeSet<>(BY_STAMP);

  /** Also held, although this node knows of no missing member that has their values. */
  private final NavigableSet<RetainedEntry> precautionary = new TreeSet<>(BY_STAMP);

  private final Stamps stamps;
  private final long ordinaryMax;
  private final long recentMax;
  private final long heldMax;
  private long bytes;

  /** The expiry of the last tombstone that was evicted while it was {@link #recent}. */
  private @Nullable Long evictedExpiry;

  Tombstones(int eventsMax, Stamps stamps) {
    this.stamps = stamps;
    ordinaryMax = Math.max(COUNT_MIN, eventsMax);
    heldMax = 2L * Math.max(EventLimits.DEFAULT.retained(), eventsMax);
    recentMax = heldMax / 2;
  }

  /** Adds a tombstone if the number is 1, and removes it if it is -1. */
  void account(RetainedEntry tombstone, int number) {
    bytes += (long) number * (BYTES + tombstone.topic().byteLength());
    NavigableSet<RetainedEntry> kind = tombstone.isHeld() ? held : ordinary;
    if (number > 0) {
      kind.add(tombstone);
    } else if (!kind.remove(tombstone)) {
      precautionary.remove(tombstone);
    }
  }

  /** Makes a held tombstone one of the first to be evicted. */
  void markAsPrecaution(RetainedEntry tombstone) {
    if (!tombstone.topic().equals(OVERFLOW.topic()) && held.remove(tombstone)) {
      precautionary.add(tombstone);
    }
  }

  long bytes() {
    return bytes;
  }

  /**
   * Returns the next tombstone that exceeds the limits, or null. A lost member can need a held one
   * for each event and each recent removal. Precautionary ones go first. Of the others, the oldest
   * stay, because they concern the most members.
   *
   * @param bytesMax the memory that is left for tombstones
   */
  @Nullable RetainedEntry excess(long bytesMax, long now) {
    boolean lacksMemory = bytes > bytesMax;
    boolean areAllRecent = !ordinary.isEmpty() && isRecent(ordinary.first().expiry(), now);
    long countMax = areAllRecent && stamps.areShared() ? recentMax : ordinaryMax;
    if (ordinary.size() > (lacksMemory ? COUNT_MIN : countMax)) {
      return ordinary.first();
    }
    if (held.size() + precautionary.size() <= (lacksMemory ? COUNT_MIN : heldMax)) {
      return null;
    }
    return precautionary.isEmpty() ? held.last() : precautionary.first();
  }

  List<RetainedEntry> held(int limit) {
    NavigableSet<RetainedEntry> kind = held.isEmpty() ? precautionary : held;
    return kind.isEmpty() ? List.of() : kind.stream().limit(limit).toList();
  }

  /** Returns the ordinary tombstones that may not have reached a member that is lost now. */
  List<RetainedEntry> recent(long now) {
    long freshExpiry = now + RetainedEntry.MARK_NANOS;
    return ordinary.reversed().stream()
        .dropWhile(
            it -> it.expiry() - freshExpiry > UNNOTICED_NANOS) // Their events have yet to expire.
        .takeWhile(it -> isRecent(it.expiry(), now))
        .toList();
  }

  void noteEviction(RetainedEntry tombstone, long now) {
    if (isRecent(tombstone.expiry(), now)) {
      evictedExpiry = tombstone.expiry();
    }
  }

  /** Returns whether {@link #recent} is incomplete because of an eviction. */
  boolean lacksRecent(long now) {
    return evictedExpiry != null && isRecent(evictedExpiry, now);
  }

  private static boolean isRecent(long expiry, long now) {
    return Math.abs(now + RetainedEntry.MARK_NANOS - expiry) <= UNNOTICED_NANOS;
  }
}
