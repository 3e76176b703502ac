package io.starling.router;

import io.starling.router.diagnostics.traffic.MeasuredProcedures;
import io.starling.router.diagnostics.traffic.ProcedureSelection;
import io.starling.router.diagnostics.traffic.SlowCalls;
import io.starling.router.heap.NodeMemory;
import io.starling.router.heap.RemoteRouteMemory;
import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.HistoryStorage;
import io.starling.router.loop.Observers;
import io.starling.router.loop.RoutingMemory;
import io.starling.router.loop.WallClock;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.node.OtherNodes;
import io.starling.router.port.Authenticator;
import io.starling.router.port.Authorizer;
import io.starling.router.port.CallTimes;
import io.starling.router.port.ClusterNames;
import io.starling.router.port.Limits;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryPressure;
import io.starling.router.port.NodeChannel;
import io.starling.router.port.NodeListener;
import io.starling.router.port.OperatorEvents;
import io.starling.router.port.Ports;
import io.starling.router.port.Principal;
import io.starling.router.port.Quota;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmRights;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.Reporter;
import io.starling.router.port.Route;
import io.starling.router.port.RouteTable;
import io.starling.router.port.Services;
import io.starling.router.port.SessionPeers;
import io.starling.router.port.Validator;
import io.starling.router.quota.Parties;
import io.starling.router.session.LoadShedding;
import io.starling.router.session.LocalRealm;
import io.starling.router.session.Realm;
import io.starling.wamp.uri.Uri;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.jspecify.annotations.Nullable;

/**
 * A WAMP router: realms, and loops that carry sessions. It is a state machine: it has no sockets,
 * no clock and no threads. A shell gives each {@link RouterLoop} to one event loop.
 *
 * <pre>{@code
 * Router router =
 *     new Router(
 *         Limits.DEFAULT,
 *         Ports.open(RealmDirectory.of(List.of(RealmSettings.lenient(Uri.of("realm1"))))),
 *         Randomness.secure(),
 *         2,
 *         System.nanoTime());
 * }</pre>
 *
 * <p>Threads: the router itself is safe for all; each loop belongs to its thread.
 */
public final class Router {

  /** The maximum number of loops. */
  public static final int LOOPS_MAX = 64;

  private static final long UNBOUNDED = Quota.ROUTING_SIZE.max();

  private final Limits limits;
  private final RealmDirectory directory;
  private final Authorizer authorizer;
  private final Authenticator authenticator;
  private final Services services;
  private final RemoteRoutes routes;
  private volatile byte[] sharedKey = {};
  private volatile byte[] ownKey = new byte[32];
  private final ConcurrentMap<Uri, Realm> realms = new ConcurrentHashMap<>();
  private final WallClock wallClock = new WallClock();
  private final SlowCalls slowCalls = new SlowCalls();
  private volatile List<ProcedureSelection> selections = List.of();
  private final Observers observers = new Observers();
  private final Parties addresses = new Parties();
  private final OtherNodes otherNodes = new OtherNodes(realms::values);
  private final NodeMemory nodeMemory;
  private final RoutingMemory memory;
  private final NodeMemory.Pool remoteRoutes;
  private final MemoryBudget budget;
  private final Validator validator;
  private final List<RouterLoop> loops = new ArrayList<>();
  private final InternalClient client;

  /** The router's sources of random numbers. */
  public interface Randomness {

    /** Returns a source of unpredictable numbers for session ids and keys. */
    RandomGenerator secret();

    /** Returns a new generator for publication ids and random choices. */
    RandomGenerator plain();

    /** Randomness for production. */
    static Randomness secure() {
      return new Randomness() {
        @Override
        public RandomGenerator secret() {
          return new SecureRandom();
        }

        @Override
        public RandomGenerator plain() {
          return RandomGeneratorFactory.of("L64X128MixRandom")
              .create(new SecureRandom().nextLong());
        }
      };
    }

