package io.starling.cluster.link;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.starling.cluster.lane.LaneLimits;
import io.starling.cluster.link.Greeting.LaneOpened;
import io.starling.cluster.link.Greeting.TunnelWanted;
import io.starling.cluster.link.Handshake.Outcome;
import io.starling.cluster.link.Handshake.Side;
import io.starling.cluster.link.LinkTls.Purpose;
import io.starling.cluster.liveness.RingMonitor;
import io.starling.cluster.port.ClusterCounter;
import io.starling.cluster.port.ClusterSettings;
import io.starling.cluster.port.ClusterSettings.Limits;
import io.starling.cluster.port.ClusterStatus.State;
import io.starling.cluster.port.Core;
import io.starling.cluster.port.Counts;
import io.starling.cluster.port.Endpoint;
import io.starling.cluster.relay.Relay;
import io.starling.cluster.routes.OwnRoutes;
import io.starling.cluster.routes.RoutePace;
import io.starling.cluster.wire.ControlMessage;
import io.starling.cluster.wire.ControlMessage.DiskState;
import io.starling.cluster.wire.ControlMessage.Durable;
import io.starling.cluster.wire.ControlMessage.Ids;
import io.starling.cluster.wire.ControlMessage.Leaving;
import io.starling.cluster.wire.ControlMessage.Members;
import io.starling.cluster.wire.ControlMessage.Peer;
import io.starling.cluster.wire.ControlMessage.Peers;
import io.starling.cluster.wire.ControlMessage.RoutesTold;
import io.starling.cluster.wire.ControlMessage.Suspects;
import io.starling.cluster.wire.Octets;
import io.starling.cluster.wire.WireViolation;
import io.starling.transport.link.NettyLoop;
import java.net.InetSocketAddress;
import java.security.cert.Certificate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The links to other nodes whose handshakes have succeeded.
 *
 * <p>Threads: confined to the cluster's event loop, except for {@link #nodes}, {@link #quiet},
 * {@code carried} and {@code eventLoop}.
 */
final class Links implements NodeLink.Home {

  private static final Logger LOG = LoggerFactory.getLogger(Links.class);

  private static final long REDIAL_MILLIS = 150;

  private final Mesh.Place place;
  private final Limits limits;
  private final LaneLimits laneLimits;
  private final boolean hasNoSecret;
  private final boolean compressesBetweenZones;
  private final Sockets sockets;
  private final EventLoop eventLoop;
  private final LocalNode localNode;
  private final Neighbours neighbours;
  private final Admission admission;
  private final MemberLinks members;
  private final Runnable changed;
  private final Tunnels tunnels;
  private final RingMonitor monitor;
  private final Relay<Octets> relay;
  private final Pacer parcelBatches;
  private final RoutePace routePace;
  private final Pacer routeBatches;

  private final Set<NodeLink> links = new LinkedHashSet<>();

  /** Links that have ended, and still deliver their last events. */
  private final Set<NodeLink> draining = new LinkedHashSet<>();

  private final Map<Octets, NodeLink> tickets = new HashMap<>();
  private final CompletableFuture<Void> quiet = new CompletableFuture<>();
  private int idsTold;
  private boolean isParting;
  private volatile List<LinkedNode> nodes = List.of();

  /**
   * Starts without links.
   *
   * @param changed runs when a link comes up or ends
   */
  Links(
      Mesh.Place place,
      ClusterSettings settings,
      Sockets sockets,
      Counts counts,
      LocalNode localNode,
      Neighbours neighbours,
      Admission admission,
      MemberLinks members,
      Runnable changed) {
    this.place = place;
    this.limits = settings.limits();
    this.laneLimits = LaneLimits.of(limits.queueBytes(), Runtime.getRuntime().maxMemory());
    this.hasNoSecret = settings.secrets().isEmpty();
    this.compressesBetweenZones = settings.compression();
    this.sockets = sockets;
    this.eventLoop = sockets.eventLoop();
    this.localNode = localNode;
    this.neighbours = neighbours;
    this.admission = admission;
    this.members = members;
    this.changed = changed;
    this.tunnels = new Tunnels(sockets, counts, limits.tunnels());
    this.routePace = new RoutePace(limits.ringThreshold(), System.nanoTime());
    this.routeBatches = new Pacer(eventLoop, this::sendRouteBatch);
    this.monitor =
        new RingMonitor(localNode.self().node().id(), limits.ringThreshold(), limits.silence());
    this.relay =
        new Relay<>(
            localNode.self().node().id(),
            Relay.Settings.of(
                limits.silence(), limits.idleTimeout(), limits.handshakeTimeout(), Octets::length),
            monitor,
            this::flushParcelsSoon,
            parcels -> counts.add(ClusterCounter.PARCELS_DROPPED, parcels));
    this.parcelBatches = new Pacer(eventLoop, this::sendParcelBatch);
  }

