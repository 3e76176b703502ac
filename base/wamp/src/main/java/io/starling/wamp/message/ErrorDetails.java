package io.starling.wamp.message;

import org.jspecify.annotations.Nullable;

/**
 * The details of ERROR.
 *
 * @param passthru payload passthru attributes, or null
 * @param isUndelivered whether the router says that no callee got the call; neither written nor
 *     read, so that no callee can say it
 */
public record ErrorDetails(@Nullable Passthru passthru, boolean isUndelivered) {

  /** Nothing given: what most messages have, shared. */
  public static final ErrorDetails DEFAULT = new ErrorDetails(null, false);

  /** The details of a call that no callee got. */
  public static final ErrorDetails UNDELIVERED = new ErrorDetails(null, true);

  /** Returns {@link #DEFAULT} where there are no passthru attributes. */
  public static ErrorDetails of(@Nullable Passthru passthru) {
    return passthru == null ? DEFAULT : new ErrorDetails(passthru, false);
  }
}
