package io.starling.transport.http;

import io.netty.handler.codec.http.HttpResponse;

/**
 * Follows the response to one request, whichever code writes it.
 *
 * <p>Threads: called on the connection's loop.
 */
public interface ResponseWatcher {

  /** Called before the response's head is written. It may add headers. */
  void begins(HttpResponse head);

  /**
   * Called once, also for a request that gets no response.
   *
   * @param isComplete whether the whole response was handed to the network
   */
  void ended(boolean isComplete);
}
