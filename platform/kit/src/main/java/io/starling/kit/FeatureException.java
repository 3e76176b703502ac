package io.starling.kit;

/**
 * A feature cannot start with its configuration. The message names the key, and has all that an
 * operator needs.
 */
public final class FeatureException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public FeatureException(String message, Throwable cause) {
    super(message, cause);
  }

  public FeatureException(String message) {
    super(message);
  }
}
