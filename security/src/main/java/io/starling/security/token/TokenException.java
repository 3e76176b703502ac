package io.starling.security.token;

/**
 * A token is not accepted. The message says why, for the operator; clients are told no more than
 * that it is not accepted. It has no stack trace, because anybody can cause it.
 */
public final class TokenException extends Exception {

  private static final long serialVersionUID = 1;

  private final boolean isOutdated;
  private final boolean isEarly;
  private final boolean isUndecided;

  /**
   * Makes one.
   *
   * @param why without the token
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

  /** Of a token that is good at another time: nobody has guessed anything. */
  public static TokenException outdated(String why) {
    return new TokenException(why, true, false, false);
  }

  /** Of a token that another node may have issued just now, so that it is not known here yet. */
  public static TokenException early(String why) {
    return new TokenException(why, true, true, false);
  }

  /** Of a token whose key is not known, and cannot be asked for just now. */
  public static TokenException undecided(String why) {
    return new TokenException(why, false, false, true);
  }

  /** Returns whether the token was good once, or will be. */
  public boolean isOutdated() {
    return isOutdated;
  }

  /** Returns whether the token may be good in a moment. */
  public boolean isEarly() {
    return isEarly;
  }

  /** Returns whether nobody can tell now if the token is good. */
  public boolean isUndecided() {
    return isUndecided;
  }

  /** Why, for the operator. */
  public String why() {
    return String.valueOf(getMessage());
  }
}
