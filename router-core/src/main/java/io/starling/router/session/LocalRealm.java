package io.starling.router.session;

import io.starling.router.broker.Broker;
import io.starling.router.broker.IngressBatch;
import io.starling.router.dealer.Dealer;
import io.starling.router.diagnostics.TraceMeta;
import io.starling.router.history.Histories;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.loop.RealmRoutingShare;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.CallOutcome.Failure;
import io.starling.router.port.CallRequest;
import io.starling.router.port.Counter;
import io.starling.router.port.IngressEvent;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Origin;
import io.starling.router.port.Ports;
import io.starling.router.port.Principal;
import io.starling.router.port.Quotas;
import io.starling.router.port.RealmRights;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.Services;
import io.starling.router.quota.LocalQuota;
import io.starling.router.quota.Parties;
import io.starling.router.realm.Permissions;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.serializer.Conformance;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One loop's part of a realm, with that loop's broker and dealer.
 *
 * <p>Threads: belongs to one loop.
 */
public final class LocalRealm {

  /** The maximum number of the router's own calls in flight. */
  private static final int INSIDE_CALLS_MAX = 10_000;

  final PayloadValidation validation;
  private final Loop loop;
  private final Sessions sessions;
  private final ResumeMemory resumeMemory;
  private final Realm realm;
  private final RealmRights rights;
  private final Permissions permissions;
  private final Rules rules;
  private final AuthorizerCalls authorizer;
  private final AccessReviews reviews;
  private final Reauthorizations reauthorizations;
  private @Nullable DynamicRights dynamic;
  private final AtomicInteger sessionCount = new AtomicInteger();
  private final Sweep rightsSweep = new Sweep(this, Session::permissionsChanged);
  private final Sweep quotaSweep = new Sweep(this, Session::quotasChanged);
  private final LocalQuota quota;
  private final RealmRoutingShare routingShare;
  private final Broker broker;
  private final Dealer dealer;
  private final Services services;
  private final MetaProcedures meta;
  private @Nullable Session firstSession;
  private int insideCalls;

  /**
   * Must be called on the loop, once per realm.
   *
   * @param calls this loop's open calls to and from other nodes
   * @param addresses the quota usage of client addresses, across all realms
   */
  public LocalRealm(
      Realm realm,
      Loop loop,
      Ports ports,
      Sessions sessions,
      RemoteCalls calls,
      Parties addresses) {
    this.loop = loop;
    this.sessions = sessions;
    this.realm = realm;
    RealmSettings settings = realm.settings();
    this.rights = ports.authorizer().in(settings.uri());
    this.permissions = new Permissions(settings.uri(), rights);
    this.rules = new Rules(loop, settings, permissions);
    this.authorizer =
        new AuthorizerCalls(
            this,
            rights,
            loop.budget().account(settings.uri(), MemoryHolder.AUTHORIZATIONS),
            realm.brokers().length);
    this.reviews = new AccessReviews(this, authorizer);
    this.reauthorizations = new Reauthorizations(this);
    this.validation = new PayloadValidation(ports.descriptions().validator(), rules);
    this.resumeMemory = ResumeMemory.of(loop.budget(), settings.uri(), realm.detached());
    this.routingShare =
        new RealmRoutingShare(loop.memory(), realm.routingBytes(), realm.remoteRoutes());
    this.quota = new LocalQuota(loop, realm.quota(), addresses, settings.quotas());
    this.broker =
        new Broker(
            loop,
            rules,
            realm.topics(),
            realm.retained(),
            realm.histories(),
            realm.named(),
            ports.outlet(),
            realm.brokers());
    this.services = ports.services();
    this.meta =
        new MetaProcedures(
            realm.clusterName(),
            rules,
            services,
            this::origin,
            calls.questions(),
            permissions::mayEndAll);
    OwnSessionMeta.addTo(meta);
    new TestamentMeta(rules).addTo(meta);
    new TraceMeta(loop.observers()).addTo(meta);
    broker.addTo(meta, ports.descriptions());
    new SessionMeta(realm, rules).addTo(meta);
    new SessionInspection(realm).addTo(meta);
    new DrainMeta(realm, meta).addProcedures();
    new ReauthorizeMeta(realm, rules, meta).addProcedures();
    new TrafficMeta(sessions).addTo(meta);
    new UserRealmsMeta(sessions).addTo(meta);
    new EventProspects(realm, rules).addTo(meta);
    this.dealer =
        new Dealer(
            loop,
            rules,
            realm.procedures(),
            meta,
            broker,
            ports.descriptions(),
            ports.policies(),
            calls.outgoing(),
            calls.incoming(),
            realm.dealers());
    realm.add(this);
    lookOutside();
  }

