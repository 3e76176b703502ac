package io.starling.router.session;

import io.starling.router.port.CloseCause;
import io.starling.router.port.Counter;
import io.starling.router.port.DisconnectMode;
import io.starling.router.realm.Errors;
import io.starling.wamp.message.Abort;
import io.starling.wamp.message.BadRequest;
import io.starling.wamp.message.Goodbye;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.Received;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.resumption.SentMessages;
import io.starling.wamp.serializer.Conformance;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The phase in which a session is open and has a transport. */
final class Open extends Phase {

  /** The GOODBYE reason for an expired credential. */
  private static final Uri CREDENTIAL_EXPIRED = Uri.of("starling.credential.expired");

  private static final String EXPIRED = "the credentials of this session have expired";

  /**
   * How long requests are still answered before the router hangs up, because several client
   * libraries never fail pending requests on a disconnect. A client that has been silent this long
   * is unlikely to have a request in transit.
   */
  private static final Duration LATE_REQUESTS = Duration.ofMillis(250);

  /** The shorter time for a client that knows from a refused call that the router is stopping. */
  private static final Duration LAST_REQUESTS = Duration.ofMillis(20);

  private final Session session;

  /** When the last message arrived. */
  private long heardAt;

  /** When calls began to be refused because the router stops. */
  private long endingSince;

  Open(Connection connection, Session session) {
    super(connection);
    this.session = session;
    this.heardAt = connection.loop.now();
  }

  @Override
  Session session() {
    return session;
  }

  @Override
  Conformance conformance() {
    return session.realm().conformance();
  }

  private long now() {
    return connection.loop.now();
  }

  // ------------------------------------------------------------------------------- messages

  @Override
  void receive(Message message) {
    heardAt = now();
    if (session.leftAt(heardAt) <= 0) { // The timer can be late.
      credentialExpired();
      connection.receive(message);
      return;
    }
    if (session.handle(message)) {
      acknowledge(message.payload().size());
      return;
    }
    Waiting waiting = session.waiting();
    switch (message) {
      case Received received when session.resumption() != null ->
          acknowledged(session.resumption(), received);
      case Goodbye goodbye when waiting != null && waiting.delays(goodbye) -> {}
      case Goodbye goodbye -> {
        if (goodbye.reason().equals(WampUris.CLOSE_LOGOUT)) {
          connection
              .sessions
              .authenticator()
              .loggedOut(session.realm().settings().uri(), session.principal());
        }
        session.participant().retire();
        connection.leaveFor(new Greeting(connection, true));
        connection.send(
            new Goodbye(Map.of(), session.realm().settings().compatibility().goodbyeReply()));
        connection.expireAfter(connection.loop.limits().goodbyeTimeout());
      }
      case Abort _ -> connection.close(CloseCause.PEER_ABORT);
      default ->
          connection.violate("a client with an open session must not send " + message.type());
    }
  }

  private void acknowledge(int payload) {
    Resumption resumption = session.resumption();
    Received received = resumption == null ? null : resumption.received().add(payload);
    if (received != null) {
      session.send(received);
    }
  }

  private void acknowledged(Resumption resumption, Received received) {
    SentMessages sent = resumption.link().sent();
    if (received.messages() > sent.last()) {
      connection.violate(
          "RECEIVED: the client reports "
              + received.messages()
              + " messages, but only "
              + sent.last()
              + " were sent");
    } else {
      resumption.link().acknowledge(received.messages());
    }
  }

  /** Fails only the malformed request, or closes the connection if that is unknown. */
  @Override
  void violated(ProtocolViolation violation) {
    BadRequest request = violation.request();
    if (request == null) {
      super.violated(violation);
      return;
    }
    heardAt = now();
    connection.tell(violation);
    session.unreadable(request, violation.text());
    acknowledge(0);
  }

  @Override
  void writable() {
    session.writable();
  }

  // ------------------------------------------------------------------------------- idleness

  /**
   * Schedules the idle timeout or the credential's expiry. Messages never touch the timer: it
   * checks for activity when it fires.
   */
  void awaitIdleness() {
    long limit = connection.loop.limits().idleTimeout().toNanos();
    long left = session.leftAt(now());
    if (limit > 0 || left < Long.MAX_VALUE) {
      long quiet = limit > 0 ? heardAt + limit - now() : Long.MAX_VALUE;
      connection.loop.timers().schedule(connection, now() + Math.min(quiet, left));
    }
  }

