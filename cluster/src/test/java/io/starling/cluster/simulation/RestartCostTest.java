package io.starling.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.simulation.SimulatedNode.End;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RestartCostTest {

  @Test
  void theTrafficOfARestartPerNodeGrowsNoFasterThanTheCluster() {
    long ten = bytesPerNode(10);
    long forty = bytesPerNode(40);
    assertThat(forty).isLessThan(5 * ten);
  }

  private static long bytesPerNode(int nodes) {
    Simulation simulation = new Simulation(1);
    for (int i = 0; i < nodes; i++) {
      simulation.add(MeteredProgram::new);
    }
    simulation.run(Duration.ofSeconds(10));
    SimulatedNode node = simulation.nodes().getFirst();
    ((MeteredProgram) node.program()).save();
    simulation.network().traffic().reset();
    node.end(End.KILLED);
    simulation.run(Duration.ofSeconds(2));
    node.start();
    simulation.run(Duration.ofSeconds(2));
    assertThat(simulation.nodes()).allMatch(each -> MembersProgram.of(each).up().size() == nodes);
    return simulation.network().traffic().bytes() / nodes;
  }
}
