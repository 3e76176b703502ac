package io.starling.kit.assignment;

import static io.starling.kit.assignment.SimulatedOwners.KEYS;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.assignment.SimulatedOwners.Node;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** {@code -Dseed=} sets the first seed, and {@code -Dseeds=} their number. */
@Sweep
class AssignmentsSimulationTest {

  private static final List<String> NAMES = List.of("a", "b", "c", "d", "e");

  private static void simulate(Consumer<SimulatedOwners> scenario) {
    Seeds.sweep(30, seed -> scenario.accept(new SimulatedOwners(seed)));
  }

  private static String anyName(SimulatedOwners cluster) {
    return NAMES.get(cluster.random.nextInt(NAMES.size()));
  }

  private static void assertOneOwnerEach(SimulatedOwners cluster) {
    KEYS.forEach(key -> assertThat(cluster.workingOn(key)).as(key).hasSize(1));
  }

  private static void runWithoutOverlap(SimulatedOwners cluster) {
    for (int step = 0; step < 30; step++) {
      cluster.run(1);
      KEYS.forEach(key -> assertThat(cluster.workingOn(key)).as(key).hasSizeLessThan(2));
    }
  }

  @Test
  void aPlannedHandoverNeverHasTwoOwnersAndLosesNoProgress() {
    simulate(
        cluster -> {
          cluster.start("first");
          cluster.run(10);

          for (int change = 0; change < 8; change++) {
            String name = anyName(cluster);
            if (cluster.nodes.containsKey(name)) {
              cluster.beginShutdown(name);
              runWithoutOverlap(cluster);
              cluster.kill(name);
            } else {
              cluster.start(name);
            }
            runWithoutOverlap(cluster);
            assertOneOwnerEach(cluster);
          }

          for (String key : KEYS) {
            assertThat(cluster.workingOn(key).getFirst().counters.get(key))
                .isEqualTo(cluster.increments.get(key));
          }
        });
  }

  @Test
  void afterKillsPartitionsAndFullDisksEachKeyHasOneOwnerWithTheHighestEpoch() {
    simulate(
        cluster -> {
          cluster.start("first");
          for (int fault = 0; fault < 25; fault++) {
            String name = anyName(cluster);
            switch (cluster.nodes.containsKey(name) ? cluster.random.nextInt(5) : 0) {
              case 0 -> cluster.start(name);
              case 1 -> cluster.kill(name);
              case 2 -> cluster.partition();
              case 3 -> cluster.heal();
              default -> cluster.nodes.get(name).isDiskFull = true;
            }
            cluster.run(cluster.random.nextInt(15));
          }

          cluster.heal();
          cluster.run(250);

          assertOneOwnerEach(cluster);
          for (String key : KEYS) {
            Node owner = cluster.workingOn(key).getFirst();
            assertThat(cluster.store.get(key).values())
                .allMatch(
                    claim ->
                        claim.node().equals(owner.name) || claim.epoch() < owner.epochs.get(key));
          }
        });
  }
}