    /** Deterministic randomness, for simulation. */
    static Randomness ofSeed(long seed) {
      RandomGenerator seeds = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
      return new Randomness() {
        @Override
        public RandomGenerator secret() {
          return plain();
        }

        @Override
        public RandomGenerator plain() {
          return RandomGeneratorFactory.of("L64X128MixRandom").create(seeds.nextLong());
        }
      };
    }
  }

  /**
   * Creates a router.
   *
   * @param loopCount the number of loops, 1 to 64
   * @param now the current time in nanoseconds, with the same origin as all later times
   */
  public Router(Limits limits, Ports ports, Randomness randomness, int loopCount, long now) {
    if (loopCount < 1 || loopCount > LOOPS_MAX) {
      throw new IllegalArgumentException("loops: " + loopCount + " is not in 1.." + LOOPS_MAX);
    }
    this.limits = limits;
    this.directory = ports.realms();
    this.validator = ports.descriptions().validator();
    this.routes = ports.nodes();
    this.authorizer = ports.authorizer();
    this.authenticator = ports.authenticator();
    this.services = ports.services();
    this.budget = ports.values().budget();
    randomness.secret().nextBytes(ownKey);
    long size = limits.quotas().of(Quota.ROUTING_SIZE);
    NodeMemory node = ports.values().node();
    this.nodeMemory = node;
    NodeMemory.Pool routing = node.addPool("routing", size == 0 ? UNBOUNDED : size);
    this.memory = new RoutingMemory(routing, loopCount);
    this.remoteRoutes =
        node.addPoolWithinTotal("remote_routes", Math.max(node.heap() / 2, 2 * routing.size()));
    this.client = new InternalClient(loops, realms::get, validator, observers);
    for (int i = 0; i < loopCount; i++) {
      loops.add(new RouterLoop(this, i, limits, ports, randomness, now));
    }
  }

  /**
   * Sets the wall clock, for the timestamps that clients see. Call it again, from any thread, when
   * the system clock is adjusted.
   *
   * @param unixMillis milliseconds since 1970, in UTC
   * @param now the same moment in the loops' time, in nanoseconds
   */
  public void setWallClock(long unixMillis, long now) {
    wallClock.set(unixMillis, now);
  }

  /** Sets the storage for durable events, before the first client connects. */
  public void keepHistories(HistoryStorage storage) {
    otherNodes.keepHistories(storage);
  }

  /** Sets what keeps client sessions across nodes, before the first client connects. */
  public SessionPeers.Services keepSessions(SessionPeers peers) {
    return otherNodes.keepSessions(peers);
  }

  /**
   * Sets a persistent secret for deriving ids, before the first client connects. A cluster's shared
   * key takes precedence. Bridges identify a realm by its id, even after a restart.
   */
  public void keepIdsTo(byte[] secret) {
    ownKey = secret.clone();
  }

  /** Sets the threshold for logging slow calls; zero turns that off. From any thread. */
  public void logSlowCalls(Duration from) {
    slowCalls.setLeast(from);
  }

  /** Selects the procedures that have their own metrics; from any thread. */
  public synchronized void measure(List<ProcedureSelection> procedures) {
    selections = procedures;
    forEachMeasured((realm, measured) -> measured.select(realm, procedures));
  }

  /** Visits the realms with the counts of their selected procedures. */
  public void forEachMeasured(BiConsumer<Uri, MeasuredProcedures> visitor) {
    realms.forEach((uri, realm) -> visitor.accept(uri, realm.measured()));
  }

  /** Sets the source of refused logins, for administrators and other nodes; from any thread. */
  public void tellRefusedLogins(Supplier<List<?>> views) {
    observers.setRefusedLogins(views);
  }

  /** Sets where refused actions are published; from any thread. */
  public void reportTo(OperatorEvents events) {
    observers.setOperatorEvents(events);
  }

  /** Sets what answers when other nodes ask for a report; from any thread. */
  public void reportWith(Reporter reporter) {
    observers.setReporter(reporter);
  }

