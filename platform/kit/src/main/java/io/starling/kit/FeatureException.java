package io.starling.kit;

/**
 * A feature cannot start as it is configured. The message names the key, and tells all that an
 * operator needs.
 */
public final class FeatureException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Makes it. */
  public FeatureException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Makes one that has no further cause. */
  public FeatureException(String message) {
    super(message);
  }
}
