package io.starling.distribution.load;

import io.starling.simulator.SimulatingClassLoader;
import io.starling.simulator.Simulation;
import io.starling.testing.FullTier;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the machines of a cluster in a deterministic {@link Simulation}, as an automation would.
 *
 * <p>{@code -Dseeds=2000} runs more seeds, and {@code -Dseed=7} replays one with its log.
 */
@Sweep
@FullTier
class ReplacementTest {

  private static final Logger LOG = LoggerFactory.getLogger(ReplacementTest.class);
  private static final ClassLoader SIMULATED = new SimulatingClassLoader();

  @TempDir private static Path folder;

  @Test
  void automationThatWaitsForTheSignalsLosesNothing() {
    run("careful");
  }

  @Test
  void automationThatIgnoresTheSignalsIsToldOfEveryLoss() {
    run("reckless");
  }

  @Test
  void everyDiskCanBeEmptiedInTurn() {
    run("every disk");
  }

  @Test
  void everyNodeCanBeReplacedUnderANewName() {
    run("every name");
  }

  @Test
  void twoNodesThatWereSafeToStopRaiseNoFalseAlarm() {
    run("two in a row");
  }

  @Test
  void halfOfAClusterRemembersThatItHasRebuiltAllReplicas() {
    run("half");
  }

  @Test
  void aHistoryThatStoppedNodesHideHasAnAlarm() {
    run("three of five");
  }

  @Test
  void theReplicasOfAMemberThatStaysDownAreRebuiltAfterFiveMinutes() {
    run("grace");
  }

  @Test
  void anEmptyNodeThatCannotJoinIsNotReadyAndAcknowledgesNoMqttMessage() {
    run("stranded");
  }

  @Test
  void aMemberThatStartsWithoutItsClusterSettingsHasAnAlarm() {
    run("alone");
  }

  @Test
  void aReplacedDiskCanReturnAndRevivesNoDeletedUserOrSession() {
    run("old disk");
  }

  @Test
  void aConsumerDoesNotCountTheEventsOfLostDisksAsExpired() {
    run("consumer");
  }

  @Test
  void anEmptyNodeThatStartedAloneDeliversItsMqttMessagesWhenItJoins() {
    run("cut off");
  }

  @Test
  void twoEmptyNodesThatListOnlyEachOtherBecomeReady() {
    run("each other");
  }

  @Test
  void emptyNodesThatMayNotBootstrapWaitForANodeWithData() {
    run("no bootstrap");
  }

  @Test
  void theLastHolderIsForgottenOnlyByForceAndTheLossCountsOnce() {
    run("forgotten");
  }

  @Test
  void aNodeThatRestartsBeforeItJoinsDeliversItsMqttMessages() {
    run("cut off and restarted");
  }

  @Test
  void aForgottenNodeBringsBackWhatItAcceptedAlone() {
    run("rejoin");
  }

  @Test
  void aFailedHandOverHasAnAlarmUntilItsNodeReturns() {
    run("failed hand-over");
  }

  @Test
  void aNodeThatIsCutOffBeforeItHasTheSessionsKeepsTheirMessages() {
    run("cut off while joining");
  }

  private static void run(String scenario) {
    Seeds.sweep(
        1,
        seed -> {
          Callable<?> run =
              (Callable<?>)
                  SIMULATED
                      .loadClass(Replacement.class.getName())
                      .getConstructor(Path.class, String.class)
                      .newInstance(folder.toRealPath(), scenario);
          Simulation.run(seed, Seeds.isReplay() ? LOG::warn : LOG::debug, run);
        });
  }
}
