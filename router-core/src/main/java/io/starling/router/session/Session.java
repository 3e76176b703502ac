package io.starling.router.session;

import io.starling.router.broker.Broker;
import io.starling.router.broker.IngressBatch;
import io.starling.router.broker.Subscriber;
import io.starling.router.dealer.Participant;
import io.starling.router.diagnostics.traffic.Traffic;
import io.starling.router.diagnostics.traffic.Traffic.Measure;
import io.starling.router.diagnostics.traffic.Traffic.Subject;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.port.Authenticator.Accept;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.Counter;
import io.starling.router.port.LimitExceeded;
import io.starling.router.port.Link;
import io.starling.router.port.Origin;
import io.starling.router.port.Principal;
import io.starling.router.port.Quota;
import io.starling.router.port.Resource;
import io.starling.router.port.SendResult;
import io.starling.router.port.Services;
import io.starling.router.port.Validator.Verdict;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Decision;
import io.starling.wamp.message.BadRequest;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.HelloDetails;
import io.starling.wamp.message.Ids;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.ResultDetails;
import io.starling.wamp.message.Role;
import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An open session: the state of an established client. {@link Requests} routes its messages.
 *
 * <p>Threads: belongs to its home loop.
 */
public final class Session extends Peer {

  /** The approximate size of an empty session, in bytes. */
  private static final long WEIGHT_OF_ANY = 2 << 10;

  private static final long WEIGHT_MAX = 1L << 40;

  /** Keeps a distant expiry within the range of the loop's nanoseconds. */
  private static final long LIFETIME_MILLIS_MAX = TimeUnit.DAYS.toMillis(3_650);

  /** The key of WELCOME.Details that a shortened WELCOME does not have. */
  static final String AGENT = "agent";

  private static final Uri ON_JOIN = Uri.of("wamp.session.on_join");
  private static final Uri ON_LEAVE = Uri.of("wamp.session.on_leave");

  private final @Nullable Resumption resumption;
  private final @Nullable Renewal renewal;
  private final boolean isStarlingClient;
  private final boolean acceptsHandover;
  private Connection connection;
  private final LocalRealm realm;
  private final Subscriber subscriber;
  private final Participant participant;
  private final long joinedMillis;
  private long lastRequest;
  private long endAt;
  private boolean ends;

  /** Neighbours in the list of the realm's sessions on this loop, kept by {@link LocalRealm}. */
  @Nullable Session next;

  @Nullable Session previous;
  private @Nullable Testaments testaments;

  /** Set while acknowledged publications wait for slow subscribers; see {@link SessionHandle}. */
  @Nullable IngressBatch batch;

  /** The routing memory that {@link SessionHandle#reserve} has taken. */
  long adapterBytes;

  /** Set while a request waits for an authorizer or a validation. */
  private @Nullable Waiting waiting;

  /** The verdict on the current message's payload; see {@link PayloadValidation}. */
  @Nullable Verdict verdict;

  private @Nullable SessionDrain drain;
  private @Nullable SessionAccess access;
  private final Allowance allowance;
  private @Nullable Traffic traffic;
  private @Nullable Heartbeat heartbeat;
  private final SessionDetails details = new SessionDetails();

  Session(
      long id,
      Loop loop,
      Link link,
      Principal principal,
      HelloDetails hello,
      Connection connection,
      LocalRealm realm,
      @Nullable Resumption resumption) {
    super(id, loop, resumption == null ? link : resumption.link(), principal, hello.roles());
    this.resumption = resumption;
    this.renewal = link.isWampTransport() ? Renewal.of(hello, principal) : null;
    this.isStarlingClient = hello.agent() != null && hello.agent().startsWith("starling-");
    this.acceptsHandover = hello.handover();
    this.connection = connection;
    this.realm = realm;
    this.subscriber = new Subscriber(this);
    this.participant = new Participant(this);
    this.joinedMillis = loop.unixMillis();
    this.allowance = new Allowance(this, realm, loop);
  }

  /** Sets when the session's credential expires; null if it does not. */
  void expireAt(@Nullable Instant expires) {
    ends = expires != null;
    if (expires != null) {
      long left = Math.min(expires.toEpochMilli() - loop().unixMillis(), LIFETIME_MILLIS_MAX);
      endAt = loop().now() + TimeUnit.MILLISECONDS.toNanos(left);
    }
  }

  void postponeExpiry(long nanos) {
    endAt += nanos;
  }

  /** Returns the remaining lifetime of the session's credential; empty if it does not expire. */
  OptionalLong expiresInMillis() {
    return ends
        ? OptionalLong.of(TimeUnit.NANOSECONDS.toMillis(leftAt(loop().now())))
        : OptionalLong.empty();
  }

