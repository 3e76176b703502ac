package io.starling.presence.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Runs seeded clusters through kills, partitions and resumptions. {@code -Dseeds=N} runs more of
 * them, and {@code -Dseed=N} sets the first.
 */
@Sweep
class PresenceSimulationTest {

  private static final int SEEDS = 30;

  @Test
  void afterQuietEveryWatcherHasExactlyTheTrueMembers() {
    Set<SimulatedCluster.Case> reached = EnumSet.noneOf(SimulatedCluster.Case.class);
    Seeds.sweep(
        SEEDS,
        seed -> {
          SimulatedCluster cluster = new SimulatedCluster(seed, reached);
          for (int round = 0; round < 3; round++) {
            cluster.disturb(1_500);
            cluster.settle();
            cluster.verify();
            cluster.heal();
            cluster.settle();
            cluster.verify();
          }
          cluster.verifyNothingLeaks();
        });
    if (Seeds.isWholeSweep(SEEDS)) {
      assertThat(reached).containsExactlyInAnyOrder(SimulatedCluster.Case.values());
    }
  }
}
