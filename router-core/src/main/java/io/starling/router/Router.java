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

  /** The most loops that a router can have. */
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

  /** Where random numbers come from. */
  public interface Randomness {

    /** Returns a source of unpredictable numbers for session ids and keys. */
    RandomGenerator secret();

    /** Returns a source of numbers for publication ids and choices; one per call. */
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

    /** Randomness that a seed determines, for simulation. */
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
   * Makes a router without sessions.
   *
   * @param loopCount the number of loops, 1 to 64
   * @param now the present time in nanoseconds, of the same origin as all later times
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
    this.client = new InternalClient(loops, realms::get, validator);
    for (int i = 0; i < loopCount; i++) {
      loops.add(new RouterLoop(this, i, limits, ports, randomness, now));
    }
  }

  /**
   * Says which time of day it is, for what clients are told of times. May be called again, from any
   * thread, when the machine's clock was set.
   *
   * @param unixMillis milliseconds since 1970, in UTC
   * @param now the same moment in nanoseconds, of the origin of all times given to the loops
   */
  public void setWallClock(long unixMillis, long now) {
    wallClock.set(unixMillis, now);
  }

  /** Says who keeps the events that outlive the node; before the first client connects. */
  public void keepHistories(HistoryStorage storage) {
    otherNodes.keepHistories(storage);
  }

  /** Sets what keeps client sessions across nodes, before the first client connects. */
  public SessionPeers.Services keepSessions(SessionPeers peers) {
    return otherNodes.keepSessions(peers);
  }

  /**
   * Makes ids with a secret that outlives the node, unless the nodes of a cluster share one; before
   * the first client connects. Bridges know a realm by its id, also after a restart.
   */
  public void keepIdsTo(byte[] secret) {
    ownKey = secret.clone();
  }

  /** Says from which time on calls are told of in the log; zero for none. From any thread. */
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

  /** Says what other nodes and administrators are told of refused logins; from any thread. */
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

  /** Takes up the events that were retained when the node stopped, so that no client waits. */
  public void takeUpRetained(long now) {
    otherNodes.histories().retained().realms().forEach(realm -> realm(realm, now));
  }

  /** Opens a realm, and so its histories, before its first client comes. */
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

  /** Returns what client addresses have taken of their limits. */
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
   * About how many bytes subscriptions, registrations and open calls take, with what loops have put
   * by for more.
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

  /** Returns the number of loops. */
  public int loops() {
    return loops.size();
  }

  /** Returns a loop. */
  public RouterLoop loop(int index) {
    return loops.get(index);
  }

  /** Returns a realm, or null when the directory has none of this name. */
  @Nullable Realm realm(Uri uri, long now) {
    Realm present = realms.get(uri);
    if (present != null) {
      return present;
    }
    return directory.find(uri) == null ? null : make(uri, now);
  }

  /** One at a time, since a realm takes up what is kept of it. */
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

  /** Returns what ids of subscriptions and registrations are made with. */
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
   * Returns another number when somebody in a realm may have other procedures to call than before.
   * From any thread, and cheap: whoever wants to know of changes need not ask for the procedures.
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

  /** Visits the realms with the times of their calls, for each loop that has had sessions. */
  public void forEachCallTimes(BiConsumer<Uri, List<CallTimes>> visitor) {
    realms.forEach((uri, realm) -> visitor.accept(uri, realm.callTimes()));
  }

  /**
   * The sizes of a realm's routing tables and of what it remembers.
   *
   * @param registrations distinct registrations
   * @param subscriptions distinct subscriptions
   * @param retainedEvents retained events
   * @param retainedBytes about how many bytes these take
   * @param historyEvents events in histories
   * @param historyBytes about how many bytes these take
   * @param detachedSessions sessions without a transport that wait for their clients
   * @param detachedBytes about how many bytes are kept for them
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

  /** Returns a stored identity as its session would be now. From any thread. */
  public Principal current(Uri realm, Principal stored) {
    return authenticator.current(realm, stored);
  }

  /** Returns the permissions by which the router decides in a realm. From any thread. */
  public RealmRights rights(Uri realm) {
    return authorizer.in(realm);
  }

  // ---------------------------------------------------------------------------- other nodes

  /**
   * Takes up that routes of another node have come or gone; from any thread, for one node by one
   * thread at a time. It holds up other changes of the realm, so some hundred routes are enough for
   * one call.
   *
   * @param realm one of the {@link ClusterNames}
   * @param now the present time in nanoseconds
   * @return false when there is no such realm here, and nothing was taken up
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

  /** Takes what the cluster tells of other nodes. */
  public NodeListener nodes() {
    return otherNodes;
  }

  /**
   * Returns whether all loops keep up with their work: what waits for each takes less than half of
   * what it may. From any thread.
   */
  public boolean keepsUp() {
    for (RouterLoop loop : loops) {
      if (!loop.keepsUp()) {
        return false;
      }
    }
    return true;
  }

  /**
   * Says how short of memory the node is, until another is said; from any thread. At the last stage
   * each call closes some more sessions.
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

  /** Returns whether all other nodes take what a realm sends them; from any thread. */
  boolean nodesKeepUp(Uri realm) {
    List<RemoteNode> others = routes.nodes();
    return others.isEmpty() || others.stream().allMatch(node -> node.keepsUp(realm));
  }

  /**
   * Tells every loop that rights in a realm have changed: memberships and registrations that are no
   * longer allowed end soon. New requests are judged by the new version anyway. From any thread.
   */
  public void rightsChanged(Uri realm) {
    loops.forEach(loop -> loop.post(realm, LocalRealm::rightsChanged));
  }

  /** Takes up what the directory now says of a realm that is there; from any thread. */
  public void settingsChanged(Uri realm) {
    Realm present = realms.get(realm);
    RealmSettings settings = directory.find(realm);
    if (present != null && settings != null) {
      present.setSettings(settings);
      loops.forEach(loop -> loop.post(realm, LocalRealm::settingsChanged));
    }
  }

  /**
   * Ends sessions of a realm with GOODBYE, soon; from any thread.
   *
   * @param whose is asked on the loops
   */
  public void closeSessions(Uri realm, Predicate<Principal> whose, GoodbyeNotice goodbyeNotice) {
    loops.forEach(
        loop -> loop.post(realm, local -> loop.closeSessions(local, whose, goodbyeNotice)));
  }

  /**
   * Ends a realm, soon: its sessions with GOODBYE, and all that it remembers. If the directory
   * still has a realm of this name, clients may join it anew. From any thread.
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
