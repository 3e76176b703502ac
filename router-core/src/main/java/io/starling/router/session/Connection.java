package io.starling.router.session;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.loop.Work;
import io.starling.router.port.CloseCause;
import io.starling.router.port.Counter;
import io.starling.router.port.DisconnectMode;
import io.starling.router.port.Fate;
import io.starling.router.port.LimitExceeded;
import io.starling.router.port.Link;
import io.starling.router.port.Origin;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.Principal;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RemoteNode;
import io.starling.wamp.message.Abort;
import io.starling.wamp.message.Hello;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.ResumeRequest;
import io.starling.wamp.message.RetainedState;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.message.Welcome;
import io.starling.wamp.serializer.Conformance;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One transport connection and its successive sessions (WAMP, "Sessions").
 *
 * <pre>
 *   Greeting --HELLO--> Joining --accepted--> Open --GOODBYE--> Greeting
 *                                              |
 *                                              | router's GOODBYE
 *                                              v
 *                                         ShuttingDown --GOODBYE--> Closed
 *   Open --the router stops, or the credential expires--> HangingUp --a moment later--> Closed
 *   Open --transport gone, the session can be resumed--> Detached --timeout--> Closed
 *   Greeting --HELLO for a session to be resumed--> Open, or a relay when its home is elsewhere
 *   Greeting, Joining --login postponed--> Closed, without ABORT
 *   any --ABORT, violation, refusal, time-out, transport gone--> Closed
 * </pre>
 *
 * <p>Threads: belongs to its home loop.
 */
public final class Connection extends Timer implements Work {

  static final String EXTENSIONS_KEY = "x_extensions";

  /** The extensions that WELCOME announces; see {@code docs/protocol.md}. */
  private static final List<String> EXTENSIONS =
      List.of(
          "ping",
          "subscribe_details",
          "retained_end",
          "gaps",
          "history_gaps",
          "separate",
          "tasks",
          RetainedState.EXTENSION);

  private static final List<String> EXTENSIONS_WITH_RENEWAL =
      Stream.concat(EXTENSIONS.stream(), Stream.of("renew")).toList();

  final Loop loop;
  final Sessions sessions;
  final Link link;
  private final Origin origin;
  private Phase phase = new Greeting(this, false);

  /** Neighbours in the list of all connections, kept by {@link Sessions}. */
  @Nullable Connection next;

  @Nullable Connection previous;

  /** Creates a connection, and starts its HELLO timeout. */
  Connection(Loop loop, Sessions sessions, Link link, Origin origin) {
    this.loop = loop;
    this.sessions = sessions;
    this.link = link;
    this.origin = origin;
    expireAfter(loop.limits().helloTimeout());
  }

  Origin origin() {
    return origin;
  }

  /** Schedules {@link #expired}, replacing the previous timeout. */
  void expireAfter(Duration time) {
    loop.timers().schedule(this, loop.now() + time.toNanos());
  }

  /** Returns whether further messages are ignored. */
  public boolean isClosed() {
    return phase.isClosed();
  }

  /** Returns whether its client has not logged in yet, or has said GOODBYE. */
  public boolean isJoining() {
    return phase.isJoining();
  }

  /** Returns whether a login attempt is the current phase. */
  @SuppressWarnings("ReferenceEquality") // Attempts are compared by identity.
  boolean isIn(Joining attempt) {
    return phase == attempt;
  }

  Phase phase() {
    return phase;
  }

  /** Returns the session, with or without a transport; null when there is none. */
  @Nullable Session session() {
    return phase.session();
  }

  /** Returns the id of the open session, or 0 when there is none. */
  public long sessionId() {
    Session present = session();
    return present == null ? 0 : present.id();
  }

  @Override
  public @Nullable Owner owner() {
    Session present = session();
    return present == null ? null : new Owner(present.realm().settings().uri(), present.id());
  }

  /** Returns how strictly the next message is parsed. */
  public Conformance conformance() {
    return phase instanceof Open open ? open.conformance() : phase.conformance();
  }

  // ------------------------------------------------------------------------------- messages

