package io.starling.distribution.load;

import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.testing.Sweep;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks when whole nodes report that they are ready, in a deterministic simulation. */
@Sweep
@FullTier
class ClusterReadinessTest {
  @TempDir private static Path folder;

  @Test
  @LongTier
  void aNodeWithRoomTakesOverFromALoneFullNode() {
    run("full");
  }

  @Test
  void aRestartWithADeadMemberEndsSoonAndMakesTheNextReplacementSafe() {
    run("dead");
  }

  @Test
  void anEmptyNodeWithASlowClockTakesTheClustersLoginSecret() {
    run("clock");
  }

  @Test
  void aNodeThatWaitedBeforeItsClusterExistedTakesItsLoginSecret() {
    run("early");
  }

  @Test
  void emptyNodesThatStartTogetherAgreeOnTheirKeys() {
    run("together");
  }

  @Test
  void aRestoredNodeStartsItsClusterEvenIfItMayNotBootstrap() {
    run("restore");
  }

  private static void run(String scenario) {
    Sweeps.run(ReadinessScenarios.class, folder, scenario);
  }
}
