package io.starling.router.port;

import java.util.Locale;

/** Why the router closes a connection. Metrics report it in the label {@code cause}. */
public enum CloseCause {
  /** The session was closed with GOODBYE, and no new one was opened in time. */
  GOODBYE,
  /** The peer sent ABORT. */
  PEER_ABORT,
  /** The router refused the session with ABORT. */
  REFUSED,
  /** The peer violated the protocol. */
  PROTOCOL_VIOLATION,
  /** No HELLO arrived in time. */
  HELLO_TIMEOUT,
  /** The client did not answer the router's GOODBYE in time. */
  GOODBYE_TIMEOUT,
  /** The session's outbound queue passed its hard limit. */
  SLOW_RECEIVER,
  /** The session kept sending far above a rate limit. */
  FLOOD,
  /** The session was resumed on another connection. */
  RESUMED,
  /** The router failed while handling a message of the session. */
  INTERNAL_ERROR,
  /** The router shuts down. */
  SHUTDOWN,
  /** The router stops or the credential has expired. The client gets no GOODBYE, and reconnects. */
  HANG_UP,
  /** Logins are temporarily impossible. The client gets no ABORT, and reconnects. */
  POSTPONED;

  /** Returns whether the client should see this as a lost connection. */
  public boolean isSilent() {
    return this == HANG_UP || this == POSTPONED;
  }

  /** Returns the value of the metric's label. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
