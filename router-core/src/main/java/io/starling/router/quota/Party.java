package io.starling.router.quota;

/**
 * The combined usage of all sessions of a realm's user, or of a client address.
 *
 * <p>Threads: safe for all; {@link #sessions} is guarded by {@link Parties}.
 */
final class Party {

  final String name;
  final SharedBucket messages;
  final SharedBucket bytes;
  final Counts counts = new Counts();

  /** The number of open sessions. */
  int sessions;

  /** Whether a timer will try to remove it. Guarded like {@link #sessions}. */
  boolean hasTimer;

  Party(String name, long now) {
    this.name = name;
    this.messages = new SharedBucket(now);
    this.bytes = new SharedBucket(now);
  }

  /** Returns the nanoseconds until both buckets are full. */
  long untilFull(long now) {
    return Math.max(messages.untilFull(now), bytes.untilFull(now));
  }
}
