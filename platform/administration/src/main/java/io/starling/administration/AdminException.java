package io.starling.administration;

import io.starling.router.port.CallOutcome;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** An administrative call was refused, and nothing was changed. */
public final class AdminException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final String code;
  private final transient @Nullable Remedy remedy;

  /**
   * Creates a refusal without a remedy.
   *
   * @param code the last component of the error's URI
   * @param text a human-readable message, without secrets
   */
  public AdminException(String code, String text) {
    this(code, text, null);
  }

  /** Creates a refusal that the caller can get past. */
  public AdminException(String code, String text, @Nullable Remedy remedy) {
    super(text, null, false, false);
    this.code = code;
    this.remedy = remedy;
  }

  /**
   * Returns a refusal that the keyword {@code force} overrides.
   *
   * @param reason such as "this seek would discard 3 events"
   */
  public static AdminException unforced(String reason) {
    return unforced(reason + ". Use --force to do it anyway", reason);
  }

  /** Like {@link #unforced(String)}, with a message of its own. */
  public static AdminException unforced(String text, String reason) {
    return new AdminException(INVALID_ARGUMENT, text, Remedy.force(reason));
  }

  /** Returns an {@code invalid_argument} error. */
  public static AdminException invalid(String text) {
    return new AdminException(INVALID_ARGUMENT, text);
  }

  /** Returns the error for a part of the cluster that cannot answer now. A retry can succeed. */
  public static AdminException unavailable(String text) {
    return new AdminException("unavailable", text);
  }

  /** Converts a failed call to the router. */
  static AdminException of(CallOutcome.Failure failure) {
    String error = failure.error().text();
    Object text = failure.args().isEmpty() ? error : failure.args().getFirst();
    return new AdminException(error.substring(error.lastIndexOf('.') + 1), String.valueOf(text));
  }

  /** Maps to the standard WAMP error. */
  static final String INVALID_ARGUMENT = "invalid_argument";

  /** Maps to the standard WAMP error. */
  public static final String NOT_AUTHORIZED = "not_authorized";

  /** The response exceeds the caller's size limit. Maps to the standard WAMP error. */
  static final String TOO_LONG = "payload_size_exceeded";

  /** The change could not be stored, so nothing has changed. */
  static final String STORAGE_FAILED = "storage_failed";

  /** The audit log is required, but cannot be written. */
  static final String AUDIT_FAILED = "audit_failed";

  String code() {
    return code;
  }

  boolean needsForce() {
    return remedy != null && remedy.isForce();
  }

  @Nullable Remedy remedy() {
    return remedy;
  }

  boolean isAboutMissingObject() {
    return code.startsWith("no_such_") || code.equals("not_found");
  }

  String text() {
    return String.valueOf(getMessage());
  }

  /** Returns a copy with a transformed message and remedy. */
  public AdminException reworded(UnaryOperator<String> wording) {
    return new AdminException(
        code, wording.apply(text()), remedy == null ? null : remedy.reworded(wording));
  }

  /** Returns a copy whose message starts with the affected item. */
  public AdminException about(String item) {
    return reworded(text -> item + ": " + text);
  }
}
