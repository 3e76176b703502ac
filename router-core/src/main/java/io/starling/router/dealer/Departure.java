package io.starling.router.dealer;

import io.starling.router.realm.Errors;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/** The caller's error when the callee's session ends before it has answered. */
record Departure(Uri error, Payload payload) {

  private static final Departure OF_CALLEE =
      new Departure(
          WampUris.CANCELED,
          Errors.dispatchedUnknown("the callee left, and may have executed the call"));

  private static final Departure ORDERLY =
      new Departure(
          WampUris.CANCELED, Errors.leftOrderly("the callee left, and may have executed the call"));

  /** A last-resort callee only forwards calls, so the real callees still exist. */
  private static final Departure OF_LAST_RESORT =
      new Departure(
          WampUris.NETWORK_FAILURE,
          Errors.dispatchedUnknown(
              "the bridge to the callee disconnected, and the callee may have executed"
                  + " the call"));

  static Departure of(@Nullable Callee callee) {
    if (callee != null && callee.options.isLastResort()) {
      return OF_LAST_RESORT;
    }
    return callee != null && callee.isRetiring ? ORDERLY : OF_CALLEE;
  }
}
