package io.starling.router.dealer;

import io.starling.router.realm.Errors;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/** What a caller is told when the callee's session ends before it has answered. */
enum Departure {
  OF_CALLEE(WampUris.CANCELED, "the callee left, and may have carried out the call"),

  /** A callee of last resort is the way to other callees, which are still there. */
  OF_LAST_RESORT(
      WampUris.NETWORK_FAILURE,
      "the bridge to the callee has broken, and the callee may have carried out the call");

  private final Uri error;
  private final String text;

  Departure(Uri error, String text) {
    this.error = error;
    this.text = text;
  }

  static Departure of(@Nullable Callee callee) {
    return callee != null && callee.options.isLastResort() ? OF_LAST_RESORT : OF_CALLEE;
  }

  Uri error() {
    return error;
  }

  Payload payload() {
    return Errors.dispatchedUnknown(text);
  }
}