  @Override
  void expired() {
    Duration limit = connection.loop.limits().idleTimeout();
    if (session.leftAt(now()) <= 0) {
      credentialExpired();
    } else if (limit.isZero() || now() - heardAt < limit.toNanos()) {
      awaitIdleness();
    } else {
      connection.loop.count(Counter.SESSIONS_IDLE);
      sayGoodbye(
          WampUris.CLOSE_TIMEOUT, "the client sent no message for " + limit.toSeconds() + " s");
    }
  }

  @Override
  void expiryChanged() {
    awaitIdleness();
  }

  /**
   * Autobahn|JS and wampy reconnect, and ask for a new credential, only if they get no GOODBYE.
   * Clients that are known to handle it still get one, because it tells them the reason.
   */
  private void credentialExpired() {
    connection.loop.count(Counter.SESSIONS_EXPIRED);
    if (isOwedGoodbye() || session.isStarlingClient() || !connection.link.isWampTransport()) {
      sayGoodbye(CREDENTIAL_EXPIRED, EXPIRED);
    } else {
      hangUp(EXPIRED);
    }
  }

  // -------------------------------------------------------------------------------- leaving

  /** Fails the open calls first. The client has a limited time to reply. */
  @Override
  void sayGoodbye(Uri reason, @Nullable String message) {
    if (session.isStarlingClient()) {
      session.realm().dealer().dropIdempotentCalls(session.participant());
    }
    session.answerCalls();
    connection.leaveFor(new Ending.ShuttingDown(connection));
    Map<String, Object> details = message == null ? Map.of() : Map.of("message", message);
    connection.send(new Goodbye(details, reason));
    connection.expireAfter(connection.loop.limits().goodbyeTimeout());
  }

  @Override
  void part(DisconnectMode disconnectMode) {
    if (disconnectMode == DisconnectMode.GOODBYE || isOwedGoodbye()) {
      sayGoodbye(WampUris.SYSTEM_SHUTDOWN, null);
    } else {
      hangUp(Errors.STOPS);
    }
  }

  /** Closes the connection without GOODBYE, after answering open calls and late requests. */
  private void hangUp(String reason) {
    if (isAtRest() && isQuiet()) {
      connection.close(CloseCause.HANG_UP);
    } else {
      session.answerCalls();
      connection.leaveFor(new Ending.HangingUp(connection, reason));
      connection.expireAfter(LATE_REQUESTS);
    }
  }

  /**
   * Returns whether the client relies on GOODBYE: without it, it would try to resume its session.
   */
  private boolean isOwedGoodbye() {
    return session.resumption() != null || session.realm().settings().isStrict();
  }

  @Override
  boolean isAtRest() {
    if (session.isInCall()) {
      heardAt = now(); // The client may follow the result with another call.
      return false;
    }
    return isQuiet()
        || (session.drain().refusesCalls() && now() - endingSince >= LATE_REQUESTS.toNanos());
  }

  /** Returns whether the client has been silent so long that a request in transit is unlikely. */
  private boolean isQuiet() {
    Duration pause = session.drain().hasRefused() ? LAST_REQUESTS : LATE_REQUESTS;
    return now() - heardAt >= pause.toNanos();
  }

  @Override
  void comeToRest(boolean evenInCall) {
    if (!session.drain().refusesCalls() && !isAtRest() && (evenInCall || !session.isInCall())) {
      endingSince = now();
      session.drain().comeToRest();
    }
  }

  /** Detaches the session if it is resumable and the limits allow that. */
  @Override
  boolean detach() {
    Resumption resumption = session.resumption();
    if (resumption == null) {
      return false;
    }
    if (!resumption.link().detach()) {
      connection.loop.count(Counter.SESSIONS_DETACHED_DROPPED);
      return false;
    }
    Detached detached = new Detached(connection, session);
    connection.enter(detached);
    connection.loop.count(Counter.SESSIONS_DETACHED);
    detached.awaitClient();
    session.detached();
    return true;
  }

  @Override
  void end() {
    connection.sessions.end(session);
  }
}
