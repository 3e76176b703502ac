package io.starling.cluster;

import io.starling.cluster.durable.Replicator;
import io.starling.cluster.link.IdSource;
import io.starling.cluster.link.Mesh;
import io.starling.cluster.link.SavedMembers;
import io.starling.cluster.port.ClusterCounters;
import io.starling.cluster.port.ClusterMember;
import io.starling.cluster.port.ClusterSettings;
import io.starling.cluster.port.ClusterStatus;
import io.starling.cluster.port.MemberListener;
import io.starling.cluster.port.MemberMemory;
import io.starling.cluster.port.NodeIdentity;
import io.starling.cluster.port.OwnGeneration;
import io.starling.cluster.routes.OwnRoutes;
import io.starling.router.Router;
import io.starling.router.port.RemoteNode;
import io.starling.router.port.RemoteRoutes;
import io.starling.router.port.Route;
import io.starling.transport.NettyTransport;
import io.starling.transport.link.NettyLoop;
import io.starling.transport.tls.ServedTls;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Connects a node to its cluster. Its links to the other nodes carry routes, calls and events.
 *
 * <pre>{@code
 * ClusterNode cluster =
 *     new ClusterNode(settings, bind, identity, memory, generation, listener, replicator);
 * Router router = new Router(limits, ports(cluster.routes()), ...);
 * NettyTransport transport = NettyTransport.start(router, ...);
 * cluster.start(router, transport);
 * cluster.awaitMembers(news);          // then this node's own realms
 * cluster.awaitRoutes(news);           // then listeners for clients
 * ...
 * cluster.leave();                     // then disconnect the clients
 * cluster.close();                     // then the transport
 * }</pre>
 *
 * <p>Threads: safe for all. {@link #start}, {@link #awaitMembers} and {@link #close} block.
 */
public final class ClusterNode implements AutoCloseable {

  private final ClusterSettings settings;
  private final List<InetSocketAddress> bind;
  private final NodeIdentity self;
  private final MemberMemory memory;
  private final OwnGeneration generation;
  private final MemberListener listener;
  private final IdSource ids;
  private final Replicator replicator;
  private final OwnRoutes own = new OwnRoutes(this::tellRoutes);
  private final RemoteRoutes routes = new OtherNodes();
  private volatile @Nullable Mesh mesh;
  private volatile boolean isClosed;
  private volatile Set<UUID> released = Set.of();

  /**
   * Opens no socket yet.
   *
   * @param bind the addresses of the cluster listener; port 0 lets the system choose
   * @param memory stores the member list
   * @param listener receives membership changes after the start
   * @param replicator replicates the store; closed together with this object
   */
  public ClusterNode(
      ClusterSettings settings,
      List<InetSocketAddress> bind,
      NodeIdentity self,
      MemberMemory memory,
      OwnGeneration generation,
      MemberListener listener,
      Replicator replicator) {
    this.settings = settings;
    this.bind = bind;
    this.replicator = replicator;
    this.self = self;
    this.memory = memory;
    this.generation = generation;
    this.listener = listener;
    this.ids = new IdSource(self.id(), new SecureRandom());
    replicator.amongMembers(this::others);
  }

  /**
   * Derives registration and subscription ids from a key that all nodes store, so that nodes that
   * start without a link derive the same ids.
   *
   * @param kept supplies 32 secret bytes, or none while the node waits for its cluster; called when
   *     the first id is needed
   */
  public void keepIdsTo(Supplier<byte[]> kept) {
    ids.keepTo(kept);
  }

  /** Returns 32 secret random bytes, which are the same on nodes that start a cluster together. */
  public byte[] foundingSecret() {
    return ids.unusedKey();
  }

  /** Returns the other nodes, for the router's ports. */
  public RemoteRoutes routes() {
    return routes;
  }

  /**
   * Opens the cluster listener and starts discovery. Call it once.
   *
   * @param transport the loops of the router
   * @throws IOException if an address cannot be bound, or the certificates are unusable
   */
  public void start(Router router, NettyTransport transport) throws IOException {
    List<NettyLoop> loops = transport.loops();
    RouterCore core = new RouterCore(router, loops);
    mesh =
        Mesh.open(
            settings,
            self,
            new Mesh.Place(
                core,
                loops,
                bind,
                transport.io(),
                core::sessions,
                ids,
                own,
                memory,
                generation,
                listener,
                replicator,
                routeCheckInterval()));
  }

  /** Tests shorten the interval, so that even short ones check their routes. */
  private static Duration routeCheckInterval() {
    return Duration.ofSeconds(Long.getLong("starling.route-check-seconds", 300));
  }

  /**
   * Earlier changes are sent when links open. After the close, the other nodes have already removed
   * this node's routes.
   */
  private void tellRoutes() {
    Mesh present = mesh;
    if (present != null && !isClosed) {
      present.tellRoutes();
    }
  }

  private Mesh started() {
    Mesh present = mesh;
    if (present == null) {
      throw new IllegalStateException("not started");
    }
    return present;
  }

  /**
   * Waits until the discovered nodes have sent their state, however long that takes. Gives up after
   * {@code cluster.wait} without progress, or if this node is refused; {@link #status} says why.
   *
   * @param news receives a progress message every few seconds
   * @return whether this node has the state of other nodes, or is alone because the settings name
   *     no other
   */
  public boolean awaitMembers(Consumer<String> news) throws InterruptedException {
    return started().awaitMembers(news);
  }

  /**
   * Waits for the routes that arrived before this node had their realms. Call it once it has the
   * realms.
   *
   * @param news receives a progress message every few seconds
   */
  public void awaitRoutes(Consumer<String> news) throws InterruptedException {
    started().awaitRoutes(news);
  }

  /** Returns the bound addresses of the cluster listener, with their actual ports. */
  public List<InetSocketAddress> addresses() {
    return started().addresses();
  }

  /** Returns the cluster as this node saw it moments ago. */
  public ClusterStatus status() {
    return started().status();
  }

  /** Returns the certificates in use; null before the start, or if this node made its own. */
  public @Nullable ServedTls servedTls() {
    Mesh present = mesh;
    return present == null ? null : present.servedTls();
  }

  /** Reads the certificate files if they have changed. Blocks. */
  public void reloadCertificates() {
    Mesh present = mesh;
    if (present != null) {
      present.reloadCertificates();
    }
  }

  /** Returns all members, up or down, this node first. */
  public List<ClusterMember> members() {
    return started().members();
  }

  /** Returns the members whose latest process has announced its shutdown to this node. */
  public Set<UUID> shutDownMembers() {
    return started().shutDownMembers();
  }

  /** See {@link SavedMembers#peersOf}. It is for a node that runs without its cluster. */
  public static List<ClusterMember> savedPeers(byte[] saved, UUID self) {
    return SavedMembers.read(saved).peersOf(self);
  }

  /** Returns whether this node has addresses to try, and none of them is its own. */
  public boolean joinsOnlyOthers() {
    return started().joinsOnlyOthers();
  }

  /** Returns the addresses in {@code join} that lead to no node whose store this node has. */
  public List<String> unansweredAddresses() {
    return started().unansweredAddresses();
  }

  /** Returns false if this node is the only member, and {@code join} leads to no other. */
  public boolean mayHaveOthers() {
    return started().mayHaveOthers();
  }

  /** Returns whether this node had a link to a member moments ago. */
  public boolean isLinkedTo(UUID node) {
    return started().isLinkedTo(node);
  }

  /** Returns whether this node has fetched the store of another member. */
  public boolean hasCaughtUp() {
    return others().stream().anyMatch(replicator::hasCaughtUpWith);
  }

  /** Returns whether this node has fetched the stores of all members, except released ones. */
  public boolean hasCaughtUpWithAll() {
    Mesh present = mesh;
    Set<UUID> others = others();
    return present != null
        && present.nodes().size() <= others.size() // A new node is linked before it is a member.
        && others.stream().allMatch(replicator::hasCaughtUpWith);
  }

  /** Returns whether a linked node may have retained events that this node has yet to fetch. */
  public boolean lacksRetainedEvents() {
    return !started().nodes().stream().allMatch(RemoteNode::isCaughtUpWith);
  }

  /** Like {@link #hasCaughtUp}, for one node. */
  public boolean hasCaughtUpWith(UUID node) {
    return replicator.hasCaughtUpWith(node);
  }

  /**
   * Sets the members that readers and the collection of tombstones do not wait for, while they are
   * down. One that returns replaces its store with the cluster's, as after a restored snapshot.
   */
  public void release(Set<UUID> nodes) {
    if (!nodes.equals(released)) {
      released = Set.copyOf(nodes);
      started().release(released);
    }
  }

  private Set<UUID> others() {
    Mesh present = mesh;
    return present == null
        ? Set.of()
        : present.members().stream()
            .filter(member -> !member.self())
            .filter(member -> member.up() || !released.contains(member.id()))
            .map(ClusterMember::id)
            .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns how many store changes another node lacked at its last report; -1 if unknown. */
  public long behind(UUID node) {
    return replicator.behind(node);
  }

  /**
   * Waits until this node's changes are on the disks of {@code cluster.acknowledge} nodes, or of
   * all members if there are fewer.
   *
   * @return false if too few nodes are reachable, or confirm within five seconds
   */
  public boolean awaitHolders() {
    long present = members().stream().filter(member -> !member.replaced()).count();
    return replicator.awaitHolders((int) Math.min(settings.acknowledge(), present));
  }

  /**
   * Removes a member permanently. Its id cannot return, but the machine can join again with an
   * empty data directory.
   *
   * @param node can be this node, whose listener must then stop it
   */
  public void forget(UUID node) {
    started().forget(node);
  }

  /** Tells all nodes whether this node's disk has room for jobs. */
  public void setHasRoom(boolean hasRoom) {
    started().setHasRoom(hasRoom);
  }

  public ClusterCounters counters() {
    return started().counters();
  }

  /** Returns whether this node has the data of the members that are up, or has stopped waiting. */
  public boolean isReady() {
    Mesh present = mesh;
    return present != null && present.isReady();
  }

  /**
   * Announces this node's shutdown. Other nodes send no new calls, and calls in flight continue.
   */
  public void leave() {
    started().leave();
  }

  /** Ends all links and closes the listener. Idempotent, and without effect before the start. */
  @Override
  public void close() {
    isClosed = true;
    Mesh present = mesh;
    if (present != null) {
      present.close();
    }
    replicator.close();
  }

  /** The cluster, as the router sees it. */
  private final class OtherNodes implements RemoteRoutes {

    @Override
    public int tag() {
      return ids.tag();
    }

    @Override
    public byte[] key() {
      return ids.key();
    }

    @Override
    public void changed(Uri realm, Route route, boolean there) {
      own.changed(realm, route, there);
    }

    @Override
    public void opened(Uri realm) {
      changed(realm, true);
    }

    @Override
    public void closed(Uri realm) {
      changed(realm, false);
    }

    private void changed(Uri realm, boolean opened) {
      Mesh present = mesh;
      if (present != null && !isClosed) {
        present.changed(realm, opened);
      }
    }

    @Override
    public void whenInstalled(Runnable then) {
      Mesh present = mesh;
      if (present == null || isClosed) {
        then.run();
      } else {
        present.whenInstalled(then);
      }
    }

    @Override
    public List<RemoteNode> nodes() {
      Mesh present = mesh;
      return present == null ? List.of() : present.nodes();
    }

    @Override
    public boolean isAlone() {
      return RemoteRoutes.super.isAlone() && (!isClosed || otherMembers().isEmpty());
    }

    @Override
    public List<String> outOfReach() {
      Mesh present = mesh;
      return present == null ? List.of() : present.outOfReach();
    }

    @Override
    public String ownName() {
      return self.name();
    }

    @Override
    public List<String> otherMembers() {
      Mesh present = mesh;
      return present == null
          ? List.of()
          : present.members().stream()
              .map(ClusterMember::name)
              .filter(name -> !name.equals(ownName()))
              .toList();
    }

    @Override
    public boolean isWhole() {
      Mesh present = mesh;
      return present != null && present.isWhole();
    }

    @Override
    public int missingMembers() {
      Mesh present = mesh;
      return present == null ? Mesh.UNKNOWN_MEMBERS : present.missingMembers();
    }

    @Override
    public int unrepairedMembers() {
      Mesh present = mesh;
      return present == null ? 0 : present.unrepairedMembers();
    }
  }
}
