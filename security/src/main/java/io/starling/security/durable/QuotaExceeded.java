package io.starling.security.durable;

/** A change was refused because it would store more than a limit allows. Nothing was changed. */
public final class QuotaExceeded extends RuntimeException {

  private static final long serialVersionUID = 1;

  /** Has no stack trace, because clients can cause it at will. */
  QuotaExceeded(String message) {
    super(message, null, false, false);
  }
}
