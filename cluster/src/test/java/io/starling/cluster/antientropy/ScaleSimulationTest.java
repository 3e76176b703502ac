package io.starling.cluster.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.simulation.SimulatedNode.End;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** What a large cluster costs. {@code -Dmembers=1000} prints the figures of the manual. */
class ScaleSimulationTest {

  private static final int NODES = Integer.getInteger("members", 40);

  /** A long run reports all figures, even if an early one misses its limit. */
  private final List<String> misses = new ArrayList<>();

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

  /** One cluster serves all steps, because its start is the most expensive part to simulate. */
  @Test
  void changesAndFailuresAreKnownEverywhereInTime() {
    MeteredCluster cluster = new MeteredCluster(NODES);

    expect("idle bytes per second and node", cluster.idle(), 8000);
    expect("connected links of the busiest idle node", cluster.connections(), 8);
    expect("ms until all know of a dead node", cluster.crash(1, End.POWER_LOST), 6000);
    expect("ms until all know of its return", cluster.restart(), 1000);
    expect("ms until a new node has joined", cluster.join(), 2000);
    expect("ms until a change is on all nodes", cluster.change(), 1000);
    expect("ms until both sides detect a partition", cluster.partition(NODES / 10), 8000);
    expect("ms until the partition has healed", cluster.heal(), 5000);
    cluster.rest();
    expect("ms until all know that 30% died", cluster.crash(NODES * 3 / 10, End.POWER_LOST), 8000);
    expect("ms until a change is on all survivors", cluster.change(), 1000);

    assertThat(misses).isEmpty();
  }

  private void expect(String figure, MeteredCluster.Cost cost, long millisMax) {
    expect(figure, cost.time().toMillis(), millisMax);
  }

  private void expect(String figure, long value, long max) {
    System.out.printf(Locale.ROOT, "%d nodes | %s: %d (limit %d)%n", NODES, figure, value, max);
    if (value > max) {
      misses.add(figure + ": " + value);
    }
  }
}
