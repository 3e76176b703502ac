package io.starling.wamp.retry;

import io.starling.wamp.text.DurationText;
import java.time.Duration;

/**
 * Stops requests to a partner that keeps failing, and uses a real request to probe for recovery.
 *
 * <pre>
 *   CLOSED --consecutive failures--> OPEN --open time, then a request--> HALF_OPEN
 *   HALF_OPEN --failure--> OPEN          any state --success--> CLOSED
 * </pre>
 *
 * <p>A probe whose outcome is never reported blocks nothing: the next one is admitted after another
 * open time. Times are nanoseconds of a monotonic clock.
 *
 * <p>Thread-safe. While the partner is healthy, a request costs two volatile reads.
 */
public final class CircuitBreaker {

  /** Whether requests are admitted. */
  public enum State {
    /** All requests are admitted. */
    CLOSED,
    /** Requests are refused. */
    OPEN,
    /** One probe has been admitted, and other requests are refused. */
    HALF_OPEN
  }

  private final int threshold;
  private final long openNanos;
  private volatile State state = State.CLOSED;
  private volatile int failures;
  private volatile long nextProbe;

  /**
   * Creates a closed breaker.
   *
   * @param threshold the number of consecutive failures that opens it, at least 1
   * @param openTime the time between probes, positive
   */
  public CircuitBreaker(int threshold, Duration openTime) {
    if (threshold < 1 || !openTime.isPositive()) {
      throw new IllegalArgumentException(
          "threshold "
              + threshold
              + " and open time "
              + DurationText.of(openTime)
              + " must both be positive");
    }
    this.threshold = threshold;
    this.openNanos = openTime.toNanos();
  }

  /** Returns whether a request may be sent. An admitted request may be the probe. */
  public boolean admit(long now) {
    return state == State.CLOSED || admitProbe(now);
  }

  private synchronized boolean admitProbe(long now) {
    if (refuses(now)) {
      return false;
    }
    if (state != State.CLOSED) {
      enter(State.HALF_OPEN, now);
    }
    return true;
  }

  /** Returns whether {@link #admit} would refuse a request, without using up the probe. */
  public boolean refuses(long now) {
    return state != State.CLOSED && now - nextProbe < 0;
  }

  /** Reports that the partner has responded. */
  public void succeeded() {
    if (failures > 0) {
      synchronized (this) {
        failures = 0;
        state = State.CLOSED;
      }
    }
  }

  /**
   * Reports a failure. Late failures of requests that were admitted earlier do not delay the probe.
   *
   * @return whether this failure opened a closed breaker
   */
  public synchronized boolean failed(long now) {
    boolean opens = state == State.CLOSED && failures + 1 == threshold;
    failures = Math.min(threshold, failures + 1);
    if (opens || state == State.HALF_OPEN) {
      enter(State.OPEN, now);
    }
    return opens;
  }

  private void enter(State next, long now) {
    nextProbe = now + openNanos;
    state = next;
  }

  /** Returns the current state. An open breaker stays open until a request probes it. */
  public State state() {
    return state;
  }
}