  private long sendParcelBatch() {
    relay.flush();
    return relay.pauseNanos();
  }

  /** Waits for the tasks that are already queued, so that their parcels share a batch. */
  private void flushParcelsSoon() {
    eventLoop.execute(parcelBatches::request);
  }

  /** Returns all links, including those that are not up yet. */
  List<NodeLink> all() {
    return List.copyOf(links);
  }

  /** Returns the nodes that can be reached now. */
  List<LinkedNode> nodes() {
    return nodes;
  }

  /** Completes when the node is closing and its last link has ended. */
  CompletableFuture<Void> quiet() {
    return quiet;
  }

  Ids ids() {
    return place.ids().told();
  }

  // New links.

  /** Creates a link on a control connection whose handshake has succeeded. */
  void add(PendingConnection guest, Outcome.Linked agreement) {
    Hello peer = agreement.peer();
    Endpoint address = guest.address(peer);
    KnownNode node = neighbours.introduced(peer, address);
    Octets ticket = (guest.side() == Side.ACCEPTOR ? agreement.own() : agreement.theirs()).ticket();
    NodeLink link =
        new NodeLink(
            this,
            new LinkTerms(
                peer,
                guest.side(),
                agreement.number(),
                ticket,
                localNode.self().lanesTo(peer),
                address,
                guest.way(),
                (guest.side() == Side.ACCEPTOR ? agreement.theirs() : agreement.own()).carrier()),
            guest.connection(),
            new LinkedNode(
                peer, localNode.self().node().zone(), compressesBetweenZones, node.counts()),
            System.nanoTime());
    if (localNode.isClosing() || !admission.link(link)) {
      guest.connection().close();
      return;
    }
    // Later events of the same publishers would overtake those events. Gap notices follow.
    draining.stream()
        .filter(earlier -> earlier.peer().process().equals(peer.process()))
        .forEach(NodeLink::abortDraining);
    // A request on a data connection can need an id, and overtake the control connection's Ids.
    Ids theirs = agreement.theirs().ids();
    if (theirs != null) {
      told(link, theirs);
    }
    links.add(link);
    tickets.put(ticket, link);
    node.linked(link, address, agreement.theirs().last());
    neighbours.agreed(peer.node().id());
    link.begin();
  }

  /** Probes the links that keep a node from opening a new one. They may be quiet and broken. */
  void probeRivalsOf(Hello peer) {
    all().stream()
        .filter(NodeLink::isUp)
        .filter(
            link ->
                link.peer().isSameNode(peer)
                    || link.peer().node().name().equals(peer.node().name()))
        .forEach(NodeLink::challenge);
  }

  /** Passes a data connection to the link whose ticket it presents. */
  void laneOpened(LaneOpened lane, FrameChannel connection) {
    NodeLink link = tickets.get(lane.ticket());
    if (link == null) {
      throw new WireViolation(
          "expected a link's ticket on the data connection, found an unknown ticket");
    }
    link.laneOpened(lane.number(), connection);
  }

  // Relayed links.

  /** Returns the working direct link to a node, or null. */
  @Nullable NodeLink straightTo(UUID node) {
    for (NodeLink link : links) {
      if (link.isUp() && link.carrier() == null && link.peer().node().id().equals(node)) {
        return link;
      }
    }
    return null;
  }

  /** Opens a tunnel from one linked node to another. */
  void carry(TunnelWanted wanted, FrameChannel connection) {
    NodeLink from =
        links.stream()
            .filter(link -> link.isUp() && link.terms().pass().equals(wanted.pass()))
            .findFirst()
            .orElseThrow(
                () ->
                    new WireViolation(
                        "expected a link's pass in the tunnel request, found an unknown pass"));
    NodeLink to = straightTo(wanted.node());
    if (to == null) {
      connection.close();
      return;
    }
    Tunnels.Ends ends = new Tunnels.Ends(from.peer().node().id(), wanted.node());
    neighbours.whereIs(to, address -> tunnels.open(ends, connection, address));
  }

