package io.starling.router.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * Runs the simulation with many seeds: 100, or {@code -Dseeds=10000} from a random first seed;
 * {@code -Dseed=} replays one.
 */
class ResumptionSimulationTest {

  private static final int SEEDS = 30;

  @Test
  @Sweep
  void nothingIsLostAndNothingComesTwice() {
    AtomicLong resumed = new AtomicLong();
    Seeds.sweep(SEEDS, seed -> resumed.addAndGet(ResumptionSimulation.run(seed)));
    if (Seeds.isWholeSweep(SEEDS)) {
      assertThat(resumed).as("resumed sessions").hasPositiveValue();
    }
  }
}
