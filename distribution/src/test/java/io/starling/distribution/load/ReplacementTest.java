package io.starling.distribution.load;

import io.starling.simulator.Simulation;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.testing.Sweep;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replaces the machines of a cluster in a deterministic {@link Simulation}, as an automation would.
 *
 * <p>{@code -Dseeds=2000} runs more seeds, and {@code -Dseed=7} replays one with its log.
 */
@Sweep
@FullTier
class ReplacementTest {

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
  void automationThatDoesNotWaitForAPacedDrainLosesNothing() {
    Sweeps.run(OverlappingStops.class, folder, "PACED");
  }

  @Test
  void automationThatDoesNotWaitForAHandOverLosesNothing() {
    Sweeps.run(OverlappingStops.class, folder, "HAND_OVER");
  }

  @Test
  void automationThatLetsNodesLeaveHasNoWriteRefused() {
    Sweeps.run(OverlappingStops.class, folder, "LEAVE");
  }

  @Test
  void nodesThatStopAtOnceHandTheirDataToTheOneThatStays() {
    Sweeps.run(SimultaneousStops.class, folder, "ALL_BUT_ONE_STOP");
  }

  @Test
  void aWholeClusterThatStopsAtOnceExitsPromptlyAndKeepsItsData() {
    Sweeps.run(SimultaneousStops.class, folder, "ALL_STOP");
  }

  /** With this seed, three of five nodes get the confirmation of their MQTT messages together. */
  @Test
  void nodesThatStopAtOnceDoNotRetryInStep() throws Exception {
    Sweeps.runOnce(SimultaneousStops.class, folder, "ALL_STOP", 2L);
  }

  @Test
  void aStalledHandOverEndsAndKeepsNoOtherNodeUnready() {
    Sweeps.run(StalledHandOver.class, folder, "full peer");
  }

  @Test
  void noSignalReleasesTheDiskOfANodeThatGaveUpWithTheOnlyCopy() {
    Sweeps.run(StalledHandOver.class, folder, "only copy");
  }

  @Test
  void nodesThatLeaveAtOnceLoseNothing() {
    Sweeps.run(SimultaneousStops.class, folder, "ALL_BUT_ONE_LEAVE");
  }

  @Test
  @LongTier
  void everyDiskCanBeEmptiedInTurn() {
    run("every disk");
  }

  @Test
  @LongTier
  void everyNodeCanBeReplacedUnderANewName() {
    run("every name");
  }

  @Test
  @LongTier
  void twoNodesThatWereSafeToStopRaiseNoFalseAlarm() {
    run("two in a row");
  }

  @Test
  @LongTier
  void halfOfAClusterRemembersThatItHasRebuiltAllReplicas() {
    run("half");
  }

  @Test
  void aReplacementThatDiesBeforeItIsReadyLeavesNoAlarm() {
    run("first replacement dies");
  }

  /** With this seed, two replacements under new names are killed within five seconds. */
  @Test
  void quickReplacementsUnderNewNamesLeaveNoAlarm() throws Exception {
    Sweeps.runOnce(Replacement.class, folder, "careful", 1510420467L);
  }

  /** With this seed, a removed node's replicas are rebuilt within half a second. */
  @Test
  void aQuickRepairDoesNotMakeTheNextStopLookLikeAPartition() throws Exception {
    Sweeps.runOnce(Replacement.class, folder, "careful", 2129342635L);
  }

  @Test
  void aHistoryThatStoppedNodesHideHasAnAlarm() {
    run("three of five");
  }

  @Test
  @LongTier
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

  /** With this seed, the MQTT sessions reach the empty node before the original user does. */
  @Test
  void aUserWhoWasAlsoCreatedOnAnEmptyNodeKeepsTheirSession() throws Exception {
    Sweeps.runOnce(Replacement.class, folder, "cut off", 3914089574L);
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

  @Test
  void aRevertedNodeIsNotReadyWhileItsRepairIsStuck() {
    run("reverted and full");
  }

  private static void run(String scenario) {
    Sweeps.run(Replacement.class, folder, scenario);
  }
}
