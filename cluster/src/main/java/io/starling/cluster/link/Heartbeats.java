package io.starling.cluster.link;

import io.starling.cluster.liveness.Liveness;
import io.starling.cluster.liveness.RingMonitor;
import io.starling.cluster.liveness.Suspicion;
import io.starling.cluster.wire.ControlMessage.Heartbeat;
import io.starling.cluster.wire.ControlMessage.Suspects;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Sends and answers the heartbeats of one link, and reports when the other node is dead.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
final class Heartbeats implements RingMonitor.Link {

  private final NodeLink.Home home;
  private final Hello peer;
  private final LinkedNode node;
  private final ControlLine control;
  private final LongSupplier traffic;
  private final Liveness liveness;
  private final HeartbeatMonitor timing = new HeartbeatMonitor();
  private long sessions;
  private long lastTraffic;
  private long confirmedAt = System.nanoTime();

  /**
   * Starts to monitor a link.
   *
   * @param traffic grows whenever the link carries calls, events or routes
   */
  Heartbeats(
      NodeLink.Home home, Hello peer, LinkedNode node, ControlLine control, LongSupplier traffic) {
    this.traffic = traffic;
    this.home = home;
    this.peer = peer;
    this.node = node;
    this.control = control;
    this.liveness = new Liveness(home.limits().silence(), System.nanoTime());
  }

  void take(Heartbeat heartbeat) {
    sessions = heartbeat.sessions();
    if (heartbeat.heldNanos() >= 0) {
      confirmedAt = heartbeat.answeredNanos();
    }
    if (control.isDetached()) {
      timing.takeForwarded(heartbeat, System.nanoTime(), System.currentTimeMillis());
    } else {
      timing.take(heartbeat, System.nanoTime(), System.currentTimeMillis());
    }
    node.setClockOffset(timing.clockOffsetMillis());
    node.setMinRoundTrip(timing.minRoundTripNanos());
    if (!heartbeat.isReply() && liveness.needsReply()) {
      control.send(
          timing.next(System.nanoTime(), System.currentTimeMillis(), home.sessions(), true));
    }
  }

  /**
   * Reports a dead node, now or at the exact time if that is before the next tick.
   *
   * @param dead takes the reason, possibly more than once
   */
  void checkDeadline(long now, Consumer<String> dead) {
    long left = liveness.deadAt() - now;
    if (liveness.isDead(now)) {
      dead.accept(
          String.format(
              Locale.ROOT, "the other node has sent nothing for %d ms", silentMillis(now)));
    } else if (liveness.isSilent(now) && left < Liveness.interval(home.limits().silence())) {
      Future<?> _ =
          home.eventLoop()
              .schedule(
                  () -> checkDeadline(System.nanoTime(), dead), left + 1, TimeUnit.NANOSECONDS);
    }
  }

  @Override
  public UUID id() {
    return peer.node().id();
  }

  @Override
  public Liveness liveness() {
    return liveness;
  }

  @Override
  public long roundTripNanos() {
    return timing.roundTripNanos();
  }

  @Override
  public boolean wasUsed() {
    long before = lastTraffic;
    lastTraffic = traffic.getAsLong();
    return lastTraffic != before && !isClosed();
  }

  @Override
  public boolean isClosed() {
    return control.onDemand().isClosed();
  }

  @Override
  public void sendHeartbeat() {
    control.send(
        timing.next(System.nanoTime(), System.currentTimeMillis(), home.sessions(), false));
  }

  @Override
  public void sendSuspects(List<Suspicion> suspicions) {
    control.send(new Suspects(suspicions));
  }

  /** Returns when this node sent the latest heartbeat that was echoed, or else began the link. */
  long confirmedAt() {
    return confirmedAt;
  }

  long silentMillis(long now) {
    return TimeUnit.NANOSECONDS.toMillis(now - liveness.heardAt());
  }

  HeartbeatMonitor timing() {
    return timing;
  }

  /** Returns the other node's open sessions, as of its last heartbeat. */
  long sessions() {
    return sessions;
  }
}
