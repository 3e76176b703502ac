package io.starling.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.port.ClusterSettings.Limits;
import io.starling.cluster.relay.OnDemandLink.Id;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A network of simulated {@linkplain LinkEnd links}. Any direction between two nodes can be cut.
 * Then a third node can {@linkplain #carry carry} a link of the two.
 *
 * <p>In {@link #setHostile hostile} mode links lose, repeat and re-order messages as well, which
 * TCP never does: planes must get over that too.
 */
public final class Network {

  private static final long DIAL_PAUSE = Duration.ofMillis(300).toNanos();

  private static final long LATENCY_MIN = 100_000;
  private static final long LATENCY_MAX = 2_000_000;
  private static final int HANDSHAKE_TRIPS = 6;

  /** A node has ended its link to another one. */
  public record LinkLoss(SimulatedNode at, SimulatedNode peer, String reason) {}

  private record Pair(SimulatedNode from, SimulatedNode to) {}

  private final Simulation simulation;
  private final Map<Pair, Link> links = new HashMap<>();
  private final Set<Link> carried = new LinkedHashSet<>();
  private final Map<SimulatedNode, Host> hosts = new HashMap<>();
  private final Set<Pair> cuts = new HashSet<>();
  private final Traffic traffic = new Traffic();

  /** Pairs that cannot connect until the network is mended or a node starts. */
  private final List<Pair> blocked = new ArrayList<>();

  private int ringThreshold = Limits.DEFAULT.ringThreshold();
  private Duration idleTimeout = Limits.DEFAULT.idleTimeout();
  private long linksOpened;
  private long[][] zoneMillis = {};
  private Consumer<LinkLoss> endListener = _ -> {};
  private double loss;
  private double hostility;

  Network(Simulation simulation) {
    this.simulation = simulation;
  }

  /** Sets when links close their connections. Call it before any node has a link. */
  public void setOnDemand(int threshold, Duration idle) {
    assertThat(linksOpened).isZero();
    ringThreshold = threshold;
    idleTimeout = idle;
    simulation.running().forEach(this::renewHost);
  }

  /** Returns the number of a node's links that have connections, or are opening them. */
  public long connections(SimulatedNode node) {
    return hostOf(node).ends.values().stream().filter(end -> !end.isClosed()).count();
  }

  /** Opens the connections of a link, as a call or an event would. */
  public void use(SimulatedNode from, SimulatedNode to) {
    LinkEnd end = hostOf(from).ends.get(to.identity().id());
    if (end != null) {
      from.input(end.onDemand()::use);
    }
  }

  public Traffic traffic() {
    return traffic;
  }

  /**
   * Deals the nodes to zones in turn.
   *
   * @param oneWayMillis the delay between each two zones; jitter adds up to a fifth of it
   */
  public void setZones(long[][] oneWayMillis) {
    zoneMillis = oneWayMillis;
  }

  /** Returns whether there are zones, and two nodes are in the same one. */
  public boolean isInSameZone(SimulatedNode one, SimulatedNode other) {
    return zoneMillis.length > 0 && zoneOf(one) == zoneOf(other);
  }

  private int zoneOf(SimulatedNode node) {
    return simulation.nodes().indexOf(node) % zoneMillis.length;
  }

  /** Returns whether a node can write to its own connection to another. */
  public boolean isConnected(SimulatedNode from, SimulatedNode to) {
    LinkEnd end = hostOf(from).ends.get(to.identity().id());
    return end != null && end.onDemand().isConnected();
  }

  /** Reports each end of a link that a running node notices. */
  public void onLinkEnd(Consumer<LinkLoss> listener) {
    endListener = listener;
  }

  void linkEnded(LinkLoss loss) {
    endListener.accept(loss);
  }

  /** Handshakes count only with their CPU time, so that other figures show messages alone. */
  void addHandshakes(int count) {
    for (int i = 0; i < count && simulation.processors().isLimited(); i++) {
      traffic.addHandshake();
    }
  }

  // Trouble.

  /** Sets which part of all packets is lost. */
  public void setLoss(double part) {
    loss = part;
  }

  /** Sets which part of all messages is lost, repeated or late, though their link works. */
  public void setHostile(double part) {
    hostility = part;
  }

  /** Lets nothing pass from one node to another. */
  public void cut(SimulatedNode from, SimulatedNode to) {
    cuts.add(new Pair(from, to));
  }

  /** Lets all pass between two nodes. */
  public void mend(SimulatedNode one, SimulatedNode other) {
    cuts.remove(new Pair(one, other));
    cuts.remove(new Pair(other, one));
    unblock();
  }

  /** Mends all. */
  public void heal() {
    cuts.clear();
    loss = 0;
    hostility = 0;
    unblock();
  }

  private boolean passes(SimulatedNode from, SimulatedNode to) {
    return !isCut(from, to) && (loss == 0 || simulation.random().nextDouble() >= loss);
  }

  private boolean isCut(SimulatedNode from, SimulatedNode to) {
    return !cuts.isEmpty() && cuts.contains(new Pair(from, to));
  }

  /** Draws whether the next message is lost, repeated or late. */
  boolean isHostile() {
    return hostility > 0 && simulation.random().nextDouble() < hostility;
  }

  long latency() {
    return simulation.random().nextLong(LATENCY_MIN, LATENCY_MAX);
  }

  long latency(SimulatedNode from, SimulatedNode to) {
    long distance = distance(from, to);
    return latency() + (distance == 0 ? 0 : distance + simulation.random().nextLong(distance / 5));
  }

  long distance(SimulatedNode from, SimulatedNode to) {
    return zoneMillis.length == 0 ? 0 : zoneMillis[zoneOf(from)][zoneOf(to)] * 1_000_000;
  }

  // Nodes.

  void added(SimulatedNode node) {
    simulation.after(simulation.random().nextLong(Host.BEAT), () -> tick(node));
    for (SimulatedNode other : simulation.nodes()) {
      if (other != node) {
        dialLater(new Pair(other, node));
      }
    }
  }

  void started(SimulatedNode node) {
    renewHost(node);
    unblock();
  }

  private void renewHost(SimulatedNode node) {
    Host before = hosts.put(node, new Host(node, ringThreshold, idleTimeout));
    if (before != null) {
      before.hasPower = true; // The machine now refuses the links of its last process.
    }
  }

  private Host hostOf(SimulatedNode node) {
    return Objects.requireNonNull(hosts.get(node));
  }

  private void tick(SimulatedNode node) {
    if (node.isRunning() && !node.isFrozen()) {
      hostOf(node).requestTick();
    }
    simulation.after(Host.BEAT, () -> tick(node));
  }

  void ended(SimulatedNode node, boolean isNoticed) {
    hostOf(node).hasPower = isNoticed;
    for (Link link : List.copyOf(carried)) {
      if (link.carrier == node && isNoticed) {
        simulation.after(latency(), () -> link.one.fail("the carrier ended"));
        simulation.after(latency(), () -> link.other.fail("the carrier ended"));
      }
    }
    for (LinkEnd end : List.copyOf(hostOf(node).ends.values())) {
      end.shut();
      if (isNoticed) {
        end.closeSocket();
      }
    }
  }

  void thawed(SimulatedNode node, long frozenNanos) {
    hostOf(node).ends.values().forEach(end -> end.liveness().stoodStill(frozenNanos));
  }

  private boolean isLinked(SimulatedNode node, UUID peer) {
    return hostOf(node).ends.containsKey(peer);
  }

  private void unblock() {
    blocked.forEach(this::dialLater);
    blocked.clear();
  }

  private void dialLater(Pair pair) {
    simulation.after(simulation.random().nextLong(DIAL_PAUSE), () -> dial(pair));
  }

  private void dial(Pair pair) {
    SimulatedNode from = pair.from;
    SimulatedNode to = pair.to;
    if (from.isRetired() || to.isRetired()) {
      return;
    }
    if (!from.isRunning() || !to.isRunning() || isCut(from, to) || isCut(to, from)) {
      blocked.add(pair);
      return;
    }
    boolean isAnswered = !from.isFrozen() && !to.isFrozen() && passes(from, to) && passes(to, from);
    if (isAnswered && !links.containsKey(pair)) {
      SimulatedNode.Identity one = from.identity();
      SimulatedNode.Identity other = to.identity();
      simulation.after(
          HANDSHAKE_TRIPS * latency(from, to),
          () -> shakeHands(pair, () -> open(pair, one, other)));
    } else {
      if (isAnswered) {
        probe(from, to.identity().id());
        probe(to, from.identity().id());
      }
      dialLater(pair);
    }
  }

  /** Spends the CPU time for a control and a data connection, on one node after the other. */
  private void shakeHands(Pair pair, Runnable then) {
    if (simulation.processors().isLimited()) {
      long nanos = Processors.NEW_LINK;
      addHandshakes(2);
      pair.from.work(nanos, () -> pair.to.work(nanos, then));
    } else {
      then.run();
    }
  }

  /** A node that is dialled by a linked node checks the old link. */
  private void probe(SimulatedNode node, UUID peer) {
    LinkEnd end = hostOf(node).ends.get(peer);
    if (end != null && node.isRunning() && !node.isFrozen()) {
      end.onDemand().challenge(simulation.now());
    }
  }

  private void open(Pair pair, SimulatedNode.Identity one, SimulatedNode.Identity other) {
    boolean isStillThere =
        pair.from.isRunning()
            && pair.to.isRunning()
            && pair.from.identity().equals(one)
            && pair.to.identity().equals(other);
    // Nodes refuse a second one of the same id, and one that is themselves.
    if (!isStillThere
        || one.id().equals(other.id())
        || isLinked(pair.from, other.id())
        || isLinked(pair.to, one.id())) {
      probe(pair.from, other.id());
      probe(pair.to, one.id());
      dialLater(pair);
      return;
    }
    begin(new Link(pair, null));
  }

  private void begin(Link link) {
    Pair pair = link.pair;
    if (link.carrier == null) {
      links.put(pair, link);
    } else {
      carried.add(link);
    }
    pair.from.linked(pair.to.identity().id());
    pair.to.linked(pair.from.identity().id());
  }

  /** Whether two nodes have a link, by way of a third one too. */
  public boolean isLinked(SimulatedNode one, SimulatedNode other) {
    return isLinked(one, other.identity().id()) && isLinked(other, one.identity().id());
  }

  /** Whether two nodes have a link without anybody in between. */
  public boolean isLinkedStraight(SimulatedNode one, SimulatedNode other) {
    return links.containsKey(new Pair(one, other)) || links.containsKey(new Pair(other, one));
  }

  /**
   * Returns whether a handshake can pass through a carrier. Its links are not enough, because a cut
   * of an idle link can go unnoticed for minutes.
   */
  public boolean canCarry(SimulatedNode one, SimulatedNode other, SimulatedNode by) {
    return Stream.of(one, other)
        .allMatch(end -> isLinkedStraight(end, by) && !isCut(end, by) && !isCut(by, end));
  }

  /** A node asks another one to carry a link to a third one. */
  public void carry(SimulatedNode from, SimulatedNode to, SimulatedNode by) {
    probe(to, from.identity().id());
    if (canCarry(from, to, by)
        && !isLinked(from, to.identity().id())
        && !isLinked(to, from.identity().id())
        && to.isRunning()
        && !to.isFrozen()) {
      begin(new Link(new Pair(from, to), by));
    }
  }

  void send(SimulatedNode from, UUID to, int plane, Object message) {
    LinkEnd end = hostOf(from).ends.get(to);
    if (end != null) {
      end.onDemand().send(new LinkEnd.Sent(plane, message, from.program().sizeOf(message)));
    }
  }

  /** The two ends of a link, and the way between them. */
  final class Link {

    private final Pair pair;
    private final @Nullable SimulatedNode carrier;
    private final LinkEnd one;
    private final LinkEnd other;

    private Link(Pair pair, @Nullable SimulatedNode carrier) {
      long number = ++linksOpened;
      this.pair = pair;
      this.carrier = carrier;
      this.one = new LinkEnd(this, hostOf(pair.from), new Id(idOf(pair.to), number, true));
      this.other = new LinkEnd(this, hostOf(pair.to), new Id(idOf(pair.from), number, false));
    }

    private static UUID idOf(SimulatedNode node) {
      return node.identity().id();
    }

    LinkEnd across(LinkEnd end) {
      return end == one ? other : one;
    }

    boolean isCarried() {
      return carrier != null;
    }

    boolean passes(SimulatedNode from, SimulatedNode to) {
      return carrier == null
          ? Network.this.passes(from, to)
          : carrier.isRunning()
              && !carrier.isFrozen()
              && Network.this.passes(from, carrier)
              && Network.this.passes(carrier, to);
    }

    void ended() {
      if (!one.isUp() && !other.isUp() && !carried.remove(this) && links.remove(pair, this)) {
        dialLater(pair);
      }
    }
  }
}
