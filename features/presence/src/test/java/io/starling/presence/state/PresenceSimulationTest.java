package io.starling.presence.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.Seeds;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Runs seeded clusters through kills, partitions and resumptions. {@code -Dseeds=N} runs more of
 * them, and {@code -Dseed=N} sets the first.
 */
class PresenceSimulationTest {

  @Test
  void afterQuietEveryWatcherHasExactlyTheTrueMembers() {
    long first = Long.getLong("seed", 0);
    Set<SimulatedCluster.Case> reached = EnumSet.noneOf(SimulatedCluster.Case.class);
    for (long seed = first; seed < first + Seeds.count(150); seed++) {
      SimulatedCluster cluster = new SimulatedCluster(seed, reached);
      try {
        for (int round = 0; round < 3; round++) {
          cluster.disturb(1_500);
          cluster.settle();
          cluster.verify();
          cluster.heal();
          cluster.settle();
          cluster.verify();
        }
        cluster.verifyNothingLeaks();
      } catch (AssertionError | RuntimeException failure) {
        throw new AssertionError("failed with -Dseed=" + seed, failure);
      }
    }
    assertThat(reached).containsExactlyInAnyOrder(SimulatedCluster.Case.values());
  }
}
