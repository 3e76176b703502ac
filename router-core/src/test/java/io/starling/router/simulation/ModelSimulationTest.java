package io.starling.router.simulation;

import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a node and a cluster beside their reference model, with many {@link Seeds}. */
@Sweep
class ModelSimulationTest {

  private static final int SEEDS = 20;

  @ParameterizedTest(name = "in a cluster: {0}")
  @ValueSource(booleans = {false, true})
  void everybodyGetsWhatTheReferenceSays(boolean clustered) {
    Seeds.sweep(SEEDS, seed -> ModelSimulation.run(seed, clustered));
  }
}
