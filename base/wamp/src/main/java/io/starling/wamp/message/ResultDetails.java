package io.starling.wamp.message;

import org.jspecify.annotations.Nullable;

/**
 * The details of RESULT.
 *
 * @param progress whether more results follow
 * @param passthru payload passthru attributes, or null
 */
public record ResultDetails(boolean progress, @Nullable Passthru passthru) {

  /** The shared instance for empty details. */
  public static final ResultDetails DEFAULT = new ResultDetails(false, null);

  private static final ResultDetails PROGRESS = new ResultDetails(true, null);

  /** Returns a shared instance if there are no passthru attributes. */
  public static ResultDetails of(boolean progress, @Nullable Passthru passthru) {
    if (passthru != null) {
      return new ResultDetails(progress, passthru);
    }
    return progress ? PROGRESS : DEFAULT;
  }
}
