package io.starling.connectors.oauth;

import java.time.Duration;

/** The issuer has given no token. The message can quote its response, and with it a secret. */
public final class NoToken extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final String callerText;
  private final Duration retryAfter;

  NoToken(String reason, Duration retryAfter) {
    this(reason, reason, retryAfter);
  }

  NoToken(String reason, String callerText, Duration retryAfter) {
    super(reason, null, false, false);
    this.callerText = callerText;
    this.retryAfter = retryAfter;
  }

  /** Returns the reason without the issuer's address. */
  public String callerText() {
    return callerText;
  }

  /** Returns how long it takes until the issuer is asked again. */
  public Duration retryAfter() {
    return retryAfter;
  }
}