  /**
   * Returns null if the session's credential cannot be renewed. That includes the sessions of HTTP
   * endpoints, which stay bound to the credential that their requests present.
   */
  @Nullable Renewal renewal() {
    return renewal;
  }

  /** Returns whether the client is one of Starling's own libraries, by its agent in HELLO. */
  boolean isStarlingClient() {
    return isStarlingClient;
  }

  /** Continues the session with a new credential of the same identity. */
  void renewed(Accept accept) {
    Principal before = principal();
    String clientId = before.rights().clientId();
    setPrincipal(clientId == null ? accept.principal() : accept.principal().withClientId(clientId));
    updateAuthrole();
    quotasChanged();
    realm.changed(this);
    expireAt(accept.expires());
    connection.phase().expiryChanged();
    realm.reviews().renewed(this);
  }

  /** Takes the authrole from the user's current groups, and returns whether it has changed. */
  boolean updateAuthrole() {
    Principal present = principal();
    Principal current =
        connection.sessions.authenticator().current(realm.settings().uri(), present);
    boolean hasChanged = !current.equals(present);
    if (hasChanged) {
      setPrincipal(current);
    }
    return hasChanged;
  }

  /**
   * Returns the nanoseconds until the session expires, or {@code Long.MAX_VALUE} if it does not.
   */
  long leftAt(long now) {
    return ends ? endAt - now : Long.MAX_VALUE;
  }

  @Override
  protected void callDenied(Uri realmUri, Uri procedure) {
    Services.Service service = realm.services().find(realmUri, procedure);
    if (service != null) {
      service.denied(principal(), id(), origin());
    }
  }

  @Override
  protected @Nullable String address() {
    return origin().address();
  }

  Origin origin() {
    return connection.origin();
  }

  /** Handles a message; false when a client does not send such a message in a session. */
  boolean handle(Message message) {
    if (message instanceof Call call && Heartbeat.isPing(call) && answersPing(call)) {
      return true;
    }
    return (waiting == null && realm.validation.defers(this, message)) || handleValidated(message);
  }

  /** Like {@link #handle}, for a message whose {@link #verdict} is set. */
  boolean handleValidated(Message message) {
    DynamicRights dynamic = realm.dynamic();
    if (dynamic == null && waiting == null) {
      return handleNow(message);
    }
    return handleUnlessItWaits(dynamic, message);
  }

  /** Answers a ping ahead of quotas and waiting requests; false if it is to be an ordinary call. */
  private boolean answersPing(Call ping) {
    if (heartbeat == null) {
      heartbeat = new Heartbeat(loop().now());
    }
    if (participant.isCalling(ping.request()) || !heartbeat.admit(loop().now())) {
      return false;
    }
    if (waiting != null) {
      waiting.addAnswered(ping);
    } else if (!Requests.accepts(this, ping.request(), Role.CALLER)) {
      return true;
    }
    send(new Result(ping.request(), ResultDetails.DEFAULT, Payload.EMPTY));
    return true;
  }

  private boolean handleUnlessItWaits(@Nullable DynamicRights dynamic, Message message) {
    if (waiting != null) {
      return waiting.takes(message) || handleNow(message);
    }
    return dynamic == null ? handleNow(message) : dynamic.handle(this, message);
  }

  /** Consumes the request id of a CALL that was canceled before it was handled. */
  void skip(@Nullable Message message) {
    if (message instanceof Call call && !participant.isCalling(call.request())) {
      boolean _ = Requests.accepts(this, call.request(), Role.CALLER);
    }
  }

  /** Makes later messages wait; null ends the wait. On the home loop. */
  void waitFor(@Nullable Waiting next) {
    waiting = next;
  }

  @Nullable Waiting waiting() {
    return waiting;
  }

  @SuppressWarnings("ReferenceEquality") // Waits are compared by identity.
  boolean isWaitingFor(Waiting one) {
    return waiting == one;
  }

  /** Like {@link #handle}, for a message that need not wait. */
  boolean handleNow(Message message) {
    return Requests.handle(this, message);
  }

  /** Counts a message of the client for {@code top}. */
  void count(Measure one, Message message) {
    traffic().addMessage(one, message.payload().size(), loop().now());
  }

  /** Creates the traffic counters lazily, because most sessions only listen. */
  private Traffic traffic() {
    Traffic present = traffic;
    if (present == null) {
      present = new Traffic(loop().traffic(), new Subject(realm.settings().uri(), party(), null));
      traffic = present;
    }
    return present;
  }

  @Override
  public void callFailed() {
    traffic().add(Measure.ERRORS, 1, loop().now());
  }

  @Override
  public void missed(int events) {
    traffic().add(Measure.DROPS, events, loop().now());
  }

  // ------------------------------------------------------------------------ broken messages

