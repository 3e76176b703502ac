package io.starling.router.simulation;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs a node and a cluster beside their reference model with many seeds: 100, or {@code
 * -Dseeds=10000} from a random first seed; {@code -Dseed=} replays one.
 */
class ModelSimulationTest {

  private static final int SEEDS = 100;

  @ParameterizedTest(name = "in a cluster: {0}")
  @ValueSource(booleans = {false, true})
  void everybodyGetsWhatTheReferenceSays(boolean clustered) {
    Long seed = Long.getLong("seed");
    if (seed != null) {
      ModelSimulation.run(seed, clustered);
      return;
    }
    long first = Integer.getInteger("seeds") == null ? 1 : System.nanoTime() & 0xFFFF_FFFFL;
    for (int i = 0; i < Integer.getInteger("seeds", SEEDS); i++) {
      ModelSimulation.run(first + i, clustered);
    }
  }
}
