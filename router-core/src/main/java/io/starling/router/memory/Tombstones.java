package io.starling.router.memory;

import io.starling.router.port.EventLimits;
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
 * <p>Threads: guarded by the lock of its {@link RetainedInMemory}.
 */
final class Tombstones {

  /** How many of each kind stay, even if memory is short. */
  private static final int COUNT_MIN = 1_000;

  /** The approximate memory of a tombstone, without its topic. */
  private static final int BYTES = 256;

  /** How long a member can have missed removals before its link ends. */
  private static final long UNNOTICED_NANOS = Duration.ofMinutes(1).toNanos();

  private final NavigableSet<RetainedEntry> ordinary = new TreeSet<>(RetainedEntry.BY_EXPIRY);
  private final NavigableSet<RetainedEntry> held =
      new TreeSet<>(
          Comparator.comparingLong(RetainedEntry::stamp)
              .thenComparingLong(RetainedEntry::position));
  private final long ordinaryMax;
  private final long heldMax;
  private long bytes;

  Tombstones(int eventsMax) {
    ordinaryMax = Math.max(COUNT_MIN, eventsMax);
    heldMax = 2L * Math.max(EventLimits.DEFAULT.retained(), eventsMax);
  }

  /** Adds a tombstone for the number 1, and removes it for -1. */
  void account(RetainedEntry tombstone, int number) {
    bytes += (long) number * (BYTES + tombstone.topic().byteLength());
    NavigableSet<RetainedEntry> kind = tombstone.isHeld() ? held : ordinary;
    if (number > 0) {
      kind.add(tombstone);
    } else {
      kind.remove(tombstone);
    }
  }

  long bytes() {
    return bytes;
  }

  /**
   * Returns the next tombstone that exceeds the limits, or null. A lost member can need a held one
   * for each event and each recent removal. The oldest stay, because they concern the most members.
   *
   * @param bytesMax the memory that is left for tombstones
   */
  @Nullable RetainedEntry excess(long bytesMax) {
    boolean lacksMemory = bytes > bytesMax;
    if (ordinary.size() > (lacksMemory ? COUNT_MIN : ordinaryMax)) {
      return ordinary.first();
    }
    return held.size() > (lacksMemory ? COUNT_MIN : heldMax) ? held.last() : null;
  }

  List<RetainedEntry> held(int limit) {
    return held.isEmpty() ? List.of() : held.stream().limit(limit).toList();
  }

  /** Returns the ordinary tombstones that may not have reached a member that is lost now. */
  List<RetainedEntry> recent(long now) {
    long freshExpiry = now + RetainedEntry.MARK_NANOS;
    return ordinary.reversed().stream()
        .dropWhile(
            it -> it.expiry() - freshExpiry > UNNOTICED_NANOS) // Their events have yet to expire.
        .takeWhile(it -> freshExpiry - it.expiry() < UNNOTICED_NANOS)
        .toList();
  }
}
