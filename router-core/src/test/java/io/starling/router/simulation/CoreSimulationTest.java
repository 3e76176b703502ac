package io.starling.router.simulation;

import io.starling.testing.Seeds;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the simulation with many {@link Seeds}, on one node and on several. */
class CoreSimulationTest {

  private static final int SEEDS = 200;

  @ParameterizedTest(name = "in a cluster: {0}")
  @ValueSource(booleans = {false, true})
  void everyRuleHoldsForEverySeed(boolean clustered) {
    Seeds.sweep(SEEDS, seed -> CoreSimulation.run(seed, clustered));
  }
}
