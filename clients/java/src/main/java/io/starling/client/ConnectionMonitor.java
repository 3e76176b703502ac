package io.starling.client;

import io.starling.client.ConnectionState.Status;
import io.starling.wamp.text.FailureText;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Keeps a client's {@link ConnectionState}, and logs the start and the end of each outage. Any
 * thread can read the state; everything else is confined to the home loop.
 *
 * <p>The details are part of each message, because common log layouts omit key-value pairs.
 */
final class ConnectionMonitor {

  private final Logger log;
  private final ClientConfig config;
  private volatile ConnectionState state = new ConnectionState(Status.CONNECTING, Optional.empty());

  ConnectionMonitor(ClientConfig config, Logger log) {
    this.log = log;
    this.config = config;
  }

  ConnectionState state() {
    return state;
  }

  void connected() {
    if (state.error().isPresent()) {
      String verb = state.status() == Status.CONNECTING ? "connected" : "reconnected";
      log.info("{} to the realm {}", verb, config.realm());
    }
    state = new ConnectionState(Status.CONNECTED, Optional.empty());
  }

  /** Records a lost connection or a failed attempt, after which the client tries again. */
  void interrupted(RuntimeException cause) {
    if (state.error().isEmpty()) {
      log.warn(
          "no connection to the realm {}, retrying: {}", config.realm(), FailureText.of(cause));
    }
    Status status = state.isConnected() ? Status.RECONNECTING : state.status();
    state = new ConnectionState(status, Optional.of(cause));
  }

  /** Logs only if the application relies on reconnection. Otherwise it handles the end itself. */
  void failed(RuntimeException cause) {
    if (state.status() != Status.CONNECTING && config.reconnect().maxAttempts() > 0) {
      log.error("stopped connecting to the realm {}: {}", config.realm(), FailureText.of(cause));
    }
    state = new ConnectionState(Status.FAILED, Optional.of(cause));
  }

  void closed() {
    state = new ConnectionState(Status.CLOSED, Optional.empty());
  }
}
