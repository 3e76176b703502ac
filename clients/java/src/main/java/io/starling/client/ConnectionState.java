package io.starling.client;

import java.util.Optional;

/**
 * Whether a client can reach its router, for example for a health check.
 *
 * @param status the state, with the same meaning as in the TypeScript and Python clients
 * @param error the latest failure; empty if the client is connected or the application closed it
 */
public record ConnectionState(Status status, Optional<RuntimeException> error) {

  /** The states of a client. */
  public enum Status {
    /** The client has not had a session yet. */
    CONNECTING,
    /** The client has a connection and a session. */
    CONNECTED,
    /** The client is offline, and tries to resume its session or to open a new one. */
    RECONNECTING,
    /** The application has closed the client. This state is final. */
    CLOSED,
    /** The login was refused, or the reconnect policy has given up. This state is final. */
    FAILED
  }

  /** Returns whether the status is {@link Status#CONNECTED}. */
  public boolean isConnected() {
    return status == Status.CONNECTED;
  }
}
