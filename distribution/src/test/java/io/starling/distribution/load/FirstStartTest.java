package io.starling.distribution.load;

import io.starling.testing.FullTier;
import io.starling.testing.Sweep;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When empty nodes start a cluster, in virtual time. */
@Sweep
@FullTier
class FirstStartTest {
  @TempDir private static Path folder;

  @Test
  void emptyNodesStartNoSecondClusterWhileAListedNodeIsDown() {
    run("wiped");
  }

  @Test
  void aNodeThatThePackageHasStartedWithoutAClusterIsStillEmpty() {
    run("reinstalled");
  }

  @Test
  void aFirstStartThatWasInterruptedEndsSoonAfterTheLastNodeStarts() {
    run("interrupted");
  }

  @Test
  void nodesThatStartTogetherServeClientsWithinSeconds() {
    run("together");
  }

  @Test
  void nodesThatOnlyJoinDoNotDelayTheFirstNode() {
    run("founder");
  }

  @Test
  void emptyNodesThatStartFirstDoNotHideAnEditOfTheFile() {
    run("edited");
  }

  @Test
  void theOverrideStartsAClusterWithoutTheOthersAndIsNeededOnce() {
    run("override");
  }

  @Test
  void nodesThatShareOneNameWaitForTheirNumber() {
    run("count");
  }

  private static void run(String scenario) {
    Sweeps.run(FirstStart.class, folder, scenario);
  }
}
