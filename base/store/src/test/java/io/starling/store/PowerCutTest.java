package io.starling.store;

import io.starling.testing.Seeds;
import org.junit.jupiter.api.Test;

/** Cuts the power ten times with each of many {@link Seeds}. */
class PowerCutTest {

  private static final int SEEDS = 100;

  @Test
  void nothingAcknowledgedIsLostAndNothingOpensHalf() {
    Seeds.sweep(SEEDS, PowerCuts::run);
  }
}
