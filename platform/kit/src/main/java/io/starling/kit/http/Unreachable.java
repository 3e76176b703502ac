package io.starling.kit.http;

import io.starling.wamp.text.FailureText;
import java.io.IOException;

/** A request was never sent, because connecting failed or the circuit breaker is open. */
public final class Unreachable extends IOException {

  private static final long serialVersionUID = 1;

  private final boolean isBreakerOpen;

  private Unreachable(String message, Throwable cause, boolean isBreakerOpen) {
    super(message, cause);
    this.isBreakerOpen = isBreakerOpen;
  }

  static Unreachable notConnected(Throwable cause) {
    return new Unreachable(FailureText.of(cause), cause, false);
  }

  static Unreachable breakerOpen(Throwable cause) {
    return new Unreachable("the circuit breaker is open: " + FailureText.of(cause), cause, true);
  }

  /** Returns whether the service was not even tried, so that it may have recovered. */
  public boolean isBreakerOpen() {
    return isBreakerOpen;
  }
}
