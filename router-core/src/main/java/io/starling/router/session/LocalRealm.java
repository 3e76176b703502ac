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
 * A realm on one loop: its broker and its dealer there.
 *
 * <p>Threads: belongs to one loop.
 */
public final class LocalRealm {

  /** Calls of the router itself that wait for their outcome. */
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
   * Makes the part of a realm that lives on a loop; on that loop, once per realm.
   *
   * @param calls what this loop has open with other nodes
   * @param addresses what client addresses have taken, in all realms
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
   * Publishes an event that came from another system.
   *
   * @param ingressBatch that it belongs to
   * @return why it is not published, or null
   */
  @SuppressWarnings("exports") // Only the router's loop calls it.
  public @Nullable Uri publish(IngressEvent event, IngressBatch ingressBatch) {
    return broker.publish(event, ingressBatch);
  }

  /** Returns a stored identity as its session would be now. */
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

  /** Returns the connections of the sessions of some identities in this realm on this loop. */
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

  /** Adds a session. */
  void opened(Session session) {
    session.next = firstSession;
    if (firstSession != null) {
      firstSession.previous = session;
    }
    firstSession = session;
    sessionCount.incrementAndGet();
  }

  /** Takes a session out. */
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

  /** Called when a session has other testaments. */
  void changed(Session session) {
    sessions.changed(session, false);
  }

  /** Called when a session that stays has published some of its testaments. */
  void published(Session session) {
    sessions.changed(session, true);
  }

  /** Returns the open session of an id in this realm on this loop, or null. */
  @Nullable Session session(long id) {
    Session session = sessions.find(id);
    return session != null && session.isIn(this) ? session : null;
  }

  /** Returns the procedures of the modules around the core. */
  Services services() {
    return services;
  }

  private Origin origin(Peer peer) {
    return peer instanceof RouterPeer
        ? RouterPeer.ORIGIN
        : Objects.requireNonNull(session(peer.id())).origin();
  }

  /** Returns whether somebody, who may be on another loop, may end a session of this one. */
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
   * @param then takes the one outcome, on this loop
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

  /** Returns the limits. */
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

  /** Returns what tells the realm from all others, those of other clusters too. */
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

  /** Returns the settings that hold on this loop. */
  public RealmSettings settings() {
    return rules.settings();
  }

  /** Returns how exactly messages must be what WAMP says. */
  Conformance conformance() {
    return settings().routing().conformance();
  }

  /** Takes up the settings that the realm has now. */
  public void settingsChanged() {
    rules.setSettings(realm.settings());
    if (quota.setQuotas(realm.settings().quotas())) {
      quotaSweep.begin();
    }
    broker.settingsChanged();
  }

  /** The realm is gone. */
  public void close() {
    broker.close();
    authorizer.close();
  }

  /** Ends the memberships and registrations that are no longer allowed, soon. */
  public void rightsChanged() {
    lookOutside();
    rightsSweep.begin();
    reviews.checkTasks();
  }

  /** Who is asked may be another one now, or nobody. */
  private void lookOutside() {
    if (rights.dynamicAuthorizers().isEmpty()) {
      dynamic = null;
    } else if (dynamic == null) {
      dynamic = new DynamicRights(loop, rules, authorizer, reviews);
    }
    rules.setDynamic(dynamic);
  }

  /** Returns who decides on what rights leave open, or null. */
  @Nullable DynamicRights dynamic() {
    return dynamic;
  }

  /** Returns a realm on this loop, with null this one; null when there is none of the name. */
  @Nullable LocalRealm other(@Nullable Uri uri) {
    return uri == null ? this : sessions.realm(uri);
  }

  /** The retained events. */
  @SuppressWarnings("exports") // Only the core asks.
  public RetainedEvents retained() {
    return realm.retained();
  }

  /** The histories. */
  @SuppressWarnings("exports") // Only the core asks.
  public Histories histories() {
    return realm.histories();
  }

  /** The broker on this loop. */
  @SuppressWarnings("exports") // Only the core asks.
  public Broker broker() {
    return broker;
  }

  /** Answers for this node what another one asks about the realm. */
  @SuppressWarnings("exports") // Only the core calls it.
  public void answer(Uri procedure, Payload arguments, MetaCall.Answers answers) {
    meta.answerPart(new RouterPeer(loop, NoLink.INSTANCE), procedure, arguments, answers);
  }

  Dealer dealer() {
    return dealer;
  }
}
