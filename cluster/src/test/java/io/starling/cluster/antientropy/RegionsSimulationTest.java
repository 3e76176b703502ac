package io.starling.cluster.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.simulation.Network;
import io.starling.cluster.simulation.Network.LinkLoss;
import io.starling.cluster.simulation.SimulatedNode;
import io.starling.cluster.simulation.SimulatedNode.End;
import io.starling.cluster.simulation.Simulation;
import io.starling.store.Clock;
import io.starling.store.Key;
import io.starling.store.Transaction;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/**
 * Three zones with 80 and 150 ms between them in each direction, jitter, and 0.5% packet loss.
 * {@code -Dminutes=60} gives the figures of the manual, and {@code -Dseed=} another run.
 */
@FullTier
class RegionsSimulationTest {

  private static final long[][] ONE_WAY_MILLIS = {{0, 80, 150}, {80, 0, 150}, {150, 150, 0}};

  private final Simulation simulation = new Simulation(Long.getLong("seed", 1));
  private final List<LinkLoss> endedLinks = new ArrayList<>();

  @Test
  @LongTier
  void noLinkOfAFullMeshEndsInAnHour() {
    run(9, Integer.getInteger("minutes", 60));
  }

  @Test
  @LongTier
  void noLinkOfALargeClusterEnds() {
    run(Integer.getInteger("members", 21), Integer.getInteger("minutes", 10));
  }

  @Test
  void anIdleLinkWithinAZoneOpensWithoutWaitingForOtherZones() {
    start(30);
    Network network = simulation.network();
    List<SimulatedNode> nodes = simulation.nodes();
    int opened = 0;
    for (SimulatedNode from : nodes) {
      for (SimulatedNode to : nodes.subList(0, 3)) {
        if (from != to && network.isInSameZone(from, to) && !network.isConnected(from, to)) {
          network.use(from, to);
          simulation.run(Duration.ofMillis(30));
          assertThat(network.isConnected(from, to)).as("%s to %s", from, to).isTrue();
          opened++;
        }
      }
    }
    assertThat(opened).isGreaterThan(10);
  }

  private void start(int nodes) {
    simulation.network().setZones(ONE_WAY_MILLIS);
    for (int i = 0; i < nodes; i++) {
      simulation.add(MeteredNode::new);
    }
    simulation.run(Duration.ofSeconds(70));
  }

  private void run(int nodes, int minutes) {
    start(nodes);
    simulation.network().setLoss(0.005);
    simulation.network().onLinkEnd(endedLinks::add);
    simulation.network().traffic().reset();

    for (int minute = 0; minute < minutes; minute++) {
      SimulatedNode author = simulation.nodes().get(minute % nodes);
      MeteredNode.of(author)
          .commit(new Transaction().put(new Key("realm1", "user", "u" + minute), new byte[200]));
      simulation.run(Duration.ofMinutes(1));
      assertThat(endedLinks).isEmpty();
      assertThat(simulation.nodes()).allMatch(node -> upAt(node) == nodes);
      Clock written = MeteredNode.of(author).kept();
      assertThat(simulation.nodes()).allMatch(node -> MeteredNode.of(node).kept().equals(written));
    }
    long reopenings = simulation.network().traffic().reopenings();
    Duration detection = detectPowerCut();

    System.out.printf(
        Locale.ROOT,
        "%d nodes in 3 zones, %d minutes: no link ended, %d reopened; a power cut is known in %d"
            + " ms%n",
        nodes,
        minutes,
        reopenings,
        detection.toMillis());
    assertThat(reopenings)
        .as("idle links that opened without traffic")
        .isLessThan(nodes * minutes / 4);
    assertThat(detection).isLessThan(Duration.ofSeconds(10));
  }

  private Duration detectPowerCut() {
    long began = simulation.now();
    simulation.nodes().getLast().end(End.POWER_LOST);
    List<SimulatedNode> rest = simulation.running();
    for (int i = 0; i < 300 && rest.stream().anyMatch(node -> upAt(node) > rest.size()); i++) {
      simulation.run(Duration.ofMillis(100));
    }
    return Duration.ofNanos(simulation.now() - began);
  }

  private static int upAt(SimulatedNode node) {
    return MeteredNode.of(node).membership().up().size();
  }
}