  /** Handles a message of the client. */
  public void receive(Message message) {
    if (phase instanceof Open open) { // The common case avoids a virtual call.
      open.receive(message);
    } else if (!isClosed()) {
      phase.receive(message);
    }
  }

  // ------------------------------------------------------------------------------- sessions

  /** Opens a new session, and sends WELCOME. */
  void opened(Session joined) {
    open(joined);
    sessions.opened(joined);
    loop.count(Counter.SESSIONS_OPENED);
    Map<String, Object> details = welcomeDetails(joined);
    if (joined.resumption() != null) {
      joined.resumption().offer(details, loop.limits().resume());
    }
    joined.send(new Welcome(joined.id(), details));
    joined.joined();
  }

  /** Moves a resumed session to this connection, and sends WELCOME. */
  void resumed(Session found, Resumption resumption, ResumeRequest request) {
    found.connection().handOver();
    found.moveTo(this);
    open(found);
    resumption.link().acknowledge(request.received());
    resumption.link().attach(link);
    loop.count(Counter.SESSIONS_RESUMED);
    Map<String, Object> details = welcomeDetails(found);
    resumption.resumed(details, loop.limits().resume());
    found.send(new Welcome(found.id(), details));
    found.writable();
  }

  private void open(Session session) {
    loop.timers().cancel(this);
    Open open = new Open(this, session);
    enter(open);
    open.awaitIdleness();
  }

  private Map<String, Object> welcomeDetails(Session session) {
    Principal principal = session.principal();
    RealmSettings realm = session.realm().settings();
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("realm", realm.uri().text());
    details.put("x_realm_id", session.realm().id());
    details.put("x_realm_incarnation", (long) session.realm().incarnation());
    details.put("x_time", Math.max(0, loop.unixMillis()));
    if (link.receiveSizeMax() < Integer.MAX_VALUE) {
      details.put("x_message_size", (long) link.receiveSizeMax());
    }
    details.put("authid", principal.authid());
    details.put("authrole", principal.authrole());
    details.put("authmethod", principal.authmethod());
    details.put("authprovider", realm.compatibility().authprovider(principal));
    if (!principal.authextra().isEmpty()) {
      details.put("authextra", principal.authextra());
    }
    details.put(EXTENSIONS_KEY, session.renewal() == null ? EXTENSIONS : EXTENSIONS_WITH_RENEWAL);
    session.expiresInMillis().ifPresent(millis -> details.put("x_expires_in", millis));
    details.put(Session.AGENT, Sessions.AGENT);
    details.put("roles", RouterRoles.announcedIn(realm));
    return details;
  }

  /** Closes this connection, but not its session, which has moved to another connection. */
  private void handOver() {
    boolean isDetached = isDetached();
    phase = new Ending.Closed(this);
    loop.timers().cancel(this);
    if (isDetached) {
      sessions.remove(this);
    } else {
      loop.outputs().close(link, CloseCause.RESUMED);
    }
  }

  /** Ends a session that can no longer be resumed. */
  void abandon() {
    loop.count(Counter.SESSIONS_ABANDONED);
    close(CloseCause.RESUMED);
  }

  /** Relays this connection to the home loop of the session that it resumes. */
  void relayTo(Sessions home, LocalRealm realm, Hello hello) {
    LoopRelay relay = new LoopRelay(this, home, realm);
    leaveTo(relay);
    relay.begin(hello);
  }

  /** Relays this connection to the node of the session that it resumes. */
  void relayTo(RemoteNode node, LocalRealm realm, Hello hello) {
    NodeRelay relay = sessions.relays().to(node, this, realm);
    leaveTo(relay);
    relay.begin(hello, origin);
  }

  private void leaveTo(Phase relay) {
    phase = relay;
    loop.timers().cancel(this);
    sessions.remove(this);
  }

  /** Returns whether the session has lost its transport and can be resumed. */
  boolean isDetached() {
    return phase instanceof Detached;
  }

  /** Returns whether the client has joined a realm, or is joining it. */
  public boolean isIn(LocalRealm realm) {
    return phase.isIn(realm);
  }

  /** Ends the session because the router stops, even with calls in flight. */
  public void part(DisconnectMode disconnectMode) {
    phase.part(disconnectMode);
  }

