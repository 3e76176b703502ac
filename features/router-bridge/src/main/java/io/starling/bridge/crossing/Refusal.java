package io.starling.bridge.crossing;

import io.starling.client.WampException;
import io.starling.router.port.RefusalKind;
import io.starling.wamp.text.FailureText;
import java.time.Duration;

/**
 * Why a publication failed.
 *
 * @param text the error, for operators
 * @param retryAfter how long the router asks the publisher to wait; zero if it does not say
 */
record Refusal(Cause cause, RefusalKind kind, String text, Duration retryAfter) {

  /** Where a publication has failed. */
  enum Cause {
    /** The session has ended. */
    DISCONNECTED,
    /** The session's serializer cannot encode the event. */
    UNREPRESENTABLE,
    /** The router has answered with an error. */
    ERROR
  }

  /** Error messages come from another router and end up in alarms. */
  private static final int TEXT_MAX = 500;

  static Refusal of(Throwable failure) {
    String message = FailureText.of(failure);
    String text = message.substring(0, Math.min(message.length(), TEXT_MAX));
    return switch (failure) {
      case WampException error ->
          new Refusal(
              Cause.ERROR,
              RefusalKind.of(error.uri(), error.kwargs()),
              text,
              error.kwargs().get("retry_after_ms") instanceof Long millis
                  ? Duration.ofMillis(Math.clamp(millis, 0, Duration.ofMinutes(1).toMillis()))
                  : Duration.ZERO);
      case IllegalArgumentException _ ->
          new Refusal(Cause.UNREPRESENTABLE, RefusalKind.INVALID, text, Duration.ZERO);
      default -> new Refusal(Cause.DISCONNECTED, RefusalKind.UNAVAILABLE, text, Duration.ZERO);
    };
  }

  /** Returns whether the receiver only wants the events more slowly. */
  boolean isBackpressure() {
    return kind == RefusalKind.RATE_LIMITED || kind == RefusalKind.OUT_OF_ORDER;
  }

  /**
   * Returns whether the event itself is the problem, so that retrying it is unlikely to help. A
   * missing grant affects a whole entry, whose events wait for it.
   */
  boolean isPoison() {
    return !kind.isTransient()
        && kind.effect() != RefusalKind.Effect.DELIVERED
        && kind != RefusalKind.FORBIDDEN;
  }
}
