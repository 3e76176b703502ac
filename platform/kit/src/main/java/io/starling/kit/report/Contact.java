package io.starling.kit.report;

import io.starling.wamp.text.DurationText;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A job's latest exchange with another system, as {@link Evidence} for the job's state. Only a
 * success clears a failure; a new attempt does not.
 *
 * <p>Threads: safe for all.
 */
public final class Contact {
  /** A job that sends only on demand has no work after this long, and cannot see a repair. */
  private static final Duration FAILURE_KEPT = Duration.ofMinutes(5);

  /**
   * With a request's usual timeout of 30 seconds, this reports a silent partner within a minute.
   */
  private static final Duration GRACE = Duration.ofSeconds(15);

  /** Many rate limits are quotas per minute, so shorter throttling is normal. */
  private static final Duration THROTTLING_MAX = Duration.ofMinutes(1);

  private enum Outcome {
    NONE,
    SUCCEEDED,
    CONNECTED,
    THROTTLED,
    FAILED
  }

  /** A failure is reported from {@code reportFrom}. Both times are values of the clock. */
  private record Exchange(Outcome outcome, long at, @Nullable String failure, long reportFrom) {}

  /** How long a partner can stay silent, and the problem after that time. */
  private record Silence(Duration limit, String problem) {}

  private final @Nullable Silence silence;
  private final LongSupplier clock;
  private volatile Exchange latest;

  private Contact(@Nullable Silence silence, LongSupplier clock) {
    this.silence = silence;
    this.clock = clock;
    this.latest = new Exchange(Outcome.NONE, clock.getAsLong(), null, 0);
  }

  /**
   * Returns the contact of a job that needs its partner even without work, as every receiver does.
   * The job is blocked until its first success, and whenever the next success is overdue.
   *
   * @param partner starts a sentence, such as {@code the database}
   * @param period the job's own pause between two exchanges
   * @param clock such as {@link System#nanoTime}
   */
  public static Contact continuous(String partner, Duration period, LongSupplier clock) {
    String problem = partner + " has not answered for " + DurationText.of(Evidence.PATIENCE);
    return new Contact(new Silence(Evidence.PATIENCE.plus(period), problem), clock);
  }

  /** Returns the contact of a job that only sends requests on demand, each with a timeout. */
  public static Contact onDemand(LongSupplier clock) {
    return new Contact(null, clock);
  }

  /** Records that the partner has accepted a request. The absence of an error is not enough. */
  public void succeeded() {
    if (silence != null || latest.outcome != Outcome.SUCCEEDED) { // Senders call it for each item.
      set(Outcome.SUCCEEDED, null);
    }
  }

  /**
   * Records a success that stays valid until the next failure. Use it only for a connection whose
   * heartbeats make it fail when the partner is silent.
   */
  public void connected() {
    set(Outcome.CONNECTED, null);
  }

  /**
   * Records a failure.
   *
   * @param cause without secrets
   */
  public void failed(String cause) {
    set(Outcome.FAILED, cause);
  }

  /**
   * Records a failure that may concern only one request. It is reported unless a success follows
   * within 15 seconds.
   */
  public synchronized void requestFailed(String cause) {
    long now = clock.getAsLong();
    Exchange last = latest;
    boolean continues = last.outcome == Outcome.FAILED && now - last.at < FAILURE_KEPT.toNanos();
    long reportFrom = continues ? last.reportFrom : now + GRACE.toNanos();
    latest = new Exchange(Outcome.FAILED, now, cause, reportFrom);
  }

  /**
   * Records that a rate limit has refused a request. That is a failure only if the partner was
   * already failing, or has accepted nothing since such a refusal over a minute ago.
   */
  public synchronized void throttled(String cause) {
    Exchange last = latest;
    if (last.outcome == Outcome.FAILED) {
      requestFailed(cause);
    } else if (last.outcome != Outcome.THROTTLED) {
      set(Outcome.THROTTLED, null);
    } else if (clock.getAsLong() - last.at > THROTTLING_MAX.toNanos()) {
      failed(cause);
    }
  }

  private synchronized void set(Outcome outcome, @Nullable String failure) {
    long now = clock.getAsLong();
    latest = new Exchange(outcome, now, failure, now);
  }

  /** Returns the current failure or silence; null if there is none. */
  public @Nullable String problem() {
    Exchange last = latest;
    long now = clock.getAsLong();
    Duration age = Duration.ofNanos(now - last.at);
    String failure = now - last.reportFrom >= 0 ? last.failure : null;
    if (silence == null) {
      return age.compareTo(FAILURE_KEPT) < 0 ? failure : null;
    }
    return switch (last.outcome) {
      case FAILED -> failure;
      case CONNECTED -> null;
      case NONE, SUCCEEDED, THROTTLED -> age.compareTo(silence.limit) < 0 ? null : silence.problem;
    };
  }

  boolean isAwaitingFirstAnswer() {
    return silence != null && latest.outcome == Outcome.NONE;
  }
}
