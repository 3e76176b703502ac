package io.starling.administration;

import io.starling.router.port.CallOutcome;

/** An administrative call cannot be carried out; nothing was changed. */
public final class AdminException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final String code;
  private final boolean needsForce;

  /**
   * Makes one.
   *
   * @param code the last component of the error's URI
   * @param text for people, without secrets
   */
  public AdminException(String code, String text) {
    this(code, text, false);
  }

  private AdminException(String code, String text, boolean needsForce) {
    super(text, null, false, false);
    this.code = code;
    this.needsForce = needsForce;
  }

  /** Returns the refusal of a document that the keyword {@code force} would let pass. */
  public static AdminException unforced(String text) {
    return new AdminException(INVALID_ARGUMENT, text, true);
  }

  /** Returns the refusal of an argument. */
  public static AdminException invalid(String text) {
    return new AdminException(INVALID_ARGUMENT, text);
  }

  /** Returns the error for a part of the cluster that cannot answer now. A retry can succeed. */
  public static AdminException unavailable(String text) {
    return new AdminException("unavailable", text);
  }

  /** Returns what the router has refused. */
  static AdminException of(CallOutcome.Failure failure) {
    String error = failure.error().text();
    Object text = failure.args().isEmpty() ? error : failure.args().getFirst();
    return new AdminException(error.substring(error.lastIndexOf('.') + 1), String.valueOf(text));
  }

  /** Answered with the error of WAMP. */
  static final String INVALID_ARGUMENT = "invalid_argument";

  /** Answered with the error of WAMP. */
  public static final String NOT_AUTHORIZED = "not_authorized";

  /** The answer is longer than the caller takes; answered with the error of WAMP. */
  static final String TOO_LONG = "payload_size_exceeded";

  /** The change could not be kept, so nothing has changed. */
  static final String STORAGE_FAILED = "storage_failed";

  /** The audit log cannot be written, and has to be. */
  static final String AUDIT_FAILED = "audit_failed";

  String code() {
    return code;
  }

  boolean needsForce() {
    return needsForce;
  }

  boolean isAboutMissingObject() {
    return code.startsWith("no_such_") || code.equals("not_found");
  }

  String text() {
    return String.valueOf(getMessage());
  }

  /** Returns the same error, with another message. */
  public AdminException reworded(String text) {
    return new AdminException(code, text, needsForce);
  }

  /** Returns the same error, with a message that starts with the item that it is about. */
  public AdminException about(String item) {
    return reworded(item + ": " + text());
  }
}
