package io.starling.router.session;

import io.starling.router.broker.Broker;
import io.starling.router.broker.LocalFanOut;
import io.starling.router.broker.Outages;
import io.starling.router.broker.Topics;
import io.starling.router.dealer.Dealer;
import io.starling.router.dealer.Procedures;
import io.starling.router.diagnostics.traffic.MeasuredProcedures;
import io.starling.router.heap.RemoteRouteMemory;
import io.starling.router.history.Histories;
import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.loop.RealmRoutingShare;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.NamedPublications;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.port.CallTimes;
import io.starling.router.port.ClusterNames;
import io.starling.router.port.Limits;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.Route;
import io.starling.router.port.Route.Interest;
import io.starling.router.port.Route.Offering;
import io.starling.router.port.RouteTable;
import io.starling.router.quota.RealmQuota;
import io.starling.router.realm.RoutingIds;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of a realm that all loops share: its settings, routing tables and kept events.
 *
 * <p>Threads: safe for all.
 */
public final class Realm {

  private volatile RealmSettings settings;
  private final Object writeSection = new Object();
  private final int incarnation;
  private final Uri clusterName;
  private final RoutingIds ids;
  private final Topics topics;
  private final Procedures procedures;
  private final RetainedEvents retained;
  private final Histories histories;
  private final NamedPublications named;
  private final DetachedSessions detached;
  private final RealmQuota quota;
  private final RemoteRouteMemory remoteRoutes;
  private final RealmRoutingShare.Totals routingBytes = new RealmRoutingShare.Totals();
  private final AtomicLong reauthorizations = new AtomicLong();
  private final Broker[] brokers;
  private final Dealer[] dealers;
  private final AtomicReferenceArray<@Nullable LocalRealm> locals;

  /**
   * Creates a realm.
   *
   * @param nodes the other nodes
   * @param storage stores durable events
   * @param budget is charged with in-memory histories, retained events and deduplication ids
   * @param decidesAccess selects the procedures whose calls no pattern registration gets
   * @param key supplies the key for subscription and registration ids; called lazily
   * @param loops the number of loops
   * @param now the current time
   */
  public Realm(
      RealmSettings settings,
      Limits limits,
      RemoteRoutes nodes,
      HistoryStorage storage,
      MemoryBudget budget,
      RemoteRouteMemory remoteRoutes,
      Predicate<Uri> decidesAccess,
      Supplier<byte[]> key,
      int loops,
      long now) {
    this.settings = settings;
    this.remoteRoutes = remoteRoutes;
    this.incarnation = storage.retained().incarnation(settings.uri());
    this.clusterName = ClusterNames.of(settings.uri(), incarnation);
    this.ids = new RoutingIds(key, settings.uri());
    Stamps stamps = new Stamps(nodes);
    this.named =
        new NamedPublications(
            limits.events(), budget.account(settings.uri(), MemoryHolder.DEDUPLICATION_IDS));
    this.histories =
        new Histories(
            settings.uri(),
            stamps,
            storage,
            named,
            budget.account(settings.uri(), MemoryHolder.HISTORIES));
    this.topics = new Topics(writeSection, clusterName, ids, nodes, remoteRoutes, histories);
    topics.setHistories(settings.histories());
    this.procedures =
        new Procedures(writeSection, clusterName, ids, nodes, remoteRoutes, decidesAccess);
    this.retained = new RetainedEvents(limits.events(), stamps, incarnation);
    retained.tell(storage.retained().open(settings.uri(), retained, now));
    retained.chargeTo(budget.account(settings.uri(), MemoryHolder.RETAINED_EVENTS));
    holdTombstones(nodes, now);
    this.detached = new DetachedSessions(limits.resume());
    this.quota = new RealmQuota(loops, now);
    this.brokers = new Broker[loops];
    this.dealers = new Dealer[loops];
    this.locals = new AtomicReferenceArray<>(loops);
  }

  /** Returns the realm's memory to the budget, because the realm was deleted. */
  public void release() {
    histories.release();
    retained.release();
    named.close();
    remoteRoutes.release();
  }

  /** Returns the realm's id, which is unique even across clusters. */
  public long id() {
    return ids.realm();
  }

  /** Returns how often a realm of this name was deleted before this one was created. */
  public int incarnation() {
    return incarnation;
  }

  /** Returns the name that other nodes know this incarnation of the realm by. */
  public Uri clusterName() {
    return clusterName;
  }

  /** See {@link Histories#hasRoomFor}. */
  public boolean hasRoomFor(Uri topic) {
    return histories.hasRoomFor(topic);
  }

  /** See {@link Histories#eraseInMemory}. */
  public int eraseInMemory(Predicate<EventHistory.Entry> which) {
    return histories.eraseInMemory(which);
  }

  public RealmSettings settings() {
    return settings;
  }

  /** Replaces the settings. Histories change at once, but each loop applies the rest later. */
  public void setSettings(RealmSettings settings) {
    this.settings = settings;
    topics.setHistories(settings.histories());
  }

  /** Returns the number of distinct subscriptions, not of subscribers. */
  public int subscriptions() {
    return topics.size();
  }

  /** Returns the number of distinct registrations, not of callees. */
  public int registrations() {
    return procedures.size();
  }

