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

  private enum Outcome {
    NONE,
    SUCCEEDED,
    CONNECTED,
    FAILED
  }

  private record Exchange(Outcome outcome, long nanos, @Nullable String failure) {}

  /** How long a partner can stay silent, and the problem after that time. */
  private record Silence(Duration limit, String problem) {}

  private final @Nullable Silence silence;
  private final LongSupplier clock;
  private volatile Exchange latest;

  private Contact(@Nullable Silence silence, LongSupplier clock) {
    this.silence = silence;
    this.clock = clock;
    this.latest = new Exchange(Outcome.NONE, clock.getAsLong(), null);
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
    latest = new Exchange(Outcome.SUCCEEDED, clock.getAsLong(), null);
  }

  /**
   * Records a success that stays valid until the next failure. Use it only for a connection whose
   * heartbeats make it fail when the partner is silent.
   */
  public void connected() {
    latest = new Exchange(Outcome.CONNECTED, clock.getAsLong(), null);
  }

  /**
   * Records a failure.
   *
   * @param cause without secrets
   */
  public void failed(String cause) {
    latest = new Exchange(Outcome.FAILED, clock.getAsLong(), cause);
  }

  /** Returns the current failure or silence; null if there is none. */
  public @Nullable String problem() {
    Exchange last = latest;
    Duration age = Duration.ofNanos(clock.getAsLong() - last.nanos);
    if (silence == null) {
      return age.compareTo(FAILURE_KEPT) < 0 ? last.failure : null;
    }
    return switch (last.outcome) {
      case FAILED -> last.failure;
      case CONNECTED -> null;
      case NONE, SUCCEEDED -> age.compareTo(silence.limit) < 0 ? null : silence.problem;
    };
  }

  boolean isAwaitingFirstAnswer() {
    return silence != null && latest.outcome == Outcome.NONE;
  }
}