  /** Refuses a malformed message. */
  void unreadable(BadRequest request, String text) {
    if (allowance.isNoFlood() && (hasNoIdOfItsOwn(request) || isNext(request.request()))) {
      RequestRefusals.malformed(this, request, text);
    }
  }

  private boolean hasNoIdOfItsOwn(BadRequest request) {
    return switch (request.type()) {
      case CANCEL, YIELD, ERROR -> true;
      default -> participant.isCalling(request.request());
    };
  }

  @Override
  public void violate(Message message, String text) {
    BadRequest request = realm.settings().strictMessages() ? null : BadRequest.of(message);
    if (request == null) {
      violate(text);
    } else {
      connection.tell(new ProtocolViolation(text));
      RequestRefusals.malformed(this, request, text);
    }
  }

  // --------------------------------------------------------------------------------- quotas

  Allowance allowance() {
    return allowance;
  }

  /** Charges the new session. Returns the exceeded limit, or null if it is admitted. */
  @Nullable LimitExceeded enterRealm() {
    return allowance.enterRealm();
  }

  /**
   * Applies changed limits.
   *
   * @return 1, the work done, for pacing
   */
  int quotasChanged() {
    allowance.limitsChanged(
        participant.registrationCount(), subscriber.count(), participant.callCount());
    return 1;
  }

  @Override
  public long limit(Quota quota) {
    return allowance.limit(quota);
  }

  @Override
  public @Nullable LimitExceeded enter(Resource resource, int has, int uriLength) {
    return allowance.enter(resource, has, uriLength);
  }

  @Override
  public void leave(Resource resource, int uriLength) {
    allowance.leave(resource, uriLength);
  }

  @Override
  public boolean keep(long bytes) {
    return allowance.takeMemory(Resource.CALLS, bytes);
  }

  @Override
  public void letGo(long bytes) {
    allowance.letGo(bytes);
  }

  /**
   * Records a request id. A strict realm aborts the session and returns false if it is not the next
   * one. All requests of a session share one counter (WAMP, "IDs").
   */
  boolean isNext(long request) {
    if (realm.settings().strictRequestIds() && request != Ids.next(lastRequest)) {
      violate("expected request id " + Ids.next(lastRequest) + ", found " + request);
      return false;
    }
    lastRequest = request;
    return true;
  }

  /** Returns the dealer's record of this session. */
  @SuppressWarnings("exports") // Only the core asks.
  public Participant participant() {
    return participant;
  }

  /** Returns whether a call of this id is open. */
  boolean isCalling(long request) {
    return participant.isCalling(request);
  }

  /** Returns the drain state, which is created at the first use. */
  SessionDrain drain() {
    if (drain == null) {
      drain = new SessionDrain(this);
    }
    return drain;
  }

  @Nullable SessionDrain drainIfAny() {
    return drain;
  }

  boolean acceptsHandover() {
    return acceptsHandover;
  }

  /** Returns whether it has a call in flight, as a caller or as a callee. */
  boolean isInCall() {
    return waiting != null || participant.isInCall();
  }

  /** Returns the testaments, which are created at the first use. */
  Testaments testaments() {
    Testaments present = testaments;
    if (present == null) {
      present = new Testaments(allowance);
      testaments = present;
    }
    return present;
  }

  // ------------------------------------------------------------------------------- meta API

  @Override
  public Map<String, @Nullable Object> details() {
    return details.of(this);
  }

  long joinedMillis() {
    return joinedMillis;
  }

  Subscriber subscriber() {
    return subscriber;
  }

  /** Sets details, and removes those with null values. Returns false if a limit is exceeded. */
  boolean modifyDetails(Map<String, @Nullable Object> changes) {
    return details.modify(changes, allowance.account());
  }

  @Override
  public void kill(Uri reason, @Nullable String message) {
    connection.sayGoodbye(reason, message);
  }

  // ----------------------------------------------------------------------------- resumption

  /** Returns the session's approximate memory, in bytes. */
  long weight() {
    Resumption present = resumption;
    long kept = present == null ? 0 : present.link().sent().bytes();
    return WEIGHT_OF_ANY
        + allowance.memory()
        + Math.min(Math.max(link().queuedBytes(), kept), WEIGHT_MAX);
  }

  /** Returns null if the session is not resumable. */
  @Nullable Resumption resumption() {
    return resumption;
  }

  /** Returns the connection that carries the session, or carried it last. */
  Connection connection() {
    return connection;
  }

  /** Moves the resumed session to a new connection. */
  void moveTo(Connection other) {
    connection = other;
    traffic = null; // It contains the client's old address.
    realm.dealer().setDetached(participant, false);
    if (drain != null) {
      drain.resumed();
    }
  }

  /** Called when the transport is gone and the session waits for its client. */
  void detached() {
    realm.dealer().setDetached(participant, true);
    if (testaments != null) {
      testaments.take(Testaments.Scope.DETACHED, testament -> realm.execute(this, testament));
      realm.published(this);
    }
  }

