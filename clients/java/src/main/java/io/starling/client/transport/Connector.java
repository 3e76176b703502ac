package io.starling.client.transport;

import java.io.IOException;
import java.time.Duration;

/** Makes connections to one router. */
public interface Connector {

  /**
   * Starts to connect. The listener's next call is {@link TransportListener#opened} or {@link
   * TransportListener#closed}, always on the home loop.
   */
  void connect(TransportListener listener);

  /** Returns the exception for a connection that did not open within this timeout. */
  IOException unanswered(Duration limit);
}