  /** Returns the number of links that this node relays. */
  int carried() {
    return tunnels.count();
  }

  // Broadcasts.

  /** Sends this node's new routes to all nodes. */
  void sendRoutes(long changedAt) {
    routePace.changed(changedAt);
    routeBatches.request();
  }

  private long sendRouteBatch() {
    all().forEach(link -> link.routes().feed());
    return routePace.sent(links.size(), System.nanoTime());
  }

  /** Sends a message to all nodes that can be reached. */
  void tell(ControlMessage message) {
    links.stream().filter(NodeLink::isUp).forEach(link -> link.send(message));
  }

  /**
   * Runs the periodic work of all links.
   *
   * @param stoodStill how long this process was paused since the last tick
   */
  void tick(long now, long stoodStill) {
    all().forEach(link -> link.tick(now, stoodStill));
    monitor.tick(now);
    relay.tick();
    all().stream()
        .filter(this::isCutInPart)
        .forEach(
            link ->
                link.end("the node that relayed some of the link's connections is unreachable"));
    if (place.ids().version() != idsTold) {
      idsTold = place.ids().version();
      tell(ids());
    }
  }

  /**
   * Returns whether some of a link's connections still pass through a lost node. Heartbeats cannot
   * detect that, because the control connection is already direct.
   */
  private boolean isCutInPart(NodeLink link) {
    return link.isUp()
        && link.shortcut().isHalfDone()
        && links.stream()
            .filter(NodeLink::isUp)
            .noneMatch(other -> other.peer().node().name().equals(link.carrier()));
  }

  /** Repeats the state transfer from the neighbour whose last one is the oldest. */
  void compare(long now) {
    links.stream()
        .filter(NodeLink::isUp)
        .filter(link -> monitor.isNeighbour(link.peer().node().id()))
        .map(NodeLink::meeting)
        .min(Comparator.comparingLong(meeting -> meeting.begunAt() - now))
        .ifPresent(StateTransfer::begin);
  }

  /** Ends each link when its calls are answered. Connected links forward for the rest, so wait. */
  void part() {
    isParting = true;
    List<NodeLink> relayed = all().stream().filter(it -> it.isUp() && !it.isConnected()).toList();
    relay.flush();
    (relayed.isEmpty() ? all() : relayed).forEach(NodeLink::endWhenAnswered);
  }

  void endAll() {
    isParting = false;
    all().stream().filter(link -> !link.isConnected()).forEach(link -> link.end(NodeLink.STOPS));
    relay.flush();
    all().forEach(link -> link.end(NodeLink.STOPS));
    closeWhenQuiet();
  }

  private void closeWhenQuiet() {
    if (localNode.isClosing() && links.isEmpty()) {
      quiet.complete(null);
    }
  }

  // For the links.

  @Override
  public EventLoop eventLoop() {
    return eventLoop;
  }

  @Override
  public List<NettyLoop> loops() {
    return place.loops();
  }

  @Override
  public Core core() {
    return place.core();
  }

  @Override
  public OwnRoutes routes() {
    return place.routes();
  }

  @Override
  public Limits limits() {
    return limits;
  }

  @Override
  public LaneLimits laneLimits() {
    return laneLimits;
  }

  @Override
  public HandshakeTimeout handshakeTimeout() {
    return sockets.handshakeTimeout();
  }

  @Override
  public boolean hasNoSecret() {
    return hasNoSecret;
  }

  @Override
  public boolean isRenewal(Certificate first, Certificate later) {
    return sockets.tls().isRenewal(first, later);
  }

  @Override
  public void locate(NodeLink link, Consumer<InetSocketAddress> then) {
    neighbours.whereIs(link, then);
  }

