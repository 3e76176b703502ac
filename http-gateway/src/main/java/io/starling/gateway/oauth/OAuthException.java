package io.starling.gateway.oauth;

/** A request for a token is refused (RFC 6749, section 5.2). */
public final class OAuthException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final String error;

  /**
   * Creates a refusal.
   *
   * @param error the RFC's error code, such as {@code invalid_grant}
   */
  public OAuthException(String error, String text) {
    super(text, null, false, false);
    this.error = error;
  }

  public String error() {
    return error;
  }

  /** Returns the {@code error_description}. */
  public String text() {
    return String.valueOf(getMessage());
  }
}
