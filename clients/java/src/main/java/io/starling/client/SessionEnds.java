package io.starling.client;

import io.starling.client.session.SessionEnd;
import io.starling.client.transport.NotConnectedException;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.util.Set;

/** What the end of a session means for requests and for reconnecting. */
final class SessionEnds {

  /** ABORT reasons that a retry would only repeat. */
  private static final Set<Uri> FINAL_REASONS =
      Set.of(
          WampUris.INVALID_URI,
          WampUris.PROTOCOL_VIOLATION,
          WampUris.NOT_AUTHORIZED,
          WampUris.NO_SUCH_ROLE,
          WampUris.NO_MATCHING_AUTH_METHOD,
          WampUris.AUTHENTICATION_DENIED,
          WampUris.AUTHENTICATION_REQUIRED,
          Uri.of("wamp.error.no_such_principal"),
          Uri.of("wamp.error.no_auth_method"));

  private SessionEnds() {}

  /** Returns the exception that requests and listeners get. */
  static RuntimeException exception(SessionEnd end) {
    return switch (end) {
      case SessionEnd.Aborted aborted ->
          new AbortException(aborted.reason().text(), aborted.message());
      case SessionEnd.ClosedByRouter closed ->
          ConnectionException.closedByRouter(closed.reason().text(), closed.message());
      case SessionEnd.Left ignored -> new ConnectionException("the client left the realm");
      case SessionEnd.TransportLost lost ->
          new ConnectionException(
              switch (lost.cause()) {
                case null -> "the connection was lost";
                case NotConnectedException failure -> String.valueOf(failure.getMessage());
                case Throwable cause -> "the connection was lost: " + FailureText.of(cause);
              },
              lost.cause());
      case SessionEnd.Violated violated ->
          new ConnectionException("the router violated the protocol: " + violated.text());
    };
  }

  /** Explains a login that ended without a reason, which is how Starling postpones one. */
  static RuntimeException firstLoginException(SessionEnd end) {
    return end instanceof SessionEnd.TransportLost lost && lost.cause() == null
        ? new ConnectionException(
            "the connection was lost during the login; the node may be busy, waiting for its"
                + " cluster, or unable to reach its authenticator. Try again, or use another node")
        : exception(end);
  }

  static boolean isUnknownRealm(SessionEnd end) {
    return end instanceof SessionEnd.Aborted aborted
        && aborted.reason().equals(WampUris.NO_SUCH_REALM);
  }

  static boolean isWorthRetrying(SessionEnd end, boolean isRecovering) {
    return switch (end) {
      case SessionEnd.Aborted aborted -> !FINAL_REASONS.contains(aborted.reason());
      case SessionEnd.ClosedByRouter closed ->
          isRecovering || !closed.reason().equals(WampUris.KILLED);
      case SessionEnd.TransportLost ignored -> true;
      case SessionEnd.Left ignored -> false;
      case SessionEnd.Violated ignored -> false;
    };
  }
}
