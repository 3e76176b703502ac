package io.starling.distribution.load;

import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.testing.Sweep;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that planned work logs no warning, and that one fault logs few. */
@Sweep
@FullTier
class LogNoiseTest {

  @TempDir private static Path folder;

  @Test
  void growthAndAPlannedRollingRestartLogNoWarning() {
    Sweeps.run(LogNoise.class, folder, "restart");
  }

  @Test
  @LongTier
  void aPlannedReplacementLogsNoWarning() {
    Sweeps.run(LogNoise.class, folder, "replacement");
  }

  @Test
  @LongTier
  void aFullDiskDoesNotLogEveryHistory() {
    Sweeps.run(LogNoise.class, folder, "full disk");
  }
}