  Loop loop() {
    return loop;
  }

  /**
   * Publishes an event from another system.
   *
   * @param ingressBatch the event's batch
   * @return the error, or null if the event was published
   */
  @SuppressWarnings("exports") // Only the router's loop calls it.
  public @Nullable Uri publish(IngressEvent event, IngressBatch ingressBatch) {
    return broker.publish(event, ingressBatch);
  }

  /** Returns a stored principal with its user's current roles. */
  Principal current(Principal stored) {
    return sessions.authenticator().current(settings().uri(), stored);
  }

  /** Publishes a testament, unless it violates its contract. */
  @SuppressWarnings("exports") // Only the core calls it.
  public void execute(Peer testator, Publish testament) {
    if (!validation.acceptsTestament(testator, testament)) {
      loop.count(Counter.PUBLICATIONS_REFUSED);
    } else if (dynamic == null) {
      broker.execute(testator, testament);
    } else {
      dynamic.execute(testator, testament, () -> broker.execute(testator, testament));
    }
  }

  /** Returns the open sessions of this realm on this loop. */
  List<Session> sessions() {
    List<Session> all = new ArrayList<>(sessionCount());
    for (Session session = firstSession; session != null; session = session.next) {
      all.add(session);
    }
    return all;
  }

  /** Returns the connections of the selected principals in this realm on this loop. */
  public List<Connection> connectionsOf(Predicate<Principal> whose) {
    return sessions().stream()
        .filter(session -> whose.test(session.principal()))
        .map(Session::connection)
        .toList();
  }

  /** Returns the number of open sessions of this realm on this loop; from any thread. */
  int sessionCount() {
    return sessionCount.get();
  }

  void opened(Session session) {
    session.next = firstSession;
    if (firstSession != null) {
      firstSession.previous = session;
    }
    firstSession = session;
    sessionCount.incrementAndGet();
  }

  void closed(Session session) {
    if (session.previous == null) {
      firstSession = session.next;
    } else {
      session.previous.next = session.next;
    }
    if (session.next != null) {
      session.next.previous = session.previous;
    }
    session.next = null;
    session.previous = null;
    sessionCount.decrementAndGet();
  }

  /** Called when a session's testaments or principal have changed. */
  void changed(Session session) {
    sessions.changed(session, false);
  }

  /** Called when an open session has published some of its testaments. */
  void published(Session session) {
    sessions.changed(session, true);
  }

  /** Returns the open session of an id in this realm on this loop, or null. */
  @Nullable Session session(long id) {
    Session session = sessions.find(id);
    return session != null && session.isIn(this) ? session : null;
  }

  /** Returns the procedures that other modules provide. */
  Services services() {
    return services;
  }

  private Origin origin(Peer peer) {
    return peer instanceof RouterPeer
        ? RouterPeer.ORIGIN
        : Objects.requireNonNull(session(peer.id())).origin();
  }

  /** Returns whether a subject, which may be on another loop, may end a session of this loop. */
  boolean mayEnd(Principal.Rights subject, Session session) {
    return rules.mayEnd(subject, session);
  }

  /** Publishes an event of the router's own to the subscribers of this realm. */
  public void publish(Uri topic, Payload payload) {
    broker.publish(topic, payload);
  }

  /**
   * Calls a procedure of this realm as the router itself.
   *
   * @param then receives exactly one outcome, on this loop
   */
  public void call(CallRequest request, Consumer<CallOutcome> then) {
    var _ = startCall(request, then);
  }

