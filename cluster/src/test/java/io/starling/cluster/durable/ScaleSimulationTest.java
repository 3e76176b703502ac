package io.starling.cluster.durable;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.simulation.SimulatedNode.End;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What a large cluster costs. {@code -Dmembers=1000} prints the figures of the manual. */
class ScaleSimulationTest {

  private static final int NODES = Integer.getInteger("members", 40);

  @Test
  void fortyNodesIdleAsCheaplyAsTenAndARestartCausesNoStorm() {
    MeteredCluster ten = new MeteredCluster(10);
    MeteredCluster forty = new MeteredCluster(40);

    assertThat(forty.idle()).isLessThan(ten.idle() * 3 / 2);
    assertThat(forty.connections()).isLessThanOrEqualTo(ten.connections());
    assertThat(40 * restartBytes(forty)).isLessThan(3_500_000);
  }

  private static long restartBytes(MeteredCluster cluster) {
    return cluster.crash(1, End.KILLED).bytes() + cluster.restart().bytes();
  }

  @Test
  void changesAndFailuresAreKnownEverywhereInTime() {
    MeteredCluster cluster = new MeteredCluster(NODES);

    assertThat(cluster.idle()).isLessThan(8000);
    assertThat(cluster.change().time()).isLessThan(Duration.ofSeconds(1));
    assertThat(cluster.crash(1, End.POWER_LOST).time()).isLessThan(Duration.ofSeconds(6));
    assertThat(cluster.restart().time()).isLessThan(Duration.ofSeconds(1));
    assertThat(cluster.join().time()).isLessThan(Duration.ofSeconds(2));
  }

  @Test
  void theRestStaysConnectedWhenThirtyPercentCrash() {
    MeteredCluster cluster = new MeteredCluster(NODES);

    assertThat(cluster.crash(NODES * 3 / 10, End.POWER_LOST).time())
        .isLessThan(Duration.ofSeconds(8));
    assertThat(cluster.change().time()).isLessThan(Duration.ofSeconds(1));
  }

  @Test
  void aPartitionIsDetectedOnBothSidesAndHealsByItself() {
    MeteredCluster cluster = new MeteredCluster(NODES);

    assertThat(cluster.partition(NODES / 10).time()).isLessThan(Duration.ofSeconds(8));
    assertThat(cluster.heal().time()).isLessThan(Duration.ofSeconds(5));
  }
}
