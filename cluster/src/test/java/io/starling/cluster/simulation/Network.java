package io.starling.cluster.simulation;

import io.starling.cluster.liveness.Liveness;
import io.starling.cluster.liveness.RingMonitor;
import io.starling.cluster.port.ClusterSettings.Limits;
import io.starling.cluster.wire.ControlMessage.Heartbeat;
import io.starling.cluster.wire.ControlMessage.Suspects;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A network of TCP connections: what is lost on the wire is sent again after a pause that doubles,
 * which delays all later messages. Each node runs the real {@link RingMonitor}, and closes the
 * links that it finds dead. Any direction between two nodes can be cut. Then a third node can
 * {@linkplain #carry carry} a link of the two.
 *
 * <p>In {@link #setHostile hostile} mode links lose, repeat and re-order messages as well, which
 * TCP never does: planes must get over that too.
 */
public final class Network {

  private static final Duration SILENCE = Limits.DEFAULT.silence();
  private static final long BEAT = Liveness.interval(SILENCE);

  /** Stands for the plane of a message that belongs to failure detection. */
  private static final int MONITORING = -1;

  private static final Sent PROBE = new Sent(MONITORING, heartbeat(false));
  private static final Sent REPLY = new Sent(MONITORING, heartbeat(true));
  private static final int HEARTBEAT_BYTES = Traffic.sizeOf(heartbeat(true));
  private static final long RETRANSMISSION = Duration.ofMillis(200).toNanos();
  private static final long DIAL_PAUSE = Duration.ofMillis(300).toNanos();

  private static final long LATENCY_MIN = 100_000;
  private static final long LATENCY_MAX = 2_000_000;
  private static final int HANDSHAKE_TRIPS = 6;

  private record Pair(SimulatedNode from, SimulatedNode to) {}

  private record Sent(int plane, Object message) {}

  private final Simulation simulation;
  private final Map<Pair, Link> links = new HashMap<>();
  private final Set<Link> carried = new LinkedHashSet<>();
  private final Map<SimulatedNode, Map<UUID, End>> ends = new HashMap<>();
  private final Set<Pair> cuts = new HashSet<>();
  private final Traffic traffic = new Traffic();
  private final Map<SimulatedNode, RingMonitor> monitors = new HashMap<>();

  /** Pairs that cannot connect until the network is mended or a node starts. */
  private final List<Pair> blocked = new ArrayList<>();

  private int ringThreshold = Limits.DEFAULT.ringThreshold();
  private double loss;
  private double hostility;

  Network(Simulation simulation) {
    this.simulation = simulation;
  }

  /** Returns a heartbeat with numbers of a realistic length. */
  private static Heartbeat heartbeat(boolean isReply) {
    return new Heartbeat(1L << 50, 1L << 50, BEAT, 1L << 41, 10_000, isReply);
  }

  /** Sets the number of links above which nodes monitor only their neighbours. */
  public void setRingThreshold(int links) {
    ringThreshold = links;
    simulation.running().forEach(this::renewMonitor);
  }

  public Traffic traffic() {
    return traffic;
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

  private long latency() {
    return simulation.random().nextLong(LATENCY_MIN, LATENCY_MAX);
  }

  // Nodes.

  void added(SimulatedNode node) {
    ends.put(node, new LinkedHashMap<>());
    simulation.after(simulation.random().nextLong(BEAT), () -> tick(node));
    for (SimulatedNode other : simulation.nodes()) {
      if (other != node) {
        dialLater(new Pair(other, node));
      }
    }
  }

  void started(SimulatedNode node) {
    renewMonitor(node);
    unblock();
  }

  private void renewMonitor(SimulatedNode node) {
    RingMonitor monitor = new RingMonitor(node.identity().id(), ringThreshold, SILENCE);
    endsOf(node).forEach(monitor::add);
    monitors.put(node, monitor);
  }

  private RingMonitor monitorOf(SimulatedNode node) {
    return Objects.requireNonNull(monitors.get(node));
  }

  private void tick(SimulatedNode node) {
    if (node.isRunning() && !node.isFrozen()) {
      List.copyOf(endsOf(node)).forEach(End::checkDeadline);
      monitorOf(node).tick(simulation.now());
    }
    simulation.after(BEAT, () -> tick(node));
  }

  void ended(SimulatedNode node, boolean isNoticed) {
    for (Link link : List.copyOf(carried)) {
      if (link.carrier == node && isNoticed) {
        simulation.after(latency(), link.one::close);
        simulation.after(latency(), link.other::close);
      }
    }
    for (End end : List.copyOf(endsOf(node))) {
      end.shut();
      if (isNoticed) {
        end.sayFarewell();
      }
    }
  }

  void thawed(SimulatedNode node, long frozenNanos) {
    endsOf(node).forEach(end -> end.liveness.stoodStill(frozenNanos));
  }

  private Collection<End> endsOf(SimulatedNode node) {
    return Objects.requireNonNull(ends.get(node)).values();
  }

  private boolean isLinked(SimulatedNode node, UUID peer) {
    return Objects.requireNonNull(ends.get(node)).containsKey(peer);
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
      simulation.after(HANDSHAKE_TRIPS * latency(), () -> open(pair, one, other));
    } else {
      if (isAnswered) {
        probe(from, to.identity().id());
        probe(to, from.identity().id());
      }
      dialLater(pair);
    }
  }

  /** A node that is dialled by a linked node checks the old link. */
  private void probe(SimulatedNode node, UUID peer) {
    End end = Objects.requireNonNull(ends.get(node)).get(peer);
    if (end != null && !node.isFrozen()) {
      monitorOf(node).probe(end, simulation.now());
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
    link.one.join();
    link.other.join();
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

  /** A node asks another one to carry a link to a third one. */
  public void carry(SimulatedNode from, SimulatedNode to, SimulatedNode by) {
    probe(to, from.identity().id());
    if (isLinkedStraight(from, by)
        && isLinkedStraight(by, to)
        && !isLinked(from, to.identity().id())
        && !isLinked(to, from.identity().id())
        && to.isRunning()
        && !to.isFrozen()) {
      begin(new Link(new Pair(from, to), by));
    }
  }

  void send(SimulatedNode from, UUID to, int plane, Object message) {
    End end = Objects.requireNonNull(ends.get(from)).get(to);
    if (end != null) {
      traffic.add(from.program().sizeOf(message));
      end.send(new Sent(plane, message));
    }
  }

  /** Two ends that may disagree for a while about whether there is a link. */
  private final class Link {

    private final Pair pair;
    private final @Nullable SimulatedNode carrier;
    private final End one;
    private final End other;

    Link(Pair pair, @Nullable SimulatedNode carrier) {
      this.pair = pair;
      this.carrier = carrier;
      this.one = new End(this, pair.from, pair.to.identity().id());
      this.other = new End(this, pair.to, pair.from.identity().id());
    }

    End across(End end) {
      return end == one ? other : one;
    }

    void closed() {
      if (!one.isOpen && !other.isOpen && !carried.remove(this) && links.remove(pair, this)) {
        dialLater(pair);
      }
    }
  }

  /** One end of a link, with what it sends. */
  private final class End implements RingMonitor.Link {

    private final Link link;
    private final SimulatedNode node;
    private final UUID peer;
    private final ArrayDeque<Sent> stuck = new ArrayDeque<>(0);
    private final Liveness liveness = new Liveness(SILENCE, simulation.now());
    private boolean isOpen = true;
    private boolean isStuck;
    private long lastArrival;

    End(Link link, SimulatedNode node, UUID peer) {
      this.link = link;
      this.node = node;
      this.peer = peer;
    }

    private End across() {
      return link.across(this);
    }

    private boolean passes() {
      SimulatedNode carrier = link.carrier;
      return carrier == null
          ? Network.this.passes(node, across().node)
          : carrier.isRunning()
              && !carrier.isFrozen()
              && Network.this.passes(node, carrier)
              && Network.this.passes(carrier, across().node);
    }

    @Override
    public UUID id() {
      return peer;
    }

    @Override
    public Liveness liveness() {
      return liveness;
    }

    @Override
    public boolean wasUsed() {
      return false;
    }

    @Override
    public boolean reportsSuspects() {
      return true;
    }

    @Override
    public void sendHeartbeat() {
      traffic.add(HEARTBEAT_BYTES);
      send(PROBE);
    }

    @Override
    public void sendSuspects(List<UUID> nodes) {
      Suspects suspects = new Suspects(nodes);
      traffic.add(Traffic.sizeOf(suspects));
      send(new Sent(MONITORING, suspects));
    }

    /** The other end hears something a moment from now. */
    private long arrive() {
      lastArrival = Math.max(lastArrival, simulation.now() + latency());
      return lastArrival - simulation.now();
    }

    void send(Sent sent) {
      if (!isOpen) {
        return;
      }
      if (!isStuck && passes()) {
        if (sent == PROBE && !across().liveness.needsReply() && !across().node.isFrozen()) {
          across().liveness.heard(simulation.now()); // Saves most events of a long simulation.
        } else {
          deliver(sent, arrive());
        }
      } else {
        stuck.add(sent);
        stick();
      }
    }

    private void stick() {
      if (!isStuck) {
        isStuck = true;
        simulation.after(RETRANSMISSION, () -> again(2 * RETRANSMISSION));
      }
    }

    private void again(long pause) {
      if (!isOpen) {
        return;
      }
      if (passes()) {
        isStuck = false;
        long late = arrive();
        stuck.forEach(sent -> deliver(sent, late));
        stuck.clear();
      } else {
        simulation.after(pause, () -> again(2 * pause));
      }
    }

    private void deliver(Sent sent, long late) {
      if (hostility > 0
          && sent.plane != MONITORING
          && simulation.random().nextDouble() < hostility) {
        int times = simulation.random().nextInt(3); // None: it is lost.
        for (int i = 0; i < times; i++) {
          simulation.after(late + simulation.random().nextLong(BEAT), () -> across().take(sent));
        }
      } else {
        simulation.after(late, () -> across().take(sent));
      }
    }

    private void take(Sent sent) {
      if (isOpen) {
        node.input(() -> read(sent));
      }
    }

    private void read(Sent sent) {
      liveness.heard(simulation.now());
      if (sent.plane != MONITORING) {
        node.received(peer, sent.plane, sent.message);
      } else if (sent.message instanceof Suspects suspects) {
        monitorOf(node).suspect(suspects.nodes(), simulation.now());
      } else if (sent == PROBE && liveness.needsReply()) {
        traffic.add(HEARTBEAT_BYTES);
        send(REPLY);
      }
    }

    /** Closes a dead link, now or at the exact time if that is before the next tick. */
    void checkDeadline() {
      long left = liveness.deadAt() - simulation.now();
      if (!isOpen || node.isFrozen() || !liveness.isSilent(simulation.now())) {
        return;
      }
      if (left < 0) {
        close();
        sayFarewell();
      } else if (left < BEAT) {
        simulation.after(left + 1, this::checkDeadline);
      }
    }

    /** The other end is told that this one is closed, if it can be. */
    void sayFarewell() {
      if (passes()) {
        simulation.after(latency(), across()::close);
      }
    }

    private void close() {
      if (isOpen) {
        shut();
        node.unlinked(peer);
      }
    }

    void join() {
      Objects.requireNonNull(ends.get(node)).put(peer, this);
      monitorOf(node).add(this);
    }

    /** Closes the end without a word. */
    void shut() {
      isOpen = false;
      Objects.requireNonNull(ends.get(node)).remove(peer, this);
      monitorOf(node).remove(this);
      link.closed();
    }
  }
}
