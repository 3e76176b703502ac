package io.starling.client.session;

import io.starling.wamp.message.Error;
import io.starling.wamp.message.Message;

/**
 * Receives a request's outcome: exactly one method is called, once. A payload is valid only during
 * that call.
 *
 * @param <R> the success reply
 */
public interface RequestListener<R extends Message> {

  /** Called when the request has succeeded. */
  void answered(R reply);

  /** Called when the router refused. */
  void refused(Error error);

  /** Called when the session has ended before the reply. */
  void lost(SessionEnd end);
}
