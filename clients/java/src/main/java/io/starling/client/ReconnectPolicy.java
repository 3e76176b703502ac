package io.starling.client;

import io.starling.wamp.retry.Backoff;
import io.starling.wamp.text.DurationText;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The exponential backoff with which a client reconnects after losing its session. The delay
 * doubles with each attempt, up to a maximum. Random jitter shortens it by up to half, so that
 * clients do not all reconnect at once.
 *
 * @param initialDelay the delay before the first attempt; must be positive
 * @param maxDelay the longest delay, at least {@code initialDelay}
 * @param maxAttempts the maximum number of consecutive attempts, 0 for none; a new session resets
 *     the count
 * @param retriesFirstConnection whether the client also retries before its first session
 */
public record ReconnectPolicy(
    Duration initialDelay, Duration maxDelay, int maxAttempts, boolean retriesFirstConnection) {

  /** Validates the delays and the number of attempts. */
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

  /** Never reconnects: the client closes when its session ends. */
  public static ReconnectPolicy never() {
    return new ReconnectPolicy(Duration.ofMillis(1), Duration.ofMillis(1), 0);
  }

  /** Reconnects without limit, with delays that grow from half a second to 30 seconds. */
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
   * Returns the delay before an attempt, or empty if no attempts are left.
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