  /** Returns the number of retained events. */
  public int retainedEvents() {
    return retained.size();
  }

  /** Returns the approximate size of the retained events. */
  public long retainedBytes() {
    return retained.bytes();
  }

  /** Returns the number of events in histories. An event counts once for each history. */
  public int historyEvents() {
    return histories.events();
  }

  /** Returns the approximate size of the events in histories. */
  public long historyBytes() {
    return histories.bytes();
  }

  Histories histories() {
    return histories;
  }

  NamedPublications named() {
    return named;
  }

  /** Returns the number of disconnected sessions that can be resumed. */
  public int detachedSessions() {
    return detached.sessions();
  }

  /** Returns the approximate size of the detached sessions' buffered messages. */
  public long detachedBytes() {
    return detached.bytes();
  }

  RealmQuota quota() {
    return quota;
  }

  /** Returns the counter in which all loops report the realm's use of the routing memory. */
  RealmRoutingShare.Totals routingBytes() {
    return routingBytes;
  }

  RemoteRouteMemory remoteRoutes() {
    return remoteRoutes;
  }

  DetachedSessions detached() {
    return detached;
  }

  @SuppressWarnings("exports") // Only the core asks.
  public RetainedEvents retained() {
    return retained;
  }

  /** Returns what the subscriptions of unreachable nodes have missed. */
  @SuppressWarnings("exports") // Only the core asks.
  public Outages outages() {
    return topics.outages();
  }

  /** Returns the realm's subscriptions. */
  @SuppressWarnings("exports") // Only the core uses it.
  public Topics topics() {
    return topics;
  }

  /**
   * Returns a version that increases when the procedures, their descriptions or their permitted
   * callers may have changed.
   */
  public long proceduresVersion() {
    return procedures.version() + reauthorizations.get();
  }

  void reauthorized() {
    reauthorizations.incrementAndGet();
  }

  /** Returns whether a registration matches a procedure; from any thread. */
  public boolean isRegistered(Uri procedure) {
    return procedures.isRegistered(procedure);
  }

  /** See {@link Procedures#isDetached}. */
  public boolean isDetached(Uri procedure) {
    return procedures.isDetached(procedure);
  }

  Procedures procedures() {
    return procedures;
  }

  /** Applies another node's added and removed routes; from any thread. */
  public void install(RemoteNode owner, List<Route> come, List<Route> gone) {
    topics.install(owner, only(Interest.class, come), only(Interest.class, gone));
    Dealer.install(
        procedures, dealers, owner, only(Offering.class, come), only(Offering.class, gone));
  }

  /** Passes the routing tables to a visitor. No route changes while the visitor runs. */
  public void withRouteTable(Consumer<RouteTable> visitor) {
    synchronized (writeSection) {
      visitor.accept(new RealmRouteTable(this));
    }
  }

  private static <R extends Route> List<R> only(Class<R> kind, List<Route> routes) {
    return routes.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /** Removes the routes of an unreachable node; from any thread. */
  public void forget(RemoteNode owner) {
    topics.forget(owner);
    procedures.forget(owner);
    histories.forget(owner);
  }

  /** Holds tombstones, so that a missing member cannot restore deleted retained events. */
  public void holdTombstones(RemoteRoutes cluster, long now) {
    retained.holdTombstones(cluster, now);
  }

  /** Informs the subscribers that they may have missed the events of another node. */
  public void reportOutage() {
    long sessions = locals().stream().mapToLong(LocalRealm::sessionCount).sum();
    locals().forEach(local -> local.broker().reportOutage(sessions));
  }

  /** Adds a loop's part of the realm, before that loop opens a session in it. */
  void add(LocalRealm local) {
    int index = local.loop().index();
    brokers[index] = local.broker();
    dealers[index] = local.dealer();
    locals.set(index, local);
  }

  /** Returns a loop's part of the realm, or null if that loop has never used the realm. */
  @Nullable LocalRealm local(int loop) {
    return loop < locals.length() ? locals.get(loop) : null;
  }

  /** Returns the parts of all loops that have used the realm. */
  List<LocalRealm> locals() {
    List<LocalRealm> all = new ArrayList<>(locals.length());
    for (int i = 0; i < locals.length(); i++) {
      LocalRealm local = locals.get(i);
      if (local != null) {
        all.add(local);
      }
    }
    return all;
  }

  /** See {@link Procedures#measured}. */
  public MeasuredProcedures measured() {
    return procedures.measured();
  }

  /** Returns the call latencies of each loop that has had sessions; from any thread. */
  public List<CallTimes> callTimes() {
    List<CallTimes> all = new ArrayList<>();
    for (int loop = 0; loop < locals.length(); loop++) {
      LocalRealm local = locals.get(loop);
      if (local != null) {
        all.add(local.dealer().callTimes());
      }
    }
    return all;
  }

  /** See {@link io.starling.router.InternalClient#publishLocally}. */
  public void publishLocally(Uri topic, Supplier<Payload> payload, Runnable then) {
    LocalFanOut.start(topics, brokers, topic, payload, then);
  }

  Dealer[] dealers() {
    return dealers;
  }

  Broker[] brokers() {
    return brokers;
  }
}
