package io.starling.cluster.simulation;

import io.starling.cluster.liveness.Liveness;
import io.starling.cluster.liveness.RingMonitor;
import io.starling.cluster.liveness.Suspicion;
import io.starling.cluster.relay.OnDemandLink;
import io.starling.cluster.relay.Parcel;
import io.starling.cluster.relay.Transport;
import io.starling.cluster.wire.ControlMessage.Heartbeat;
import io.starling.cluster.wire.ControlMessage.Suspects;
import java.util.List;
import java.util.UUID;

/** One end of a simulated link. The two ends can disagree for a while about whether it is up. */
final class LinkEnd extends Pipe implements RingMonitor.Link, Transport<LinkEnd.Sent> {

  /** A message of a plane, with its size on the wire. */
  record Sent(int plane, Object message, int size) {}

  /** Stands for the plane of a message that belongs to failure detection. */
  private static final int MONITORING = -1;

  private static final Sent PROBE = heartbeat(false);
  private static final Sent REPLY = heartbeat(true);
  private static final int CONNECT_TRIPS = 4;

  private final Network.Link link;
  private final Host host;
  private final UUID peer;
  private final boolean isDialer;
  private final Liveness liveness;
  private final OnDemandLink<Sent> onDemand;
  private boolean isUp = true;
  private boolean hasSocket = true;
  private boolean isConnecting;

  LinkEnd(Network.Link link, Host host, OnDemandLink.Id id) {
    super(host.node.simulation());
    this.link = link;
    this.host = host;
    this.peer = id.peer();
    this.isDialer = id.isDialer();
    this.liveness = new Liveness(Host.SILENCE, now());
    this.onDemand = host.relay.add(id, liveness, this);
    host.ends.put(peer, this);
    host.monitor.add(this);
  }

  /** Returns a heartbeat with numbers of a realistic length. */
  private static Sent heartbeat(boolean isReply) {
    Heartbeat heartbeat = new Heartbeat(1L << 50, 1L << 50, Host.BEAT, 1L << 41, 10_000, isReply);
    return new Sent(MONITORING, heartbeat, Traffic.sizeOf(heartbeat));
  }

  private Simulation simulation() {
    return host.node.simulation();
  }

  private Network network() {
    return simulation().network();
  }

  private long now() {
    return simulation().now();
  }

  private LinkEnd across() {
    return link.across(this);
  }

  /** Runs an action when the process gets to it, unless the link has ended by then. */
  private void input(Runnable action) {
    work(Processors.MESSAGE, action);
  }

  private void work(long nanos, Runnable action) {
    if (isUp) {
      host.node.work(
          nanos,
          () -> {
            if (isUp) {
              action.run();
            }
          });
    }
  }

  @Override
  boolean passes() {
    return link.passes(host.node, across().host.node);
  }

  @Override
  long latency() {
    return network().latency(host.node, across().host.node);
  }

  @Override
  long distance() {
    return network().distance(host.node, across().host.node);
  }

  @Override
  boolean isUp() {
    return isUp;
  }

  OnDemandLink<Sent> onDemand() {
    return onDemand;
  }

  // Failure detection.

  @Override
  public UUID id() {
    return peer;
  }

  @Override
  public Liveness liveness() {
    return liveness;
  }

  @Override
  public long roundTripNanos() {
    return 2 * distance();
  }

  @Override
  public boolean wasUsed() {
    return false;
  }

  @Override
  public boolean isClosed() {
    return onDemand.isClosed();
  }

  @Override
  public void sendHeartbeat() {
    onDemand.send(PROBE);
  }

  @Override
  public void sendSuspects(List<Suspicion> suspicions) {
    Suspects suspects = new Suspects(suspicions);
    onDemand.send(new Sent(MONITORING, suspects, Traffic.sizeOf(suspects)));
  }

  /** Ends a dead link, now or at the exact time if that is before the next tick. */
  void checkDeadline() {
    if (!isUp || host.node.isFrozen() || !liveness.isSilent(now())) {
      return;
    }
    long left = liveness.deadAt() - now();
    if (left < 0) {
      fail("silence");
    } else if (left < Host.BEAT) {
      simulation().after(left + 1, this::checkDeadline);
    }
  }

  // Messages.

  @Override
  public void write(Sent sent) {
    network().traffic().add(sent.size);
    host.node.charge(Processors.MESSAGE);
    LinkEnd to = across();
    if (!isClear()) {
      retransmit(() -> to.input(() -> to.deliver(sent)));
    } else if (sent == PROBE && isReadAtOnce() && !to.liveness.needsReply()) {
      to.liveness.heard(now()); // Saves most events of a long simulation.
    } else {
      arrive(() -> to.input(() -> to.deliver(sent)));
    }
  }

