package io.starling.cluster.link;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.starling.cluster.link.Hello.Versions;
import io.starling.cluster.liveness.Liveness;
import io.starling.cluster.members.Member;
import io.starling.cluster.members.Member.Life;
import io.starling.cluster.port.ClusterCounters;
import io.starling.cluster.port.ClusterMember;
import io.starling.cluster.port.ClusterSettings;
import io.starling.cluster.port.ClusterStatus;
import io.starling.cluster.port.Core;
import io.starling.cluster.port.Correspondent;
import io.starling.cluster.port.Counts;
import io.starling.cluster.port.Endpoint;
import io.starling.cluster.port.Generation;
import io.starling.cluster.port.MemberListener;
import io.starling.cluster.port.MemberMemory;
import io.starling.cluster.port.NodeIdentity;
import io.starling.cluster.port.OwnGeneration;
import io.starling.cluster.routes.OwnRoutes;
import io.starling.cluster.wire.ControlMessage.DiskState;
import io.starling.cluster.wire.ControlMessage.Leaving;
import io.starling.router.loop.GuardedWork;
import io.starling.router.port.RemoteNode;
import io.starling.transport.IoBackend;
import io.starling.transport.link.NettyLoop;
import io.starling.transport.tls.ServedTls;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All links of this node. It discovers the other nodes, links to each, and detects their failure.
 *
 * <p>Threads: it runs on its own event loop. The public methods are safe for all; {@link #open},
 * {@link #awaitMembers} and {@link #close} block.
 */
public final class Mesh implements AutoCloseable {

  /** The number of missing members until the members are known: more than any cluster has. */
  public static final int UNKNOWN_MEMBERS = Short.MAX_VALUE;

  private static final Logger LOG = LoggerFactory.getLogger(Mesh.class);

  private static final long HOUSEKEEPING = Duration.ofMinutes(1).toNanos();

  /** How often a state transfer from one neighbour is repeated, in case an event was lost. */
  private static final long COMPARISON = Duration.ofSeconds(10).toNanos();

  private static final long CLOSE_SECONDS = 5;

  /** How long a stopping node waits for the others to receive its last events and answers. */
  private static final long PARTING_SECONDS = 3;

  /**
   * The mesh's dependencies.
   *
   * @param core the router
   * @param loops the router's loops
   * @param bind the addresses of the cluster listener; port 0 lets the system choose
   * @param io the I/O backend
   * @param sessions the number of open sessions; called on the mesh's thread
   * @param ids the key and tag for ids
   * @param routes this node's routes; {@link #tellRoutes} follows each change
   * @param memory stores the member list
   * @param generation the origin of this node's data
   * @param listener receives membership changes
   * @param durable replicates the store
   * @param routeCheckInterval how often the routes of each node are compared with the tables
   */
  public record Place(
      Core core,
      List<NettyLoop> loops,
      List<InetSocketAddress> bind,
      IoBackend io,
      LongSupplier sessions,
      IdSource ids,
      OwnRoutes routes,
      MemberMemory memory,
      OwnGeneration generation,
      MemberListener listener,
      Correspondent durable,
      Duration routeCheckInterval) {}

  private final ClusterSettings settings;
  private final Place place;
  private final Sockets sockets;
  private final EventLoop eventLoop;
  private final Counts counts;
  private final LocalNode localNode;
  private final Neighbours neighbours;
  private final MemberLinks members;
  private final Links links;
  private final WorkerTracker workers;
  private final ContactTracker contact;
  private final PendingConnections pendingConnections;
  private final Bypass bypass;
  private final StartupSync startupSync;
  private final RouteRepairs routeRepairs;
  private final RouteChecks routeChecks;

  private long lastTick = now();
  private long lastHousekeeping = lastTick;
  private long lastComparison = lastTick;
  private volatile ClusterStatus status;
  private volatile Set<UUID> linked;
  private volatile boolean joinsOnlyOthers;
  private volatile List<String> unansweredAddresses;
  private volatile boolean mayHaveOthers = true;

  private Mesh(
      ClusterSettings settings,
      NodeIdentity node,
      Place place,
      Sockets sockets,
      LongSupplier startupClock) {
    int loops = place.loops().size();
    InetSocketAddress address = sockets.addresses().getFirst();
    Hello self = introduce(settings, node, loops, address.getPort());
    Admission admission = new Admission(self, 2 * interval(settings));
    this.settings = settings;
    this.place = place;
    this.sockets = sockets;
    this.eventLoop = sockets.eventLoop();
    this.counts = new Counts(loops, null);
    this.localNode = new LocalNode(self, address.getAddress().getHostAddress());
    this.neighbours =
        new Neighbours(
            self.cluster(),
            localNode,
            counts,
            loops,
            place.ids(),
            eventLoop,
            place.io(),
            this::dial);
    this.members =
        new MemberLinks(
            self.cluster(),
            ownRecord(self, localNode.address()),
            eventLoop,
            place.memory(),
            place.listener(),
            place.core(),
            this::trackWorkers);
    this.workers = new WorkerTracker(localNode, place.listener());
    this.contact = new ContactTracker(members, place.durable());
    this.links =
        new Links(
            place,
            settings,
            sockets,
            counts,
            localNode,
            neighbours,
            admission,
            members,
            this::show);
    GenerationCheck generations =
        new GenerationCheck(
            place.generation(),
            () -> links.all().forEach(link -> link.end("this node has joined a restored cluster")));
    this.pendingConnections =
        new PendingConnections(
            settings, sockets, localNode, neighbours, admission, generations, links, this::show);
    this.bypass = new Bypass(node.id(), members, links, neighbours, pendingConnections);
    this.startupSync =
        new StartupSync(
            links,
            localNode,
            neighbours,
            members,
            place.durable(),
            settings.waitForOthers(),
            startupClock);
    this.routeRepairs = new RouteRepairs(counts);
    this.routeChecks = new RouteChecks(place, node.name(), eventLoop, routeRepairs);
    String exclusion = members.exclusion();
    if (exclusion != null) {
      localNode.refused(exclusion);
    }
    this.status = picture();
    this.linked = status.linkedIds();
    this.unansweredAddresses = settings.join();
  }

  /** The generation can change, so each handshake replaces it. */
  private static Hello introduce(ClusterSettings settings, NodeIdentity node, int loops, int port) {
    String advertised = settings.advertise();
    return new Hello(
        Versions.OURS,
        Objects.requireNonNull(settings.name(), "cluster links need cluster.name"),
        node,
        UUID.randomUUID(),
        System.currentTimeMillis(),
        loops,
        advertised == null ? null : Endpoint.parse(advertised),
        port,
        Generation.ORIGINAL);
  }

  private static Member ownRecord(Hello self, Endpoint address) {
    NodeIdentity node = self.node();
    return new Member(
        node.id(),
        new Life(node.start(), self.process(), self.startedMillis()),
        1,
        node.name(),
        address.toString(),
        new TreeSet<>());
  }

  private void dial(InetSocketAddress address) {
    pendingConnections.dial(address, NodePath.straightTo(address));
  }

  /**
   * Opens the listeners and starts discovery.
   *
   * @throws IOException if an address cannot be bound, or the certificates are unusable
   */
  public static Mesh open(ClusterSettings settings, NodeIdentity node, Place place)
      throws IOException {
    return open(settings, node, place, System::nanoTime);
  }

  /** Opens a mesh that measures its wait for other nodes with the given clock. */
  static Mesh open(
      ClusterSettings settings, NodeIdentity node, Place place, LongSupplier startupClock)
      throws IOException {
    Sockets sockets = Sockets.listen(settings, place);
    Mesh mesh = new Mesh(settings, node, place, sockets, startupClock);
    mesh.eventLoop.execute(mesh::begin);
    return mesh;
  }

  private void begin() {
    if (!localNode.isRefused()) {
      sockets.accept(pendingConnections::accept);
      settings.join().forEach(entry -> neighbours.seek(entry, null));
      members.begin();
      members.members().stream()
          .filter(member -> !member.self())
          .forEach(member -> neighbours.seek(member.address(), member.id()));
    }
    GuardedWork ticks = new GuardedWork("cluster-links");
    Future<?> _ =
        eventLoop.scheduleWithFixedDelay(
            () -> ticks.attempt(this::tick), 0, interval(settings), TimeUnit.NANOSECONDS);
    startupSync.begin(this::show);
  }

  private static long interval(ClusterSettings settings) {
    return Liveness.interval(settings.limits().silence());
  }

  private static long now() {
    return System.nanoTime();
  }

  EventLoop eventLoop() {
    return eventLoop;
  }

  // Queries.

  /** Returns the bound addresses, with their actual ports. */
  public List<InetSocketAddress> addresses() {
    return sockets.addresses();
  }

  /** Returns the nodes that can be reached now. */
  public List<RemoteNode> nodes() {
    return Collections.unmodifiableList(links.nodes());
  }

  /**
   * Returns the names of members that are up, but whose route snapshot this node lacks. Members
   * that have announced their shutdown are left out.
   */
  public List<String> outOfReach() {
    return members.outOfReach();
  }

  /** Returns the members whose latest process has announced its shutdown to this node. */
  public Set<UUID> shutDownMembers() {
    return members.shutDown();
  }

  /**
   * Returns whether this node has the route snapshots of all other members, except replaced or
   * released ones that are down.
   */
  public boolean isWhole() {
    return members.isWhole();
  }

  /** Returns how many members keep the cluster from being whole. */
  public int missingMembers() {
    return members.missing();
  }

  /** Returns how many members are replaced, but not released. */
  public int unrepairedMembers() {
    return members.unrepaired();
  }

  /** Returns whether this node has addresses to try, and none of them is its own. */
  public boolean joinsOnlyOthers() {
    return joinsOnlyOthers;
  }

  /** Returns the addresses in {@code join} that lead to no node whose store this node has. */
  public List<String> unansweredAddresses() {
    return unansweredAddresses;
  }

  /** Sets the members that the cluster is whole without, while they are down. */
  public void release(Set<UUID> nodes) {
    eventLoop.execute(() -> members.release(nodes));
  }

  /** Returns false if this node is the only member, and {@code join} leads to no other. */
  public boolean mayHaveOthers() {
    return mayHaveOthers;
  }

  /** Returns the cluster as it was moments ago. */
  public ClusterStatus status() {
    return status;
  }

  /** Returns whether {@link #status} shows a link to a node. */
  public boolean isLinkedTo(UUID node) {
    return linked.contains(node);
  }

  public ClusterCounters counters() {
    return new Totals(counts, links, members, place.durable());
  }

  /** Returns whether this node has the data of the members that are up, or has stopped waiting. */
  public boolean isReady() {
    return startupSync.isReady();
  }

  /**
   * Waits until the discovered nodes have sent their state, or one of them refuses this node. Gives
   * up after a period without progress.
   *
   * @param news receives a progress message every few seconds
   * @return whether this node has the state of other nodes, or is alone because no others can exist
   */
  public boolean awaitMembers(Consumer<String> news) throws InterruptedException {
    return startupSync.await(news);
  }

  /** Returns the members of the cluster, this node first. */
  public List<ClusterMember> members() {
    return members.members();
  }

  /**
   * Removes a node from the cluster permanently, and informs all others.
   *
   * @param node can be this node, which is then told to stop
   */
  public void forget(UUID node) {
    eventLoop.execute(() -> members.forget(node));
  }

  /**
   * Waits for the routes that arrived before this node had their realms, with the same timeout as
   * {@code awaitMembers}.
   *
   * @param news receives a progress message every few seconds
   */
  public void awaitRoutes(Consumer<String> news) throws InterruptedException {
    startupSync.awaitRoutes(news);
  }

  // Calls from the router.

  /** Schedules the sending of this node's route changes. */
  public void tellRoutes() {
    long changedAt = now();
    eventLoop.execute(() -> links.sendRoutes(changedAt));
  }

  /** Calls back when all linked nodes have installed the routes that this node has now. */
  public void whenInstalled(Runnable then) {
    eventLoop.execute(
        () -> {
          List<NodeLink> all = links.all();
          AtomicInteger left = new AtomicInteger(all.size() + 1);
          Runnable installed =
              () -> {
                if (left.decrementAndGet() == 0) {
                  then.run();
                }
              };
          all.forEach(link -> link.routes().whenInstalled(installed));
          installed.run();
        });
  }

  /** Called when this node has opened a realm, or has closed it and dropped its remote routes. */
  public void changed(Uri realm, boolean opened) {
    eventLoop.execute(() -> links.all().forEach(link -> link.routes().realmChanged(realm, opened)));
  }

  // Time.

  private void tick() {
    long now = now();
    long late = now - lastTick - interval(settings);
    lastTick = now;
    // Input that arrived while this process was paused is read before the next tick.
    links.tick(now, late > interval(settings) ? late : 0);
    members.tick(now);
    if (!localNode.isClosing()) {
      neighbours.search();
      bypass.search(now);
    }
    members.table().forgotten().forEach(neighbours::forget);
    if (now - lastComparison > COMPARISON) {
      lastComparison = now;
      links.compare(now);
    }
    routeChecks.tick(links.all(), now);
    if (now - lastHousekeeping > HOUSEKEEPING) {
      lastHousekeeping = now;
      neighbours.expire();
      Thread.startVirtualThread(this::reloadCertificates);
    }
    show();
  }

  /** Publishes a new status, and logs its new warnings. */
  private void show() {
    ClusterStatus before = status;
    ClusterStatus now = picture();
    now.warnings().stream()
        .filter(warning -> !before.warnings().contains(warning))
        .forEach(LOG::warn);
    linked = now.linkedIds();
    status = now;
    joinsOnlyOthers = neighbours.areAllElsewhere();
    unansweredAddresses = neighbours.unanswered(settings.join(), place.durable()::hasCaughtUpWith);
    mayHaveOthers = members.members().size() > 1 || neighbours.mayExist();
    if (!mayHaveOthers) {
      members.foundNoOthers();
    }
    trackWorkers();
    if (!localNode.isClosing()) {
      place.listener().contactChecked(contact.check(links.all()));
    }
  }

  private void trackWorkers() {
    workers.update(members.members(), links.all());
  }

  /** Reads the certificate files if they have changed. Blocks. */
  public void reloadCertificates() {
    sockets.tls().reloadIfChanged();
  }

  /** Returns the certificates in use; null if they are self-signed. */
  public @Nullable ServedTls servedTls() {
    return sockets.tls().served();
  }

  private ClusterStatus picture() {
    return neighbours
        .picture(place.sessions().getAsLong(), links.all(), bypass.cutOff(now()))
        .with(routeRepairs.problems(now()));
  }

  /** Tells all nodes whether this node's disk has room for jobs. */
  public void setHasRoom(boolean hasRoom) {
    eventLoop.execute(
        () -> {
          localNode.setHasRoom(hasRoom);
          links.tell(new DiskState(hasRoom));
          trackWorkers();
        });
  }

  // Shutdown.

  /** Tells the others that this node is about to stop: they send no new calls. */
  public void leave() {
    eventLoop.execute(
        () -> {
          localNode.leave();
          links.tell(new Leaving());
          trackWorkers();
        });
  }

  /** Ends all links and closes the listeners. */
  @Override
  public void close() {
    eventLoop.execute(
        () -> {
          localNode.close();
          startupSync.end();
          routeChecks.close();
          members.close();
          pendingConnections.close();
          if (localNode.isLeaving() && !links.all().isEmpty()) {
            members.announceStop();
            links.part();
            Future<?> _ = eventLoop.schedule(links::endAll, PARTING_SECONDS, TimeUnit.SECONDS);
          } else {
            links.endAll();
          }
        });
    try {
      links.quiet().get(CLOSE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException late) {
      LOG.atWarn()
          .addKeyValue("error", FailureText.of(late))
          .log("the links to other nodes did not close in time, and were aborted");
    }
    neighbours.close();
    sockets.close();
  }
}
