package io.starling.cluster.link;

import io.netty.channel.Channel;
import io.starling.cluster.link.Greeting.Agreed;
import io.starling.cluster.link.Greeting.LaneOpened;
import io.starling.cluster.link.Greeting.LinkWanted;
import io.starling.cluster.link.Greeting.TunnelWanted;
import io.starling.cluster.link.Handshake.Outcome;
import io.starling.cluster.link.Handshake.Side;
import io.starling.cluster.link.LinkTls.Purpose;
import io.starling.cluster.port.ClusterSettings;
import io.starling.cluster.wire.Octets;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The incoming and outgoing connections whose handshakes have not finished.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
final class PendingConnections implements PendingConnection.Home {

  /** Only an attack causes more. */
  private static final int INTRODUCTIONS_MAX = 256;

  private final ClusterSettings settings;
  private final Sockets sockets;
  private final LocalNode localNode;
  private final Neighbours neighbours;
  private final Admission admission;
  private final GenerationCheck generations;
  private final Links links;
  private final Runnable changed;
  private final Set<PendingConnection> introductions = new HashSet<>();

  /**
   * Starts without connections.
   *
   * @param changed runs when a connection has failed, to update the status
   */
  PendingConnections(
      ClusterSettings settings,
      Sockets sockets,
      LocalNode localNode,
      Neighbours neighbours,
      Admission admission,
      GenerationCheck generations,
      Links links,
      Runnable changed) {
    this.settings = settings;
    this.sockets = sockets;
    this.localNode = localNode;
    this.neighbours = neighbours;
    this.admission = admission;
    this.generations = generations;
    this.links = links;
    this.changed = changed;
  }

  void accept(Channel channel) {
    if (localNode.isClosing()
        || introductions.size() >= INTRODUCTIONS_MAX
        || !(channel.remoteAddress() instanceof InetSocketAddress remote)) {
      channel.unsafe().closeForcibly();
      return;
    }
    PendingConnection guest =
        new PendingConnection(this, Side.ACCEPTOR, remote, NodePath.straightTo(remote));
    introductions.add(guest);
    guest.begin(sockets.welcome(channel, guest));
  }

  /**
   * Opens a control connection to an address.
   *
   * @param nodePath the path to it
   */
  void dial(InetSocketAddress address, NodePath nodePath) {
    PendingConnection visit = new PendingConnection(this, Side.DIALER, address, nodePath);
    introductions.add(visit);
    try {
      visit.begin(sockets.dial(nodePath, Purpose.CONTROL, visit));
    } catch (RuntimeException notOpened) {
      introductions.remove(visit);
      throw notOpened;
    }
  }

  /** Returns the nodes that have begun a handshake. A stranger's claim to be one is ignored. */
  Stream<Hello> peers() {
    return introductions.stream()
        .filter(guest -> guest.isCounted() || neighbours.isWhereANodeIs(guest))
        .flatMap(guest -> Stream.ofNullable(guest.peer()));
  }

  void close() {
    List.copyOf(introductions).forEach(guest -> guest.connection().close());
  }

  @Override
  public Hello self(PendingConnection guest) {
    Hello self = generations.introduce(localNode.self());
    return guest.way().tunnel() == null ? self : self.reachedAt(localNode.address());
  }

  @Override
  public List<byte[]> secrets() {
    return settings.secrets();
  }

  @Override
  public long timeoutNanos() {
    return sockets.handshakeTimeout().nanos(System.nanoTime());
  }

  /** Only known nodes extend the timeout, so that a silent stranger gains no time. */
  @Override
  public void timedOut(PendingConnection guest, long limitNanos) {
    if (neighbours.isWhereANodeIs(guest)) {
      sockets.handshakeTimeout().expired(limitNanos, System.nanoTime());
    }
  }

  @Override
  public @Nullable Refusal greet(PendingConnection visit, Hello peer) {
    neighbours.answered(visit.remote(), peer);
    return admission.greet(peer);
  }

  @Override
  public @Nullable Refusal admit(PendingConnection guest, Hello peer) {
    Refusal refusal = generations.admit(guest.introduced(), peer);
    if (refusal != null) {
      return refusal;
    }
    links.probeRivalsOf(peer);
    return admission.admit(
        peer,
        guest.side(),
        localNode.self().address(guest.connection().ownHost()),
        System.nanoTime());
  }

  @Override
  public Agreed terms(PendingConnection guest, Hello peer) {
    KnownNode before = neighbours.get(peer.node().id());
    return new Agreed(
        guest.side() == Side.ACCEPTOR ? PendingConnection.random() : Octets.NONE,
        before == null ? null : before.tally(peer.process()),
        guest.way().carrier(),
        links.ids());
  }

  @Override
  public void agreed(PendingConnection guest, Outcome.Linked agreement) {
    if (!generations.confirm(guest.introduced(), agreement.peer())) {
      ended(guest, new Outcome.Ended(Refusal.later(), agreement.peer(), false));
      guest.connection().close();
      return;
    }
    introductions.remove(guest);
    admission.gone(agreement.peer(), guest.side());
    links.add(guest, agreement);
  }

  @Override
  public void laneOpened(PendingConnection guest, LaneOpened lane) {
    introductions.remove(guest);
    links.laneOpened(lane, guest.connection());
  }

  @Override
  public void linkWanted(PendingConnection guest, LinkWanted wanted) {
    introductions.remove(guest);
    for (NodeLink link : links.all()) {
      if (link.isUp() && link.number() == wanted.link()) {
        link.use();
        guest.connection().send(DataConnections.READY);
      }
    }
    guest.connection().close();
  }

  @Override
  public void tunnelWanted(PendingConnection guest, TunnelWanted tunnel) {
    introductions.remove(guest);
    links.carry(tunnel, guest.connection());
  }

  @Override
  public void ended(PendingConnection guest, Outcome.Ended how) {
    Hello peer = how.peer();
    introductions.remove(guest);
    if (guest.isCounted() && peer != null) {
      admission.gone(peer, guest.side());
    }
    neighbours.refused(guest, how);
    generations.refused(how.refusal());
    // A node of another generation must not keep this one from reaching its own cluster.
    if (how.concernsSelf() && how.refusal().reason() != Reason.GENERATION) {
      localNode.refused(how.refusal().text());
    }
    changed.run();
  }
}