  private boolean isReadAtOnce() {
    return distance() == 0
        && !simulation().processors().isLimited()
        && !across().host.node.isFrozen();
  }

  @Override
  public void writeParcels(List<Parcel<Sent>> parcels) {
    List<Parcel<Sent>> batch = List.copyOf(parcels);
    Traffic traffic = network().traffic();
    traffic.add(traffic.sizeOf(batch));
    host.node.charge(Processors.MESSAGE);
    LinkEnd to = across();
    transmit(() -> to.input(() -> to.readParcels(batch)));
  }

  private void readParcels(List<Parcel<Sent>> batch) {
    liveness.heard(now());
    host.relay.receive(batch, now());
  }

  @Override
  public void deliver(Sent sent) {
    liveness.heard(now());
    if (sent.message instanceof Suspects suspects) {
      host.monitor.suspect(suspects.suspicions(), now());
    } else if (sent.plane == MONITORING) {
      if (sent == PROBE && liveness.needsReply()) {
        onDemand.send(REPLY);
      }
    } else if (network().isHostile()) {
      int times = simulation().random().nextInt(3); // None: it is lost.
      for (int i = 0; i < times; i++) {
        simulation()
            .after(simulation().random().nextLong(Host.BEAT), () -> input(() -> toPlane(sent)));
      }
    } else {
      toPlane(sent);
    }
  }

  private void toPlane(Sent sent) {
    host.node.received(peer, sent.plane, sent.message);
  }

  // Opening and closing. Data connections carry nothing, and only take their time.

  @Override
  public boolean isWritable() {
    return true;
  }

  @Override
  public boolean hasWaitingData() {
    return false;
  }

  @Override
  public boolean isInSameZone() {
    return network().isInSameZone(host.node, across().host.node);
  }

  @Override
  public boolean isNeeded() {
    return link.isCarried();
  }

  @Override
  public void drain() {
    simulation().after(2 * latency(), () -> input(onDemand::drained));
  }

  @Override
  public void endOutput() {
    LinkEnd to = across();
    transmit(() -> to.input(to::inputEnded));
  }

  private void inputEnded() {
    hasSocket = false;
    onDemand.inputEnded();
  }

  @Override
  public void connect() {
    LinkEnd to = across();
    if (isConnecting || hasSocket || !passes() || !to.passes() || !to.host.hasPower) {
      return;
    }
    isConnecting = true;
    host.node.charge(Processors.HANDSHAKE);
    simulation().after(CONNECT_TRIPS * latency(), this::reachOtherEnd);
  }

  private void reachOtherEnd() {
    LinkEnd to = across();
    if (!to.isUp || !isUp) {
      isConnecting = false;
      input(() -> onDemand.refused("refused", now()));
    } else if (isDialer) {
      network().addHandshakes(1);
      to.work(Processors.HANDSHAKE, to::accept);
    } else {
      isConnecting = false;
      network().addHandshakes(1);
      to.work(Processors.HANDSHAKE, to.onDemand::use);
    }
  }

  private void accept() {
    LinkEnd dialer = across();
    network().traffic().reopened();
    transmit(() -> dialer.input(dialer::attach));
    attach();
  }

  private void attach() {
    isConnecting = false;
    hasSocket = true;
    onDemand.connected();
    host.node.charge(Processors.HANDSHAKE); // For the data connection.
    if (isDialer) {
      network().addHandshakes(1);
      simulation().after(CONNECT_TRIPS * latency(), () -> input(onDemand::resumed));
    }
  }

  // The end.

  @Override
  public void fail(String reason) {
    if (isUp) {
      network().linkEnded(new Network.LinkLoss(host.node, across().host.node, reason));
      shut();
      closeSocket();
      host.node.unlinked(peer);
      host.monitor.reportLoss(peer, now());
    }
  }

  /** Lets the other end notice the close, if it has a connection and the packet gets through. */
  void closeSocket() {
    LinkEnd to = across();
    if ((to.hasSocket || to.isConnecting) && passes()) {
      simulation().after(latency(), () -> to.input(() -> to.fail("closed")));
    }
  }

  /** Ends this end without notifying its process or the network. */
  void shut() {
    isUp = false;
    onDemand.end();
    host.ends.remove(peer, this);
    host.monitor.remove(this);
    link.ended();
  }
}
