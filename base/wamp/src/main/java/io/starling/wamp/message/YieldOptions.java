package io.starling.wamp.message;

import org.jspecify.annotations.Nullable;

/**
 * The options of YIELD.
 *
 * @param progress whether more results follow
 * @param passthru payload passthru attributes, or null
 */
public record YieldOptions(boolean progress, @Nullable Passthru passthru) {

  /** The shared instance for empty options. */
  public static final YieldOptions DEFAULT = new YieldOptions(false, null);

  private static final YieldOptions PROGRESS = new YieldOptions(true, null);

  /** Returns a shared instance if there are no passthru attributes. */
  public static YieldOptions of(boolean progress, @Nullable Passthru passthru) {
    if (passthru != null) {
      return new YieldOptions(progress, passthru);
    }
    return progress ? PROGRESS : DEFAULT;
  }
}
