package io.starling.store;

import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import org.junit.jupiter.api.Test;

/** Cuts the power ten times with each of many {@link Seeds}. */
@Sweep
class PowerCutTest {

  private static final int SEEDS = 20;

  @Test
  void nothingAcknowledgedIsLostAndNothingOpensHalf() {
    Seeds.sweep(SEEDS, PowerCuts::run);
  }
}
