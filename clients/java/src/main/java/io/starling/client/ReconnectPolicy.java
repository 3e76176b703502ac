package io.starling.client;

import io.starling.wamp.retry.Backoff;
import io.starling.wamp.text.DurationText;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * When a client that lost its session tries again: after a delay that doubles from attempt to
 * attempt up to a maximum, each drawn at random between its half and its whole, so that many
 * clients do not come back at once.
 *
 * @param initialDelay the delay before the first attempt, more than zero
 * @param maxDelay the longest delay, at least the initial one
 * @param maxAttempts how many attempts in a row are made, 0 for none; a session that was
 *     established starts the count anew
 * @param retriesFirstConnection whether a client that has not had a session yet also tries again
 */
public record ReconnectPolicy(
    Duration initialDelay, Duration maxDelay, int maxAttempts, boolean retriesFirstConnection) {

  /** Checks the bounds. */
  public ReconnectPolicy {
    if (initialDelay.isNegative()
        || initialDelay.isZero()
        || maxDelay.compareTo(initialDelay) < 0) {
      throw new IllegalArgumentException(
          "the delays range from "
              + DurationText.of(initialDelay)
              + " to "
              + DurationText.of(maxDelay)
              + ", but the initial delay must be positive and at most the maximum");
    }
    if (maxAttempts < 0) {
      throw new IllegalArgumentException("maxAttempts must be 0 or more, found " + maxAttempts);
    }
  }

  /** Creates a policy that applies only after the first session. */
  public ReconnectPolicy(Duration initialDelay, Duration maxDelay, int maxAttempts) {
    this(initialDelay, maxDelay, maxAttempts, false);
  }

  /** Never tries again: the client is closed when its session ends. */
  public static ReconnectPolicy never() {
    return new ReconnectPolicy(Duration.ofMillis(1), Duration.ofMillis(1), 0);
  }

  /** Tries for ever, first after half a second, at last every 30 seconds. */
  public static ReconnectPolicy forever() {
    return new ReconnectPolicy(Duration.ofMillis(500), Duration.ofSeconds(30), Integer.MAX_VALUE);
  }

  ReconnectPolicy retryingFirstConnection() {
    return new ReconnectPolicy(initialDelay, maxDelay, maxAttempts, true);
  }

  /** Returns the policy that applies until the client has had a session. */
  ReconnectPolicy beforeFirstSession() {
    if (!retriesFirstConnection) {
      return never();
    }
    return maxAttempts == 0 ? forever() : this;
  }

  /**
   * Returns the delay before an attempt, or nothing when no more are made.
   *
   * @param attempt counted from 1
   */
  Optional<Duration> delay(int attempt, RandomGenerator random) {
    if (attempt > maxAttempts) {
      return Optional.empty();
    }
    return Optional.of(Backoff.doubling(initialDelay, maxDelay).delay(attempt, random));
  }
}
