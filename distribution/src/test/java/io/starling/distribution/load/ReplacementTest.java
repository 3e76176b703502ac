package io.starling.distribution.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.distribution.simulation.SimulatingClassLoader;
import io.starling.distribution.simulation.Simulation;
import io.starling.testing.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the machines of a cluster in a deterministic {@link Simulation}, as an automation would.
 *
 * <p>{@code -Dseeds=2000} runs more seeds, and {@code -Dseed=7} replays one with its log.
 */
class ReplacementTest {

  private static final Logger LOG = LoggerFactory.getLogger(ReplacementTest.class);
  private static final ClassLoader SIMULATED = new SimulatingClassLoader();

  @TempDir private static Path folder;

  @Test
  void automationThatWaitsForTheSignalsLosesNothing() throws Exception {
    run("careful", 2);
  }

  @Test
  void automationThatIgnoresTheSignalsIsToldOfEveryLoss() throws Exception {
    run("reckless", 2);
  }

  @Test
  void everyDiskCanBeEmptiedInTurn() throws Exception {
    run("every disk", 1);
  }

  @Test
  void everyNodeCanBeReplacedUnderANewName() throws Exception {
    run("every name", 1);
  }

  @Test
  void twoNodesThatWereSafeToStopRaiseNoFalseAlarm() throws Exception {
    run("two in a row", 1);
  }

  @Test
  void halfOfAClusterRemembersThatItHasRebuiltAllReplicas() throws Exception {
    run("half", 1);
  }

  @Test
  void aHistoryThatStoppedNodesHideHasAnAlarm() throws Exception {
    run("three of five", 1);
  }

  @Test
  void theReplicasOfAMemberThatStaysDownAreRebuiltAfterFiveMinutes() throws Exception {
    run("grace", 1);
  }

  @Test
  void anEmptyNodeThatCannotJoinIsNotReadyAndAcknowledgesNoMqttMessage() throws Exception {
    run("stranded", 1);
  }

  @Test
  void aMemberThatStartsWithoutItsClusterSettingsHasAnAlarm() throws Exception {
    run("alone", 1);
  }

  @Test
  void aReplacedDiskCanReturnAndRevivesNoDeletedUserOrSession() throws Exception {
    run("old disk", 1);
  }

  @Test
  void aConsumerDoesNotCountTheEventsOfLostDisksAsExpired() throws Exception {
    run("consumer", 1);
  }

  @Test
  void anEmptyNodeThatStartedAloneDeliversItsMqttMessagesWhenItJoins() throws Exception {
    run("cut off", 1);
  }

  @Test
  void twoEmptyNodesThatListOnlyEachOtherBecomeReady() throws Exception {
    run("each other", 1);
  }

  @Test
  void emptyNodesThatMayNotBootstrapWaitForANodeWithData() throws Exception {
    run("no bootstrap", 1);
  }

  @Test
  void theLastHolderIsForgottenOnlyByForceAndTheLossCountsOnce() throws Exception {
    run("forgotten", 1);
  }

  @Test
  void aNodeThatRestartsBeforeItJoinsDeliversItsMqttMessages() throws Exception {
    run("cut off and restarted", 1);
  }

  @Test
  void aForgottenNodeBringsBackWhatItAcceptedAlone() throws Exception {
    run("rejoin", 1);
  }

  @Test
  void aFailedHandOverHasAnAlarmUntilItsNodeReturns() throws Exception {
    run("failed hand-over", 1);
  }

  @Test
  void aNodeThatIsCutOffBeforeItHasTheSessionsKeepsTheirMessages() throws Exception {
    run("cut off while joining", 1);
  }

  private static void run(String scenario, int seedsByDefault) throws Exception {
    long first = Long.getLong("seed", 1);
    boolean hasSeed = Long.getLong("seed") != null;
    int seeds = Seeds.count(seedsByDefault);
    List<String> failures = new ArrayList<>();
    for (long seed = first; seed < first + seeds; seed++) {
      Callable<?> run =
          (Callable<?>)
              SIMULATED
                  .loadClass(Replacement.class.getName())
                  .getConstructor(Path.class, String.class)
                  .newInstance(folder.toRealPath(), scenario);
      try {
        Simulation.run(seed, hasSeed && seeds == 1 ? LOG::warn : LOG::debug, run);
      } catch (ExecutionException failed) {
        failures.add(scenario + ", -Dseed=" + seed + ": " + failed.getCause());
        LOG.error(failures.getLast(), failed.getCause());
      }
    }
    assertThat(failures).as("seeds to replay").isEmpty();
  }
}
