package io.starling.distribution.load;

import io.starling.testing.FullTier;
import io.starling.testing.Sweep;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks in a deterministic simulation that the alarms about members and replicas are true. */
@Sweep
@FullTier
class MemberAlarmsTest {
  @TempDir private static Path folder;

  @Test
  void theOnlyMemberMissesReplicasOnlyIfAHistoryRequiresThem() {
    run("only member");
  }

  @Test
  void aHistoryDependsOnlyOnMembersThatRanAfterItsCreation() {
    run("later history");
  }

  @Test
  void theCommandsThatTheAlarmsNameRemoveMembersOfOneName() {
    run("advice");
  }

  private static void run(String scenario) {
    Sweeps.run(MemberAlarmScenarios.class, folder, scenario);
  }
}
