package io.starling.kit.session;

import io.starling.client.session.RequestListener;
import io.starling.client.session.SessionEnd;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Message;

/**
 * A listener that ignores the outcome of a request.
 *
 * @param ended runs when the request has ended
 */
@SuppressWarnings("exports") // Only modules that can read client sessions use it.
public record Unheard<T extends Message>(Runnable ended) implements RequestListener<T> {

  /** Creates a listener that does nothing. */
  public Unheard() {
    this(() -> {});
  }

  @Override
  public void answered(T reply) {
    ended.run();
  }

  @Override
  public void refused(Error error) {
    ended.run();
  }

  @Override
  public void lost(SessionEnd end) {}
}
