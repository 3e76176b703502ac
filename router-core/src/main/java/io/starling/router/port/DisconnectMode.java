package io.starling.router.port;

/** How clients learn that the router stops. */
public enum DisconnectMode {
  /** With GOODBYE, as WAMP specifies. Several client libraries do not reconnect after it. */
  GOODBYE,

  /**
   * The connection closes as if the router had crashed, so all client libraries reconnect. Sessions
   * of strict realms, and resumable sessions, still get GOODBYE.
   */
  HANG_UP
}
