package io.starling.client.session;

import io.starling.wamp.message.Result;
import io.starling.wamp.uri.Uri;

/** Receives any number of progressive results, and then exactly one outcome of a call. */
public interface CallListener extends RequestListener<Result> {

  /** Called for each progressive result. */
  void progressed(Result result);

  /**
   * Called when the client ends the call itself, because the router does not support cancellation
   * or timeouts.
   *
   * @param error {@code wamp.error.canceled} or {@code wamp.error.timeout}
   */
  void endedHere(Uri error);
}
