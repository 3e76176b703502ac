package io.starling.router.simulation;

import io.starling.testing.Seeds;
import org.junit.jupiter.api.Test;

/** Runs the simulation with many {@link Seeds}. */
class QuotaSimulationTest {

  private static final int SEEDS = 100;

  @Test
  void whoMayHaveOneMoreGetsItForEverySeed() {
    Seeds.sweep(SEEDS, QuotaSimulation::run);
  }
}