  boolean hasTestaments() {
    return testaments != null;
  }

  public void forEachTestament(Consumer<Publish> consumer) {
    if (testaments != null) {
      testaments.forEach(consumer);
    }
  }

  void testamentsChanged() {
    realm.changed(this);
  }

  /** Announces an open session again, after its end and its testaments were wrongly published. */
  public void revived() {
    discardTestaments();
    testamentsChanged();
    joined();
  }

  void discardTestaments() {
    if (testaments != null) {
      testaments.clear();
      testaments = null;
    }
  }

  /** Publishes {@code wamp.session.on_join}. */
  void joined() {
    Broker events = realm.broker();
    if (events.isHeard(ON_JOIN)) {
      events.publish(ON_JOIN, Payload.of(details()), id());
    }
  }

  /** Publishes {@code wamp.session.on_leave}, unless the session is silenced. */
  @SuppressWarnings("exports") // Only the core calls it.
  public static void tellEnd(Broker events, Peer left) {
    if (!left.isSilenced() && events.isHeard(ON_LEAVE)) {
      Payload arguments = events.compatibility().leaveArguments(left.id(), left.principal());
      events.publish(ON_LEAVE, arguments, left.id());
    }
  }

  /** Fails the open calls, because the session is about to end. */
  void answerCalls() {
    if (waiting != null) {
      waiting.answerCalls();
    }
    realm.dealer().answerCalls(participant);
  }

  /** Closes the session, publishes its testaments, and releases its resources. */
  void end() {
    markClosed();
    if (access != null) {
      access.end();
    }
    if (waiting != null) {
      waiting.end();
      waiting = null;
    }
    if (testaments != null && !isSilenced()) {
      testaments.forEach(testament -> realm.execute(this, testament));
    }
    discardTestaments();
    withdraw();
    allowance.end();
    tellEnd(realm.broker(), this);
    if (resumption != null) {
      resumption.link().end();
    }
    loop().count(Counter.SESSIONS_CLOSED);
  }

  /** Ends its subscriptions, registrations and calls, and what services keep for it. */
  void withdraw() {
    letGo(adapterBytes);
    adapterBytes = 0;
    realm.broker().leave(subscriber);
    realm.dealer().withdraw(participant);
    realm.dealer().leave(participant);
    realm.services().ended(id());
  }

  /** Returns its subscriptions, as {@link Broker#subscriptions} does. */
  List<List<Object>> subscriptions(Uri topic) {
    return realm.broker().subscriptions(subscriber, topic);
  }

  /** The outbound queue has shrunk. */
  void writable() {
    subscriber.releaseWaiting();
  }

  /** Applies a change of the realm's users, groups or grants; returns the work done, for pacing. */
  int permissionsChanged() {
    return 1 + realm.reviews().check(this, null);
  }

  /**
   * Revokes the subscriptions and registrations that are no longer allowed.
   *
   * @return the number checked
   */
  int revoke(Predicate<AccessRequest> isRevoked) {
    realm
        .services()
        .revokeForbidden(id(), (action, uri) -> isRevoked.test(AccessRequest.of(action, uri)));
    if (access != null) {
      access.revokeExternal(isRevoked);
    }
    return realm.broker().revokeForbidden(subscriber, isRevoked)
        + realm.dealer().revokeForbidden(participant, isRevoked);
  }

  /** Applies a new decision to everything that the session holds through a request. */
  void reviewed(AccessRequest request, Decision decision) {
    if (testaments != null && testaments.decided(request, decision)) {
      testamentsChanged();
    }
    if (decision.refusal() == null) {
      realm.broker().confirm(subscriber, request, decision);
    } else {
      revoke(request::equals);
    }
  }

  /** Returns whether a request is about a testament that the authorizer has not allowed. */
  boolean lacksConsent(AccessRequest request) {
    return request.action() == Action.PUBLISH
        && request.room() == null
        && (testaments == null || !testaments.hasConsent(request));
  }

  SessionAccess access() {
    if (access == null) {
      access = new SessionAccess(this);
    }
    return access;
  }

  boolean isIn(LocalRealm other) {
    return realm == other;
  }

  public LocalRealm realm() {
    return realm;
  }

  @Override
  public void violate(String text) {
    connection.violate(text);
  }

  @Override
  protected boolean isWampClient() {
    return resumption != null || link().isWampTransport();
  }

  @Override
  public void overflow() {
    connection.overflow();
  }

  @Override
  protected void sendFailed() {
    connection.sendFailed();
  }

  @Override
  protected void undelivered(Message message, SendResult result) {
    if (result != SendResult.CLOSED && isOpen()) {
      UnsendableMessages.handle(this, message, result);
    }
  }
}
