package io.starling.kit.attempt;

import io.starling.router.port.CallOutcome.Failure;
import io.starling.router.port.ServiceCall;
import io.starling.settings.Durations;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the error of an attempt means.
 *
 * @param isTransient whether the error is retried even where a worker's own errors are final
 * @param afterMillis the pause that the worker asks for; 0 to follow the schedule
 * @param notBeforeMillis the shortest pause; 0 for none
 */
public record Verdict(Cause cause, boolean isTransient, long afterMillis, long notBeforeMillis) {

  public static final Uri REJECT = Uri.of("starling.error.reject");
  public static final Uri RETRY = Uri.of("starling.error.retry");

  /** Pauses a consumer before any rule applies. For a task, it is an ordinary error. */
  public static final Uri PAUSE = Uri.of("starling.error.pause");

  private static final Set<Uri> TRANSIENT =
      Set.of(
          RETRY,
          WampUris.CANCELED,
          WampUris.UNAVAILABLE,
          WampUris.NETWORK_FAILURE,
          WampUris.NO_AVAILABLE_CALLEE);

  /** Why an attempt has ended without a result. */
  public enum Cause {
    /** No retry can succeed. */
    REJECTION,
    /** The worker has returned an error, or has taken too long. */
    ERROR,
    /** The worker or its node has disappeared. Any of the worker's jobs can be the reason. */
    CRASH,
    /** The worker has stopped on purpose, as in a deployment. */
    DEPARTURE
  }

  /** Returns the verdict on an attempt that its caller has ended. */
  public static Verdict of(Cause cause) {
    return new Verdict(cause, cause != Cause.REJECTION, 0, 0);
  }

  /** Reads the error of a call. An undelivered call is no attempt, and has no verdict. */
  public static Verdict of(Failure failure) {
    return new Verdict(
        causeOf(failure),
        TRANSIENT.contains(failure.error()),
        failure.error().equals(RETRY) ? millis(after(failure)) : 0,
        notBeforeMillis(failure));
  }

  private static Cause causeOf(Failure failure) {
    if (failure.error().equals(REJECT) || isUnreadable(failure)) {
      return Cause.REJECTION;
    }
    if (!"unknown".equals(failure.kwargs().get("dispatched"))) {
      return Cause.ERROR;
    }
    return Boolean.TRUE.equals(failure.kwargs().get(Failure.ORDERLY))
        ? Cause.DEPARTURE
        : Cause.CRASH;
  }

  /** Returns the least delay that a rate limit or a service's {@code Retry-After} asks for. */
  private static long notBeforeMillis(Failure failure) {
    return failure.kwargs().get("retry_after_ms") instanceof Number millis
        ? Math.clamp(millis.longValue(), 0, RetrySchedule.DELAY_MAX.toMillis())
        : 0;
  }

  /** The router could not parse the event for a procedure of its own, such as a webhook. */
  private static boolean isUnreadable(Failure failure) {
    return Boolean.TRUE.equals(failure.kwargs().get(ServiceCall.UNREADABLE));
  }

  /** Some libraries cannot send keyword arguments with an error, so a dict argument works too. */
  private static @Nullable Object after(Failure failure) {
    Object after = failure.kwargs().get("after");
    for (Object argument : failure.args()) {
      if (after == null && argument instanceof Map<?, ?> dict) {
        after = dict.get("after");
      }
    }
    return after;
  }

  /** Reads seconds or a duration such as {@code 90s}. The lower limit prevents a busy loop. */
  private static long millis(@Nullable Object after) {
    String text = String.valueOf(after);
    try {
      double millis =
          after instanceof Number || text.matches("[\\d.]{1,20}")
              ? 1_000 * Double.parseDouble(text)
              : Durations.parse(text).toMillis();
      return millis >= 0 ? Math.clamp((long) millis, 100, RetrySchedule.DELAY_MAX.toMillis()) : 0;
    } catch (IllegalArgumentException | ArithmeticException invalid) {
      return 0;
    }
  }
}