  /** Like {@link #call}. Returns the action that cancels the call, on this loop. */
  Runnable startCall(CallRequest request, Consumer<CallOutcome> then) {
    if (request.procedure().equals(TraceMeta.REPORT)) {
      TraceMeta.collectReports(meta, loop, request.payload(), then);
      return () -> {};
    }
    if (insideCalls == INSIDE_CALLS_MAX) {
      then.accept(
          new Failure(
              WampUris.LIMIT_EXCEEDED,
              List.of(
                  "the router already has "
                      + INSIDE_CALLS_MAX
                      + " of its own calls open, which is the limit"),
              Map.of(),
              true));
      return () -> {};
    }
    insideCalls++;
    RouterCall call = new RouterCall(this, loop, request, then);
    call.begin(request);
    return call::cancel;
  }

  AuthorizerCalls authorizer() {
    return authorizer;
  }

  void insideCallEnded() {
    insideCalls--;
  }

  Reauthorizations reauthorizations() {
    return reauthorizations;
  }

  AccessReviews reviews() {
    return reviews;
  }

  MetaProcedures meta() {
    return meta;
  }

  Rules rules() {
    return rules;
  }

  boolean isRegistered(Uri procedure) {
    return realm.isRegistered(procedure);
  }

  LocalQuota quota() {
    return quota;
  }

  Quotas groupLimits(Session session) {
    return rights.groupLimits(session.principal().rights());
  }

  RealmRoutingShare routingShare() {
    return routingShare;
  }

  ResumeMemory resumeMemory() {
    return resumeMemory;
  }

  /** See {@link Realm#id}. */
  long id() {
    return realm.id();
  }

  /** See {@link Realm#incarnation}. */
  int incarnation() {
    return realm.incarnation();
  }

  /** See {@link Realm#clusterName}. */
  public Uri clusterName() {
    return realm.clusterName();
  }

  /** Returns the settings that this loop has applied. */
  public RealmSettings settings() {
    return rules.settings();
  }

  /** Returns how strictly messages are parsed. */
  Conformance conformance() {
    return settings().routing().conformance();
  }

  /** Applies the realm's current settings. */
  public void settingsChanged() {
    rules.setSettings(realm.settings());
    if (quota.setQuotas(realm.settings().quotas())) {
      quotaSweep.begin();
    }
    broker.settingsChanged();
  }

  /** Called when the realm is closed. */
  public void close() {
    broker.close();
    authorizer.close();
  }

  /** Starts to revoke the subscriptions and registrations that are no longer allowed. */
  public void rightsChanged() {
    lookOutside();
    rightsSweep.begin();
    reviews.checkTasks();
  }

  /** Enables dynamic authorization only while the realm has a dynamic authorizer. */
  private void lookOutside() {
    if (rights.dynamicAuthorizers().isEmpty()) {
      dynamic = null;
    } else if (dynamic == null) {
      dynamic = new DynamicRights(loop, rules, authorizer, reviews);
    }
    rules.setDynamic(dynamic);
  }

  /** Returns null if the realm has no dynamic authorizer. */
  @Nullable DynamicRights dynamic() {
    return dynamic;
  }

  /** Returns a realm on this loop, or null if it does not exist. A null URI means this realm. */
  @Nullable LocalRealm other(@Nullable Uri uri) {
    return uri == null ? this : sessions.realm(uri);
  }

  @SuppressWarnings("exports") // Only the core asks.
  public RetainedEvents retained() {
    return realm.retained();
  }

  @SuppressWarnings("exports") // Only the core asks.
  public Histories histories() {
    return realm.histories();
  }

  @SuppressWarnings("exports") // Only the core asks.
  public Broker broker() {
    return broker;
  }

  /** Answers another node's query with this node's part of the result. */
  @SuppressWarnings("exports") // Only the core calls it.
  public void answer(Uri procedure, Payload arguments, MetaCall.Answers answers) {
    meta.answerPart(new RouterPeer(loop, NoLink.INSTANCE), procedure, arguments, answers);
  }

  Dealer dealer() {
    return dealer;
  }
}
