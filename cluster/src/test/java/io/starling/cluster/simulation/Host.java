package io.starling.cluster.simulation;

import io.starling.cluster.liveness.Liveness;
import io.starling.cluster.liveness.RingMonitor;
import io.starling.cluster.port.ClusterSettings.Limits;
import io.starling.cluster.relay.Relay;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

/** The links of one simulated process, with the real classes that monitor and relay them. */
final class Host {

  static final Duration SILENCE = Limits.DEFAULT.silence();
  static final long BEAT = Liveness.interval(SILENCE);

  final SimulatedNode node;
  final RingMonitor monitor;
  final Relay<LinkEnd.Sent> relay;
  final Map<UUID, LinkEnd> ends = new LinkedHashMap<>();
  private final Simulation simulation;
  private long nextFlush;
  private boolean isTickPending;

  /** False after a power cut, when nothing refuses connections. */
  boolean hasPower = true;

  Host(SimulatedNode node, int ringThreshold, Duration idleTimeout) {
    UUID id = node.identity().id();
    this.node = node;
    this.simulation = node.simulation();
    this.monitor = new RingMonitor(id, ringThreshold, SILENCE);
    this.relay =
        new Relay<>(
            id,
            Relay.Settings.of(
                SILENCE, idleTimeout, Limits.DEFAULT.handshakeTimeout(), LinkEnd.Sent::size),
            monitor,
            this::flushSoon,
            _ -> {});
  }

  /** Ticks when the process gets to it. Like a real node, it does not blame others for the wait. */
  void requestTick() {
    if (isTickPending) {
      return;
    }
    isTickPending = true;
    long due = simulation.now();
    node.work(
        Processors.MESSAGE,
        () -> {
          isTickPending = false;
          long late = simulation.now() - due;
          if (late > BEAT) {
            ends.values().forEach(end -> end.liveness().stoodStill(late));
          }
          tick();
        });
  }

  private void tick() {
    monitor.watched().forEach(link -> ((LinkEnd) link).checkDeadline());
    monitor.tick(simulation.now());
    relay.tick();
  }

  private void flushSoon() {
    simulation.after(Math.max(0, nextFlush - simulation.now()), () -> node.work(0, this::flush));
  }

  private void flush() {
    nextFlush = simulation.now() + relay.pauseNanos();
    relay.flush();
  }
}
