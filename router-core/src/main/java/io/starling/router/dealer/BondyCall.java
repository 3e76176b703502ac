package io.starling.router.dealer;

import io.starling.router.policy.CallPolicy;
import io.starling.wamp.message.CallOptions;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The time limits and retries of a call in a realm that imitates Bondy. Each retry is a new {@link
 * PendingCall}, so a late answer to an earlier attempt finds a call that has ended.
 *
 * @param timeoutMillis the time limit of one attempt; 0 for none
 * @param deadline when the whole call ends, in the loop's nanoseconds, if it {@code hasDeadline}
 * @param retries the maximum number of attempts after the first
 */
record BondyCall(long timeoutMillis, boolean hasDeadline, long deadline, int retries) {

  private static final long DEFAULT_TIMEOUT_MILLIS = 30_000;

  /** What {@code timeout: 0} means if the realm has no maximum. */
  private static final long ZERO_TIMEOUT_MILLIS = 600_000;

  private static final int RETRIES_MAX = 100;

  /**
   * Reads a call's options.
   *
   * @param maxMillis the realm's limit for one attempt, and for all attempts of a call together
   * @param needsTimeout false if the router calls or answers, because it has its own time limits
   */
  static BondyCall of(CallOptions options, long now, long maxMillis, boolean needsTimeout) {
    int retries = retries(options);
    long timeout = options.timeoutMillis();
    if (timeout == 0 && (needsTimeout || retries > 0)) {
      long longest = maxMillis == CallTimeouts.TIME_LIMIT_MAX ? ZERO_TIMEOUT_MILLIS : maxMillis;
      timeout = options.hasZeroTimeout() ? longest : DEFAULT_TIMEOUT_MILLIS;
    }
    timeout = Math.min(timeout, maxMillis);
    long total =
        Math.min(BondyOptions.count(options, BondyOptions.DEADLINE), CallTimeouts.TIME_LIMIT_MAX);
    if (retries > 0) {
      total = Math.min(total > 0 ? total : (retries + 1) * timeout, maxMillis);
    }
    return new BondyCall(
        timeout > 0 ? timeout : total,
        total > 0,
        now + TimeUnit.MILLISECONDS.toNanos(total),
        retries);
  }

  /** Returns how often a call asks to be retried. A progressive call is never retried. */
  static int retries(CallOptions options) {
    return options.progress() || options.receiveProgress()
        ? 0
        : (int) Math.min(BondyOptions.count(options, BondyOptions.RETRIES), RETRIES_MAX);
  }

  /** Returns whether both sides allow another attempt after a callee has been invoked. */
  boolean isRetriedAfter(Callee callee) {
    return retries > 0 && BondyOptions.isSet(callee.options, BondyOptions.IDEMPOTENT);
  }

  /** Returns a time, or the deadline if that is earlier. */
  long capped(long time) {
    return hasDeadline && deadline - time < 0 ? deadline : time;
  }

  /** Returns limits for waiting that leave the call to its deadline and to the memory budget. */
  CallPolicy.Waiting waiting(long now) {
    return new CallPolicy.Waiting(
        Duration.ofNanos(deadline - now).plusSeconds(1), Integer.MAX_VALUE);
  }
}
