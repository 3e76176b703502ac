package io.starling.store;

import org.junit.jupiter.api.Test;

/**
 * Cuts the power ten times in each of 100 seeds, or {@code -Dseeds=100000} that change from run to
 * run; {@code -Dseed=} replays one.
 */
class PowerCutTest {

  private static final int SEEDS = 100;

  @Test
  void nothingAcknowledgedIsLostAndNothingOpensHalf() {
    Long seed = Long.getLong("seed");
    if (seed != null) {
      PowerCuts.run(seed);
      return;
    }
    long first = Integer.getInteger("seeds") == null ? 1 : System.nanoTime() & 0xFFFF_FFFFL;
    for (int i = 0; i < Integer.getInteger("seeds", SEEDS); i++) {
      PowerCuts.run(first + i);
    }
  }
}