  /** Fails the session's open calls, and sends GOODBYE. The client has a limited time to reply. */
  public void sayGoodbye(Uri reason, @Nullable String message) {
    phase.sayGoodbye(reason, message);
  }

  /**
   * Closes the connection without ABORT, because the client cannot be admitted now. Many client
   * libraries reconnect after a lost connection, but not after an ABORT.
   */
  public void postpone() {
    if (!isClosed()) {
      close(CloseCause.POSTPONED);
    }
  }

  /** Ends the connection, and its session if it has one. */
  public void refuse(Uri reason, String text) {
    if (!isClosed()) {
      phase.refuse(reason, text);
    }
  }

  /**
   * Handles a malformed message: fails its request, or closes the connection if that is unknown.
   */
  public void violated(ProtocolViolation violation) {
    if (!isClosed()) {
      phase.violated(violation);
    }
  }

  /** Ends the connection because the client broke the protocol. */
  public void violate(String text) {
    violated(new ProtocolViolation(text));
  }

  /** Logs a protocol violation. */
  void tell(ProtocolViolation violation) {
    sessions.violations().add(sessionId(), violation, loop.now());
  }

  /** Ends the connection because its outbound queue passed a limit. */
  public void overflow() {
    if (!isClosed()) {
      recordClosing(WampUris.LIMIT_EXCEEDED, Fate.QUEUE_FULL);
      phase.overflow();
    }
  }

  /** Ends the session, and counts the message that its link has failed to send. */
  void sendFailed() {
    recordClosing(WampUris.INTERNAL_ERROR, Fate.FAILED);
    fail();
  }

  /** Records that the transport is closing the connection because of an oversized message. */
  public void oversized() {
    recordClosing(WampUris.PAYLOAD_SIZE_EXCEEDED, Fate.OVERSIZED);
  }

  private void recordClosing(Uri reason, Fate cause) {
    Session closed = session();
    if (closed != null) {
      closed.missed(1);
      Abort abort = new Abort(Map.of(), reason, Payload.EMPTY);
      Uri realm = closed.realm().settings().uri();
      loop.lost(new Passage(realm, null, abort, Party.ROUTER, closed.party(), cause));
    }
  }

  /** Ends the connection because its client far exceeds a rate limit. */
  void flood(LimitExceeded limitExceeded) {
    if (!isClosed()) {
      loop.count(Counter.SESSIONS_FLOODING);
      abort(
          WampUris.RATE_LIMITED,
          limitExceeded.text() + ", and this session far exceeded that limit",
          CloseCause.FLOOD);
    }
  }

  /** Ends the connection because the router failed while handling one of its messages. */
  public void fail() {
    if (!isClosed()) {
      phase.fail();
    }
  }

  /** Called when the transport is lost. The session is detached or ends. */
  void disconnected() {
    if (!phase.detach()) {
      end();
    }
  }

  /** The outbound queue has shrunk. */
  public void writable() {
    if (!isClosed()) {
      phase.writable();
    }
  }

  void send(Message message) {
    loop.outputs().send(link, message);
  }

  /** Sends ABORT, and closes the connection. */
  void abort(Uri reason, String text, CloseCause cause) {
    Map<String, Object> details = text.isEmpty() ? Map.of() : Map.of("message", text);
    Session session = phase.session();
    if (session != null) {
      session.flushPacedEvent();
    }
    send(new Abort(details, reason, Payload.EMPTY));
    close(cause);
  }

  /** Ends the current phase, and closes the transport. */
  void close(CloseCause cause) {
    try {
      end();
    } finally {
      loop.outputs().close(link, cause);
    }
  }

  private void end() {
    loop.timers().cancel(this);
    leaveFor(new Ending.Closed(this));
  }

  /** Changes the phase, and releases the old phase's resources. */
  void leaveFor(Phase next) {
    Phase left = phase;
    phase = next;
    left.end();
  }

  /** Changes the phase. The new phase takes over the old one's resources. */
  void enter(Phase next) {
    phase = next;
  }

  @Override
  public void expired(long nowNanos) {
    phase.expired();
  }
}
