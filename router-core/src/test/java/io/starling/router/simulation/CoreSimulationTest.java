package io.starling.router.simulation;

import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the simulation with many {@link Seeds}, on one node and on several. */
@Sweep
class CoreSimulationTest {

  private static final int SEEDS = 40;

  @ParameterizedTest(name = "in a cluster: {0}")
  @ValueSource(booleans = {false, true})
  void everyRuleHoldsForEverySeed(boolean clustered) {
    Seeds.sweep(SEEDS, seed -> CoreSimulation.run(seed, clustered));
  }
}
