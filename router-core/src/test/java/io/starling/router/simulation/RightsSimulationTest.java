package io.starling.router.simulation;

import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import org.junit.jupiter.api.Test;

/** Runs the simulation with many {@link Seeds}. */
@Sweep
class RightsSimulationTest {

  private static final int SEEDS = 20;

  @Test
  void everybodyHasWhatHeMayHaveForEverySeed() {
    Seeds.sweep(SEEDS, RightsSimulation::run);
  }
}
