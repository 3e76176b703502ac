package io.starling.wamp.message;

import org.jspecify.annotations.Nullable;

/**
 * The details of ERROR.
 *
 * @param passthru payload passthru attributes, or null
 * @param isUndelivered whether the router knows that no callee got the call; it is never
 *     serialized, so a callee cannot forge it
 */
public record ErrorDetails(@Nullable Passthru passthru, boolean isUndelivered) {

  /** The shared instance for empty details. */
  public static final ErrorDetails DEFAULT = new ErrorDetails(null, false);

  /** The details of a call that no callee got. */
  public static final ErrorDetails UNDELIVERED = new ErrorDetails(null, true);

  /** Returns {@link #DEFAULT} if there are no passthru attributes. */
  public static ErrorDetails of(@Nullable Passthru passthru) {
    return passthru == null ? DEFAULT : new ErrorDetails(passthru, false);
  }
}
