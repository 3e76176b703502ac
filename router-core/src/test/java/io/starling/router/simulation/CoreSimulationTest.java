package io.starling.router.simulation;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the simulation with many seeds, on one node and on several: 200, or {@code -Dseeds=10000}
 * from a random first seed; {@code -Dseed=} replays one.
 */
class CoreSimulationTest {

  private static final int SEEDS = 200;

  @ParameterizedTest(name = "in a cluster: {0}")
  @ValueSource(booleans = {false, true})
  void everyRuleHoldsForEverySeed(boolean clustered) {
    Long seed = Long.getLong("seed");
    if (seed != null) {
      CoreSimulation.run(seed, clustered);
      return;
    }
    long first = Integer.getInteger("seeds") == null ? 1 : System.nanoTime() & 0xFFFF_FFFFL;
    for (int i = 0; i < Integer.getInteger("seeds", SEEDS); i++) {
      CoreSimulation.run(first + i, clustered);
    }
  }
}
