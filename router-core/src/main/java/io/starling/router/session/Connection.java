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
 * One transport connection and the sessions on it, one after the other (WAMP, "Sessions").
 *
 * <pre>
 *   Greeting --HELLO--> Joining --accepted--> Open --GOODBYE--> Greeting
 *                                              |
 *                                              | router's GOODBYE
 *                                              v
 *                                         ShuttingDown --GOODBYE--> Closed
 *   Open --the router stops, or the credential expires--> HangingUp --a moment later--> Closed
 *   Open --transport gone, the session can be resumed--> Detached --too late--> Closed
 *   Greeting --HELLO for a session to be resumed--> Open, or a relay when its home is elsewhere
 *   Greeting, Joining --nobody can be let in just now--> Closed, without a word
 *   any --ABORT, violation, refusal, time-out, transport gone--> Closed
 * </pre>
 *
 * <p>Threads: belongs to its home loop.
 */
public final class Connection extends Timer implements Work {

  static final String EXTENSIONS_KEY = "x_extensions";

  /** What a client can use without probing; see {@code docs/protocol.md}. */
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

  /** Makes a connection that has to say HELLO in time. */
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

  /** Schedules {@link #expired} for when nothing else happens. */
  void expireAfter(Duration time) {
    loop.timers().schedule(this, loop.now() + time.toNanos());
  }

  /** Returns whether nothing more of this connection is read. */
  public boolean isClosed() {
    return phase.isClosed();
  }

  /** Returns whether its client has not logged in yet, or has said GOODBYE. */
  public boolean isJoining() {
    return phase.isJoining();
  }

  /** Whether this attempt to join is under way. */
  @SuppressWarnings("ReferenceEquality") // Each attempt is one of its own.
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

  /** Returns how exactly the next message must be what WAMP says. */
  public Conformance conformance() {
    return phase instanceof Open open ? open.conformance() : phase.conformance();
  }

  // ------------------------------------------------------------------------------- messages

  /** Handles a message of the client. */
  public void receive(Message message) {
    if (phase instanceof Open open) { // Nearly always, and no virtual call.
      open.receive(message);
    } else if (!isClosed()) {
      phase.receive(message);
    }
  }

  // ------------------------------------------------------------------------------- sessions

  /** Called when the client has joined: tells it so. */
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

  /** Called when the client has come back to its session: goes on with it. */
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

  /** The session goes on with another connection: this one, dead or alive, is not needed. */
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

  /** The session cannot be resumed by anybody. */
  void abandon() {
    loop.count(Counter.SESSIONS_ABANDONED);
    close(CloseCause.RESUMED);
  }

  /** The session that the client comes back to has its home on another loop. */
  void relayTo(Sessions home, LocalRealm realm, Hello hello) {
    LoopRelay relay = new LoopRelay(this, home, realm);
    leaveTo(relay);
    relay.begin(hello);
  }

  /** The session that the client comes back to lives on another node. */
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

  /** Returns whether there is a session that waits for its client. */
  boolean isDetached() {
    return phase instanceof Detached;
  }

  /** Returns whether there is a session of a realm, or somebody joins it. */
  public boolean isIn(LocalRealm realm) {
    return phase.isIn(realm);
  }

  /** Ends the session because the router stops, whatever is under way. */
  public void part(DisconnectMode disconnectMode) {
    phase.part(disconnectMode);
  }

  /**
   * Ends the session from the router's side, behind an answer to each of its open calls; the client
   * has some time to say GOODBYE as well.
   */
  public void sayGoodbye(Uri reason, @Nullable String message) {
    phase.sayGoodbye(reason, message);
  }

  /**
   * Hangs up without a word on a client that cannot be let in just now. It takes that for a lost
   * connection and comes again by itself, which many client libraries do not after an ABORT.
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
   * Called when a message cannot be read: its request fails, or the connection ends when it names
   * none.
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

  /** Tells the log that the client broke the protocol. */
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

  /** Ends the connection because its client sends many times what it may. */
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

  /** Called when the transport is gone: the session ends, or waits for its client. */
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

  /** Tells the client why, and ends everything. */
  void abort(Uri reason, String text, CloseCause cause) {
    Map<String, Object> details = text.isEmpty() ? Map.of() : Map.of("message", text);
    Session session = phase.session();
    if (session != null) {
      session.flushPacedEvent();
    }
    send(new Abort(details, reason, Payload.EMPTY));
    close(cause);
  }

  /** Ends everything, the transport as well. */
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

  /** Goes on to another phase, and ends what belongs to the present one. */
  void leaveFor(Phase next) {
    Phase left = phase;
    phase = next;
    left.end();
  }

  /** Goes on to another phase, which takes over what belongs to the present one. */
  void enter(Phase next) {
    phase = next;
  }

  @Override
  public void expired(long nowNanos) {
    phase.expired();
  }
}