  Observers observers() {
    return observers;
  }

  SlowCalls slowCalls() {
    return slowCalls;
  }

  /** Opens the realms that have stored retained events, so that no client waits for the load. */
  public void takeUpRetained(long now) {
    otherNodes.histories().retained().realms().forEach(realm -> realm(realm, now));
  }

  /** Opens a realm and its histories before its first client joins. */
  public void takeUp(Uri realm, long now) {
    realm(realm, now);
  }

  /** Returns false while a history of the topic refuses publications. From any thread. */
  public boolean hasRoomFor(Uri realm, Uri topic) {
    Realm present = realms.get(realm);
    return present == null || present.hasRoomFor(topic);
  }

  /** Returns whether events that violate a topic's contract are refused. From any thread. */
  public boolean enforcesContract(Uri realm, Uri topic) {
    return IngressValidation.isEnforced(validator.of(realm), topic);
  }

  /** Returns a realm's retained events; null if the realm is not in use. From any thread. */
  public @Nullable RetainedEvents retained(Uri realm) {
    Realm present = realms.get(realm);
    return present == null ? null : present.retained();
  }

  /** Removes events from this node's in-memory histories, and counts them. From any thread. */
  public int eraseInMemory(Uri realm, Predicate<EventHistory.Entry> which) {
    Realm present = realms.get(realm);
    return present == null ? 0 : present.eraseInMemory(which);
  }

  /** Returns the quota usage of each client address. */
  Parties addresses() {
    return addresses;
  }

  OtherNodes otherNodes() {
    return otherNodes;
  }

  RoutingMemory memory() {
    return memory;
  }

  /**
   * Returns the approximate bytes of subscriptions, registrations and open calls, including the
   * loops' unused reservations.
   */
  public long routingBytes() {
    return memory.taken();
  }

  /** Returns the root of the node's memory accounts. */
  public NodeMemory nodeMemory() {
    return nodeMemory;
  }

  WallClock wallClock() {
    return wallClock;
  }

  public int loops() {
    return loops.size();
  }

  public RouterLoop loop(int index) {
    return loops.get(index);
  }

  /** Returns a realm, opening it if necessary. Null if the directory does not have it. */
  @Nullable Realm realm(Uri uri, long now) {
    Realm present = realms.get(uri);
    if (present != null) {
      return present;
    }
    return directory.find(uri) == null ? null : make(uri, now);
  }

  /** Synchronized, because a new realm loads its stored data. */
  private synchronized @Nullable Realm make(Uri uri, long now) {
    Realm present = realms.get(uri);
    RealmSettings settings = directory.find(uri); // Again: the realm may just have been deleted.
    if (present != null || settings == null) {
      return present;
    }
    Realm made =
        new Realm(
            settings,
            limits,
            routes,
            otherNodes.histories(),
            budget,
            new RemoteRouteMemory(remoteRoutes),
            procedure -> authorizer.decidesAccess(uri, procedure),
            this::routingKey,
            loops.size(),
            now);
    made.measured().select(uri, selections);
    realms.put(uri, made);
    routes.opened(made.clusterName());
    if (!routes.nodes().isEmpty()) {
      otherNodes.opened(uri);
    }
    return made;
  }

  /** Returns the key for deriving subscription and registration ids. */
  private byte[] routingKey() {
    if (sharedKey.length == 0) {
      byte[] shared = routes.key();
      if (shared.length == 0) {
        return ownKey;
      }
      sharedKey = shared;
    }
    return sharedKey;
  }

  /**
   * Returns a version that changes when the procedures that anyone in a realm can call may have
   * changed. It is cheaper to poll than the list of procedures. From any thread.
   */
  public long callables(Uri realm) {
    Realm present = realms.get(realm);
    return present == null
        ? 0
        : 1 + present.proceduresVersion() + services.version() + authorizer.in(realm).version();
  }

