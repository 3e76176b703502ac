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
}
