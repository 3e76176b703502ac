package io.starling.security.token;

/**
 * A token was refused. The message is for the operator; clients learn only of the refusal. It has
 * no stack trace, because any client can cause it.
 */
public final class TokenException extends Exception {

  private static final long serialVersionUID = 1;

  private final boolean isOutdated;
  private final boolean isEarly;
  private final boolean isUndecided;

  /**
   * Creates the refusal of an invalid token.
   *
   * @param why must not contain the token
   */
  public TokenException(String why) {
    this(why, false, false, false);
  }

  private TokenException(String why, boolean isOutdated, boolean isEarly, boolean isUndecided) {
    super(why, null, false, false);
    this.isOutdated = isOutdated;
    this.isEarly = isEarly;
    this.isUndecided = isUndecided;
  }

  /** For a token that was or will be valid, and so is not a guess. */
  public static TokenException outdated(String why) {
    return new TokenException(why, true, false, false);
  }

  /** For a new token that may still be replicating from another node. */
  public static TokenException early(String why) {
    return new TokenException(why, true, true, false);
  }

  /** For a token whose key is unknown, and cannot be fetched now. */
  public static TokenException undecided(String why) {
    return new TokenException(why, false, false, true);
  }

  /** Returns whether the token was or will be valid. */
  public boolean isOutdated() {
    return isOutdated;
  }

  /** Returns whether an immediate retry may succeed. */
  public boolean isEarly() {
    return isEarly;
  }

  /** Returns whether the token cannot be checked now. */
  public boolean isUndecided() {
    return isUndecided;
  }

  /** Why, for the operator. */
  public String why() {
    return String.valueOf(getMessage());
  }
}
