package io.starling.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.simulation.SimulatedNode.End;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * How soon a cluster knows that a node is gone, and that it does not bury the living. {@code
 * -Dhours=20000} prints the figures of the manual.
 */
class DetectionTest {

  private static final int NODES = 5;
  private static final int HOURS = Integer.getInteger("hours", 200);
  private static final Duration SHORT_FREEZE = Duration.ofMillis(1500);

  @Test
  void aKilledProcessIsKnownEverywhereInOneAndAHalfSeconds() {
    assertThat(detection(End.KILLED)).isLessThanOrEqualTo(Duration.ofMillis(1500));
  }

  @Test
  @FullTier
  void aSilentNodeIsKnownEverywhereInFourAndAHalfSeconds() {
    assertThat(detection(End.POWER_LOST)).isLessThanOrEqualTo(Duration.ofMillis(4500));
  }

  /** The time in which all know of it, in 99 of 100 cases. */
  private static Duration detection(End how) {
    List<Duration> times = new ArrayList<>();
    for (int seed = 0; seed < 100; seed++) {
      Simulation simulation = new Simulation(seed);
      for (int i = 0; i < NODES; i++) {
        simulation.add(MembersProgram::new);
      }
      simulation.run(Duration.ofSeconds(10).plusMillis(simulation.random().nextInt(1000)));
      UUID gone = simulation.nodes().getFirst().identity().id();
      assertThat(simulation.running()).allMatch(node -> isUp(node, gone));
      simulation.nodes().getFirst().end(how);
      long then = simulation.now();
      while (simulation.running().stream().anyMatch(node -> isUp(node, gone))) {
        simulation.run(Duration.ofMillis(1));
      }
      times.add(Duration.ofNanos(simulation.now() - then));
    }
    Collections.sort(times);
    System.out.printf("%s: half in %s, 99 of 100 in %s%n", how, times.get(49), times.get(98));
    return times.get(98);
  }

  /** A node that notes whenever it believes that one of the others is down. */
  private static final class Witness extends MembersProgram {

    private final SimulatedNode node;
    private final List<String> falseDeaths;

    Witness(SimulatedNode node, List<String> falseDeaths) {
      super(node);
      this.node = node;
      this.falseDeaths = falseDeaths;
    }

    @Override
    public void settled() {
      super.settled();
      if (membership().up().size() < NODES) {
        falseDeaths.add(node + " misses one at " + Duration.ofNanos(node.simulation().now()));
      }
    }
  }

  private static boolean isUp(SimulatedNode node, UUID other) {
    return MembersProgram.of(node).up().contains(other);
  }

  @Test
  @LongTier
  void nobodyIsBuriedAliveWhenPacketsAreLostAndNodesFreeze() {
    Simulation simulation = new Simulation(Long.getLong("seed", 1));
    List<String> falseDeaths = new ArrayList<>();
    for (int i = 0; i < NODES; i++) {
      simulation.add(node -> new Witness(node, falseDeaths));
    }
    simulation.run(Duration.ofSeconds(10));
    falseDeaths.clear(); // Until then not all had met.
    simulation.network().setLoss(0.05);
    for (int minute = 0; minute < HOURS * 60 / NODES; minute++) {
      for (SimulatedNode node : simulation.nodes()) {
        if (simulation.random().nextInt(50) == 0) {
          node.freeze(Duration.ofNanos(simulation.random().nextLong(SHORT_FREEZE.toNanos())));
        }
      }
      simulation.run(Duration.ofMinutes(1));
    }
    System.out.printf("%d node-hours: %d false deaths%n", HOURS, falseDeaths.size());
    assertThat(falseDeaths).isEmpty();
  }
}
