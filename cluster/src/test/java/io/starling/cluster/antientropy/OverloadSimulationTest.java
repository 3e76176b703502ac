package io.starling.cluster.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.simulation.Network;
import io.starling.cluster.simulation.Network.LinkLoss;
import io.starling.cluster.simulation.SimulatedNode;
import io.starling.cluster.simulation.SimulatedNode.End;
import io.starling.cluster.simulation.Simulation;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Forty nodes share two cores, and have just had more work than those can do. */
@FullTier
class OverloadSimulationTest {

  private static final int NODES = 40;
  private static final Duration STEP = Duration.ofMillis(100);
  private static final Duration OBSERVED = Duration.ofSeconds(40);

  private final Simulation simulation = new Simulation(Long.getLong("seed", 1));
  private final Network network = simulation.network();
  private final List<LinkLoss> losses = new ArrayList<>();
  private long idleBytesPerSecond;

  @BeforeEach
  void overload() {
    for (int i = 0; i < NODES; i++) {
      simulation.add(MeteredNode::new);
    }
    simulation.run(Duration.ofSeconds(35));
    simulation.processors().limit(2);
    network.onLinkEnd(losses::add);
    network.traffic().reset();
    simulation.run(Duration.ofSeconds(5));
    idleBytesPerSecond = network.traffic().bytes() / 5;

    // An event for all nodes, and then the work for some thousand changes of routes.
    simulation.nodes().forEach(node -> network.use(simulation.nodes().getFirst(), node));
    for (int i = 0; i < 24; i++) {
      simulation.nodes().forEach(node -> node.burn(Duration.ofMillis(10)));
      simulation.run(STEP);
    }
    simulation.run(Duration.ofSeconds(1));
    network.traffic().reset();
  }

  @Test
  @LongTier
  void aRestartOpensFewIdleLinksAndEndsNoOtherLink() {
    SimulatedNode restarted = simulation.nodes().getLast();
    Duration cpuBefore = simulation.processors().used();
    MeteredNode.of(restarted).saveMembers();
    restarted.end(End.KILLED);
    simulation.run(Duration.ofSeconds(2));
    restarted.start();

    Duration recovery = Duration.ZERO;
    for (Duration time = STEP; time.compareTo(OBSERVED) <= 0; time = time.plus(STEP)) {
      simulation.run(STEP);
      recovery = simulation.nodes().stream().allMatch(this::hasAllLinks) ? recovery : time;
    }

    long bytes = network.traffic().bytes() - (OBSERVED.toSeconds() + 2) * idleBytesPerSecond;
    losses.removeIf(loss -> loss.peer() == restarted);
    System.out.printf(
        Locale.ROOT,
        "restart under load: %d ms, %.1f MB beyond idling, %d s of CPU time with idling,"
            + " %d reopened links, %d other link ends%n",
        recovery.toMillis(),
        bytes / 1e6,
        simulation.processors().used().minus(cpuBefore).toSeconds(),
        network.traffic().reopenings(),
        losses.size());
    assertThat(losses).isEmpty();
    assertThat(network.traffic().reopenings()).isLessThan(NODES);
    assertThat(bytes).isLessThan(6_000_000);
    assertThat(recovery).isLessThan(Duration.ofSeconds(12));
  }

  @Test
  void aDeadNodeIsStillDetected() {
    simulation.nodes().getLast().end(End.POWER_LOST);

    simulation.run(Duration.ofSeconds(30));

    assertThat(simulation.running())
        .allMatch(node -> MeteredNode.of(node).membership().up().size() == NODES - 1);
    assertThat(losses).noneMatch(loss -> loss.peer().isRunning());
  }

  private boolean hasAllLinks(SimulatedNode node) {
    return MeteredNode.of(node).membership().up().size() == NODES
        && simulation.nodes().stream().allMatch(it -> it == node || network.isLinked(node, it));
  }
}
