package io.starling.distribution.load;

import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.testing.Sweep;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes sequences of faults and operator actions on whole nodes, in a deterministic {@link
 * Simulation}. Afterwards, nothing acknowledged is lost, nothing deleted is back, and the cluster
 * comes to rest.
 *
 * <p>{@code -Dseeds=200} runs more seeds, and {@code -Dseed=7} replays one with its log. A failure
 * prints its {@linkplain Incident script}, which {@code -Dscript} plays instead of a drawn one.
 */
@Sweep
@FullTier
class IncidentTest {
  @TempDir private static Path folder;

  @Test
  @LongTier
  void anySequenceLosesNothingAndComesToRest() {
    run(System.getProperty("script", ""));
  }

  @Test
  void aBackupThatIsLoadedOnOneNodeErasesNothing() {
    run("3: write 0, backup 0, delete 1, write 1, restore_one 2");
  }

  @Test
  void aRevertedDiskReusesNoNumberOfARepairedReplica() {
    run(
        "2: write 0, snapshot 0, write 0, write 0, replace 1, revert 0, start 0, write 0, replace"
            + " 1");
  }

  @Test
  void aRevertedDiskRevivesNothingWhoseTombstoneIsGone() {
    run(
        "2: write 0, write 0, snapshot 0, delete 1, wait_long 0, revert 0, isolate 0, start 0,"
            + " write 0");
  }

  @Test
  void aFrozenNodeRunsNoTaskThatTheOthersHaveCanceled() {
    run("3 task: write 0, freeze 0, wait, delete 1, wait, wait, start 0");
  }

  @Test
  @LongTier
  void stalledDisksLoseNothing() {
    run("3: write 0, stall_all_disks 1, write 2, stall_disk 0, write 1, start 0");
  }

  @Test
  void sharedStorageThatRecoversUnevenlyEndsNoNode() {
    run("3 task: write 0, recover_one_disk_first 1");
  }

  @Test
  @LongTier
  void aCrawlingDiskLosesNothing() {
    run("3: write 0, crawl_disk 0, write 1, start 0");
  }

  @Test
  void aBackupOfAnOutdatedNodeIsNotWhole() {
    run(
        "3 task value: write 0, backup 0, stop 0, write 1, stop 1, stop 2, start 0, wait, backup 0,"
            + " restore_all 0");
  }

  @Test
  void anOutdatedNodeDoesNotRemoveTheOnlyHolders() {
    run("3 task value: write 0, stop 0, write 1, stop 1, stop 2, start 0, wait, forget 0");
  }

  @Test
  void aNodeThatLeavesDuringAnOutageTakesItsPredecessorAlong() {
    run("4 history: write 0, replace 1, settle, kill 0, kill 2, wait, leave 1");
  }

  @Test
  void aRemovedMemberDoesNotCountTowardsALostMajority() {
    run("2 store: rejoin 1, rejoin 1");
  }

  @Test
  void anEmptyNodeThatIsCutOffGivesNoFinalAnswer() {
    run("2 small: write 0, replace_isolated 1, write 1, wait, stop 1, start 1, heal, write 1");
  }

  private static void run(String script) {
    Sweeps.run(Incident.class, folder, script);
  }
}
