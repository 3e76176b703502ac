package io.starling.openid.provider;

/** A login, or its refresh, has failed for good. The message is safe to show to the user. */
public final class LoginRefused extends Exception {

  private static final long serialVersionUID = 1;

  private final String detail;

  public LoginRefused(String reason) {
    this(reason, "");
  }

  /** Creates a refusal with a detail that only operators see, after the reason. */
  LoginRefused(String reason, String detail) {
    super(reason, null, false, false);
    this.detail = detail;
  }

  public String forOperator() {
    return reason() + detail;
  }

  public String reason() {
    return String.valueOf(getMessage());
  }
}