  /**
   * Returns whether a service or a client on any node offers a procedure. From any thread, and
   * cheap.
   */
  public boolean isRegistered(Uri realm, Uri procedure) {
    Realm present = realms.get(realm);
    return (present != null && present.isRegistered(procedure))
        || services.find(realm, procedure) != null;
  }

  /** Like {@link #isRegistered}, but ignores detached and draining sessions. */
  public boolean hasConnectedCallee(Uri realm, Uri procedure) {
    Realm present = realms.get(realm);
    return present != null && isRegistered(realm, procedure) && !present.isDetached(procedure);
  }

  /**
   * Returns whether a procedure is an {@linkplain Services.Service#isInternal internal service}.
   */
  public boolean isInternalService(Uri realm, Uri procedure) {
    Services.Service service = services.find(realm, procedure);
    return service != null && service.isInternal();
  }

  /** Visits the realms that have been used, with their tables; for metrics. */
  public void forEachRealm(BiConsumer<Uri, RealmTables> visitor) {
    realms.forEach(
        (uri, realm) ->
            visitor.accept(
                uri,
                new RealmTables(
                    realm.registrations(),
                    realm.subscriptions(),
                    realm.retainedEvents(),
                    realm.retainedBytes(),
                    realm.historyEvents(),
                    realm.historyBytes(),
                    realm.detachedSessions(),
                    realm.detachedBytes())));
  }

  /** Visits each realm's call latencies, for each loop that has had sessions. */
  public void forEachCallTimes(BiConsumer<Uri, List<CallTimes>> visitor) {
    realms.forEach((uri, realm) -> visitor.accept(uri, realm.callTimes()));
  }

  /**
   * The sizes of a realm's routing tables and kept messages.
   *
   * @param registrations distinct registrations
   * @param subscriptions distinct subscriptions
   * @param retainedEvents retained events
   * @param retainedBytes their approximate size
   * @param historyEvents events in histories
   * @param historyBytes their approximate size
   * @param detachedSessions disconnected sessions that can still be resumed
   * @param detachedBytes the approximate size of their buffered messages
   */
  public record RealmTables(
      int registrations,
      int subscriptions,
      int retainedEvents,
      long retainedBytes,
      int historyEvents,
      long historyBytes,
      int detachedSessions,
      long detachedBytes) {}

  /** Returns the client with which the node's own code publishes, calls and reads. */
  public InternalClient client() {
    return client;
  }

  /** Returns a stored principal with its user's current roles. From any thread. */
  public Principal current(Uri realm, Principal stored) {
    return authenticator.current(realm, stored);
  }

  /** Returns a realm's permissions. From any thread. */
  public RealmRights rights(Uri realm) {
    return authorizer.in(realm);
  }

  // ---------------------------------------------------------------------------- other nodes

  /**
   * Applies another node's added and removed routes. Any thread may call it, but only one at a time
   * for each node. It blocks the realm's other route changes, so pass only a few hundred routes.
   *
   * @param realm one of the {@link ClusterNames}
   * @param now the current time in nanoseconds
   * @return false if this node does not have the realm, so nothing was applied
   */
  public boolean install(
      RemoteNode owner, Uri realm, List<Route> come, List<Route> gone, long now) {
    Realm present = realm(ClusterNames.realm(realm), now);
    if (present == null || !realm.equals(present.clusterName())) {
      return false;
    }
    present.install(owner, come, gone);
    return true;
  }

  /**
   * Visits the routing tables of the realms in use; from any thread. No route of a realm changes
   * while the visitor runs, so the visitor must only keep the table, and read it later. {@link
   * RemoteRoutes#closed} has been called for each realm that is left out because it was closed.
   */
  public void forEachRouteTable(Consumer<RouteTable> visitor) {
    realmsInUse().forEach(realm -> realm.withRouteTable(visitor));
  }

  private synchronized List<Realm> realmsInUse() {
    return List.copyOf(realms.values());
  }

