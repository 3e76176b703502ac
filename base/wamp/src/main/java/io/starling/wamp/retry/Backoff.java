package io.starling.wamp.retry;

import io.starling.wamp.text.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A retry schedule with jitter, so that clients that failed together do not retry together.
 *
 * <p>A schedule is an immutable value. Callers that count their failures use {@link #delay}; retry
 * loops use {@link #start}.
 */
public sealed interface Backoff {

  /** Returns the schedule whose delay doubles after each failure, up to a maximum. */
  static Backoff doubling(Duration initial, Duration max) {
    return new Exponential(initial, 2, max);
  }

  /**
   * Returns the delay without jitter.
   *
   * @param failures the number of consecutive failures, at least 1
   */
  Duration nominal(int failures);

  /**
   * Returns the delay with jitter. It is never longer than the nominal delay.
   *
   * @param failures the number of consecutive failures, at least 1
   */
  Duration delay(int failures, RandomGenerator random);

  /** Starts counting the failures of one retry loop. */
  default Retries start(RandomGenerator random) {
    return new Retries(this, random);
  }

  /**
   * Delays that grow by a factor. Each is drawn between 50% and 100% of its nominal value.
   *
   * @param initial the delay after the first failure, positive
   * @param factor at least 1
   * @param max at least {@code initial}
   */
  record Exponential(Duration initial, double factor, Duration max) implements Backoff {

    /** Checks the bounds. */
    public Exponential {
      if (!initial.isPositive() || max.compareTo(initial) < 0) {
        throw new IllegalArgumentException(
            "the delays range from "
                + DurationText.of(initial)
                + " to "
                + DurationText.of(max)
                + ", but the initial delay must be positive and at most the maximum");
      }
      if (!(factor >= 1)) {
        throw new IllegalArgumentException("factor " + factor + ", expected at least 1");
      }
    }

    @Override
    public Duration nominal(int failures) {
      double nanos = initial.toNanos() * Math.pow(factor, failures - 1);
      return nanos < max.toNanos() ? Duration.ofNanos((long) nanos) : max;
    }

    @Override
    public Duration delay(int failures, RandomGenerator random) {
      long nanos = nominal(failures).toNanos();
      return Duration.ofNanos(nanos / 2 + random.nextLong(nanos / 2 + 1));
    }
  }

  /**
   * Delays that a user has listed. The last one repeats. Each is drawn between 90% and 100% of its
   * nominal value, so a schedule takes about as long as its author expects.
   *
   * @param delays at least one, all positive
   */
  record Listed(List<Duration> delays) implements Backoff {

    /** Checks the bounds. */
    public Listed {
      delays = List.copyOf(delays);
      if (delays.isEmpty() || !delays.stream().allMatch(Duration::isPositive)) {
        throw new IllegalArgumentException(
            "delays " + delays + ", expected at least one, and all longer than 0");
      }
    }

    @Override
    public Duration nominal(int failures) {
      return delays.get(Math.min(failures, delays.size()) - 1);
    }

    @Override
    public Duration delay(int failures, RandomGenerator random) {
      long nanos = nominal(failures).toNanos();
      return Duration.ofNanos(nanos - random.nextLong(nanos / 10 + 1));
    }
  }

  /** The failure count of one retry loop. Not thread-safe. */
  final class Retries {

    private final Backoff backoff;
    private final RandomGenerator random;
    private int failures;

    private Retries(Backoff backoff, RandomGenerator random) {
      this.backoff = backoff;
      this.random = random;
    }

    /** Counts a failure, and returns the delay before the next attempt. */
    public Duration next() {
      failures += failures < Integer.MAX_VALUE ? 1 : 0;
      return backoff.delay(failures, random);
    }

    /**
     * Counts a failure that followed a period of success. The schedule restarts only if that period
     * outlasted the previous delay, so a connection that keeps breaking still backs off.
     */
    public Duration next(Duration healthyFor) {
      if (failures > 0 && healthyFor.compareTo(backoff.nominal(failures)) >= 0) {
        reset();
      }
      return next();
    }

    /** Restarts the schedule. */
    public void reset() {
      failures = 0;
    }
  }
}