  @Override
  public boolean findDetour(NodeLink link, int turn, Consumer<NodePath> then) {
    List<NodeLink> carriers =
        monitor.neighbours().stream()
            .map(this::straightTo)
            .filter(Objects::nonNull)
            .filter(other -> other != link && other.isConnected() && other.state() == State.UP)
            .toList();
    if (!carriers.isEmpty()) {
      NodeLink carrier = carriers.get(turn % carriers.size());
      TunnelWanted tunnel = new TunnelWanted(carrier.terms().pass(), link.peer().node().id());
      neighbours.whereIs(
          carrier, at -> then.accept(new NodePath(at, carrier.peer().node().name(), tunnel)));
    }
    return !carriers.isEmpty();
  }

  @Override
  public Relay<Octets> relay() {
    return relay;
  }

  @Override
  public long sessions() {
    return place.sessions().getAsLong();
  }

  @Override
  public FrameChannel dial(NodePath nodePath, FrameChannel.Owner owner) {
    return sockets.dial(nodePath, Purpose.DATA, owner);
  }

  @Override
  public void up(NodeLink link) {
    place.listener().linked(link.peer().node().name(), link.peer().versions().max());
    monitor.add(link.heartbeats());
    localNode.linked(link.ownHost());
    neighbours.up(link);
    LOG.atInfo()
        .addKeyValue("node", link.peer().node().name())
        .addKeyValue("address", link.address())
        .log("linked to another node");
    place.durable().linked(link.peer().node().id(), new LinkLine(eventLoop, link));
    link.send(ids());
    link.send(new Peers(neighbours.linked()));
    link.send(new DiskState(localNode.hasRoom()));
    if (localNode.isLeaving()) {
      link.send(new Leaving());
    }
    members.movedTo(localNode.address().toString());
    members.linked(link);
    changed();
    searchAgain(); // Another address may be waiting for its turn.
  }

  private void changed() {
    nodes = links.stream().filter(NodeLink::isUp).map(NodeLink::node).toList();
    changed.run();
  }

  @Override
  public void told(NodeLink link, ControlMessage message) {
    switch (message) {
      case Ids theirs -> {
        link.setIds(theirs);
        place.ids().meet(link.peer().node().id(), theirs, this::isTaken);
      }
      case Peers peers -> peers.peers().forEach(this::told);
      case Suspects suspects -> monitor.suspect(suspects.suspicions(), System.nanoTime());
      case RoutesTold _ -> members.lookForUnknown();
      case Members about -> members.received(link, about.message());
      case Durable durable ->
          place.durable().received(link.peer().node().id(), durable.content().bytes());
      default -> {}
    }
  }

  private boolean isTaken(int tag) {
    return nodes.stream().anyMatch(node -> node.tag() == tag);
  }

  private void told(Peer peer) {
    if (!members.table().isForgotten(peer.id())) {
      neighbours.heardOf(peer);
    }
  }

  @Override
  public void ended(NodeLink link, String reason) {
    UUID id = link.peer().node().id();
    links.remove(link);
    if (!link.isDrained()) {
      draining.add(link);
    }
    monitor.remove(link.heartbeats());
    if (link.wasUp()) {
      place.durable().unlinked(id, new LinkLine(eventLoop, link));
    }
    tickets.values().remove(link);
    admission.unlink(link);
    neighbours.ended(link);
    if (link.wasUp()) {
      if (link.state() == State.LEAVING) {
        members.left(link);
        place.core().nodes().left(link.peer().process());
      }
      members.unlinked(link);
      if (!localNode.isClosing()) {
        monitor.reportLoss(id, System.nanoTime());
      }
      // Soon enough for a new link before the node counts as missing.
      Future<?> _ = eventLoop.schedule(this::searchAgain, REDIAL_MILLIS, TimeUnit.MILLISECONDS);
    }
    if (link.wasPartingCutShort() && link.unsentEvents() > 0) {
      LOG.atWarn()
          .addKeyValue("node", link.peer().node().name())
          .addKeyValue("events", link.unsentEvents())
          .log("events are lost, because another node did not read them before this node stopped");
    }
    LOG.atInfo()
        .addKeyValue("node", link.peer().node().name())
        .addKeyValue("reason", reason)
        .log("the link to another node has ended");
    changed();
    if (isParting) {
      eventLoop.execute(this::part);
    }
    closeWhenQuiet();
  }

  @Override
  public void drained(NodeLink link) {
    draining.remove(link);
  }

  private void searchAgain() {
    if (!localNode.isClosing()) {
      neighbours.search();
    }
  }
}
