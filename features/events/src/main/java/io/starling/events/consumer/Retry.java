package io.starling.events.consumer;

/**
 * The state of an event that has failed. It is saved with the consumer's progress, so it survives a
 * restart or failover.
 *
 * @param attempts the number of failed attempts
 * @param dueMillis when the next attempt starts, in milliseconds since 1970
 * @param isIsolated whether the next attempt must be the consumer's only call in flight
 */
record Retry(int attempts, long dueMillis, boolean isIsolated) {

  /** The state of an event that has not failed. */
  static final Retry NONE = new Retry(0, 0, false);

  /** Returns the state with more attempts. */
  Retry latest(Retry other) {
    return other.attempts > attempts ? other : this;
  }

  /** Returns the same state, due at the given time at the latest. */
  Retry dueBy(long millis) {
    return new Retry(attempts, Math.min(dueMillis, millis), isIsolated);
  }
}
