package io.starling.router.session;

import io.starling.router.port.CloseCause;
import io.starling.router.port.Counter;
import io.starling.router.port.DisconnectMode;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.serializer.Conformance;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * A state of a connection's state machine. By default there is no session, and any error closes the
 * connection.
 *
 * <p>Threads: belongs to the connection's loop.
 */
abstract class Phase {

  final Connection connection;

  Phase(Connection connection) {
    this.connection = connection;
  }

  /** Returns the session, with or without a transport; null when there is none. */
  @Nullable Session session() {
    return null;
  }

  /** Returns whether further messages and errors are ignored. */
  boolean isClosed() {
    return false;
  }

  /** See {@link Connection#isJoining}. */
  boolean isJoining() {
    return false;
  }

  boolean isIn(LocalRealm realm) {
    Session present = session();
    return present != null && present.isIn(realm);
  }

  Conformance conformance() {
    return Conformance.STRICT;
  }

  void receive(Message message) {}

  void violated(ProtocolViolation violation) {
    connection.tell(violation);
    connection.loop.count(Counter.PROTOCOL_VIOLATIONS);
    connection.abort(WampUris.PROTOCOL_VIOLATION, violation.text(), CloseCause.PROTOCOL_VIOLATION);
  }

  void refuse(Uri reason, String text) {
    if (session() == null) {
      connection.loop.count(Counter.SESSIONS_REFUSED);
    }
    connection.abort(reason, text, CloseCause.REFUSED);
  }

  void fail() {
    connection.abort(
        WampUris.INTERNAL_ERROR,
        "the router failed while handling a message",
        CloseCause.INTERNAL_ERROR);
  }

  void overflow() {
    connection.loop.count(Counter.SLOW_RECEIVERS_CLOSED);
    connection.abort(
        WampUris.LIMIT_EXCEEDED,
        "this session's outbound queue exceeds its limit",
        CloseCause.SLOW_RECEIVER);
  }

  void writable() {}

  void sayGoodbye(Uri reason, @Nullable String message) {}

  void part(DisconnectMode disconnectMode) {
    sayGoodbye(WampUris.SYSTEM_SHUTDOWN, null);
  }

  /**
   * Returns whether there is a session that can end now without harm. It has no call in flight, and
   * its client is silent, or has had time to notice the withdrawn procedures and refused calls. It
   * is polled while the router stops.
   */
  boolean isAtRest() {
    return false;
  }

  /**
   * Refuses the new calls of a session that does not become idle by itself.
   *
   * @param evenInCall whether to do so even while it has calls in flight, which can take long
   */
  void comeToRest(boolean evenInCall) {}

  /** Called when the connection's timer fires. */
  void expired() {}

  /** Called when the session's credential has been replaced by one with another lifetime. */
  void expiryChanged() {}

  /** Keeps the session for resumption after its transport is lost. Returns false if it cannot. */
  boolean detach() {
    return false;
  }

  /** Releases this phase's resources, after the connection has left it. */
  void end() {}
}
