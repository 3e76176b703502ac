package io.starling.router.scenario;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Every node links to node 1 first, as nodes do with a seed. */
@ParameterizedClass(name = "{0}")
@EnumSource(names = "THREE_NODES_ENCODED")
class GuardianScenarioTest extends ScriptedTest {

  @Test
  void theSeedDoesNotGuardTheSessionsOfAllNodes() {
    scenario().cluster().kill(2);
    play(
        """
        node 2 dies
        node 2 starts
        node 3 starts
        B connects to node 2
        B joins realm1 as bo/user
        C connects to node 3
        C joins
        C -> [32, 1, {}, 'wamp.session.on_leave']
        C <- [33, 1, $leave]
        """);

    scenario().cluster().kill(0);
    scenario().cluster().kill(1);

    play("node 2 is dead");
    play("C <- [36, $leave, *, {}, [$B, 'bo', 'user']]");
  }

  @Test
  void aFewSessionsSoonLeaveASlowGuardian() {
    loseNodeAndSlowGuardian(0, 2_100);

    play("A <- [36, $leave, *, {}, [$B, 'bo', 'user']]");
  }

  @Test
  void manySessionsAreNotSentAgainForAShortStall() {
    loseNodeAndSlowGuardian(500, 4_000);

    play("A <- nothing");
  }

  @Test
  void manySessionsLeaveAGuardianThatStaysSilent() {
    loseNodeAndSlowGuardian(500, 5_000);

    play("A <- [36, $leave, *, {}, [$B, 'bo', 'user']]");
  }

  /** A learns of B's end only if node 1 has taken over from node 3 as the guardian of node 2. */
  private void loseNodeAndSlowGuardian(int otherSessions, int silentMillis) {
    play(
        """
        A connects to node 1
        A joins
        A -> [32, 1, {}, 'wamp.session.on_leave']
        A <- [33, 1, $leave]
        """);
    for (int i = 0; i < otherSessions; i++) {
      play("S" + i + " connects to node 2");
      play("S" + i + " joins lenient");
    }
    play(
        """
        node 3 ignores node 2
        B connects to node 2
        B joins realm1 as bo/user
        """);
    play("after " + silentMillis + " ms");
    scenario().cluster().kill(1);
    scenario().cluster().kill(2);
    play("node 2 is dead");
  }
}
