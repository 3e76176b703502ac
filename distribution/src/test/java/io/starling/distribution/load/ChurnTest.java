package io.starling.distribution.load;

import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.testing.Seeds;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Creates, uses and deletes every kind of object many times. Deleted objects must cost nothing. */
class ChurnTest {

  @Test
  @FullTier
  void aFewCyclesLeaveNothingBehind(@TempDir Path folder) throws Exception {
    Sweeps.runOnce(Churn.class, folder, "24 to 42", Seeds.first());
  }

  @Test
  @LongTier
  @Tag("churn")
  void aThousandCyclesCostWhatAHundredDo(@TempDir Path folder) throws Exception {
    Sweeps.runOnce(Churn.class, folder, "100 to 1000", Seeds.first());
  }
}
