package io.starling.kit.http;

import java.io.IOException;

/** A request was never sent, because connecting failed or the circuit breaker is open. */
public final class Unreachable extends IOException {

  private static final long serialVersionUID = 1;

  Unreachable(String message, Throwable cause) {
    super(message, cause);
  }
}