  /** Returns how many milliseconds each linked node's clock is ahead, with 0 for this node. */
  public LongSummaryStatistics clockOffsets() {
    LongSummaryStatistics offsets =
        routes.nodes().stream().mapToLong(RemoteNode::clockOffsetMillis).summaryStatistics();
    offsets.accept(0);
    return offsets;
  }

  /**
   * Returns the channel on which a feature talks to its counterparts on other nodes.
   *
   * @param name the same on all nodes, such as {@code starling.nodes.presence}
   */
  public NodeChannel channel(Uri name) {
    return otherNodes.channel(name);
  }

  /**
   * Runs an action on any loop, once all loops have routed the events of a realm that this node and
   * some others have routed so far. A node that stops or fails delays it by about two seconds. From
   * any thread.
   */
  public void afterArrival(Uri realm, List<RemoteNode> origins, Runnable action) {
    otherNodes.afterArrival(realm, origins, action);
  }

  /** Returns the linked node with a name; from any thread. */
  public Optional<RemoteNode> linkedNode(String name) {
    return routes.nodes().stream().filter(node -> node.name().equals(name)).findFirst();
  }

  /** Returns the listener for the cluster's notifications about other nodes. */
  public NodeListener nodes() {
    return otherNodes;
  }

  /** Returns whether every loop's mailbox is less than half full. From any thread. */
  public boolean keepsUp() {
    for (RouterLoop loop : loops) {
      if (!loop.keepsUp()) {
        return false;
      }
    }
    return true;
  }

  /**
   * Sets the node's memory pressure; from any thread. At the highest stage, each call closes more
   * sessions.
   */
  public void relieve(MemoryPressure memoryPressure) {
    LoadShedding loadShedding = new LoadShedding(memoryPressure, loops.size());
    loops.forEach(loop -> loop.relieve(loadShedding));
  }

  /**
   * Returns whether a realm can take events from another system: the loops keep up, and so do the
   * realm's queues for other nodes. From any thread.
   */
  public boolean takesEvents(Uri realm) {
    return keepsUp() && nodesKeepUp(realm);
  }

  /** Returns whether a realm's queues for all other nodes have room; from any thread. */
  boolean nodesKeepUp(Uri realm) {
    List<RemoteNode> others = routes.nodes();
    return others.isEmpty() || others.stream().allMatch(node -> node.keepsUp(realm));
  }

  /**
   * Has every loop revoke, asynchronously, the subscriptions and registrations that a realm no
   * longer allows. New requests use the new permissions even without this. From any thread.
   */
  public void rightsChanged(Uri realm) {
    loops.forEach(loop -> loop.post(realm, LocalRealm::rightsChanged));
  }

  /** Reloads an open realm's settings from the directory; from any thread. */
  public void settingsChanged(Uri realm) {
    Realm present = realms.get(realm);
    RealmSettings settings = directory.find(realm);
    if (present != null && settings != null) {
      present.setSettings(settings);
      loops.forEach(loop -> loop.post(realm, LocalRealm::settingsChanged));
    }
  }

  /**
   * Closes sessions of a realm with GOODBYE, asynchronously; from any thread.
   *
   * @param whose selects the sessions; runs on the loops
   */
  public void closeSessions(Uri realm, Predicate<Principal> whose, GoodbyeNotice goodbyeNotice) {
    loops.forEach(
        loop -> loop.post(realm, local -> loop.closeSessions(local, whose, goodbyeNotice)));
  }

  /**
   * Discards a realm's state, and closes its sessions with GOODBYE, asynchronously. If the
   * directory still has a realm of this name, clients can join it again. From any thread.
   */
  public synchronized void closeRealm(Uri realm, GoodbyeNotice goodbyeNotice) {
    Realm closed = realms.remove(realm);
    if (closed != null) {
      closed.release();
      routes.closed(closed.clusterName());
    }
    loops.forEach(loop -> loop.postClose(realm, goodbyeNotice));
  }
}
