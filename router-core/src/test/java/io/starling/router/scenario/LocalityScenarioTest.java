package io.starling.router.scenario;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** A and D are on node 1, B on node 2, and C on node 3. Nodes 1 and 3 share a zone. */
@ParameterizedClass(name = "{0}")
@EnumSource(names = "THREE_NODES_ENCODED")
class LocalityScenarioTest extends ScriptedTest {

  /** Only B, on a node in another zone, asks for locality. */
  private static String callees(String preference) {
    return """
    A joins
    B joins
    C joins
    D connects to node 1
    D joins
    B -> [64, 1, {'invoke': 'roundrobin', 'x_prefer': 'PREFERENCE'}, 'com.proc']
    B <- [65, 1, $reg]
    C -> [64, 1, {'invoke': 'roundrobin'}, 'com.proc']
    C <- [65, 1, $reg]
    D -> [64, 1, {'invoke': 'roundrobin', 'concurrency': 2}, 'com.proc']
    D <- [65, 1, $reg]
    """
        .replace("PREFERENCE", preference);
  }

  @Test
  void callsStayOnTheNodeThenInTheZoneAndOnlyThenLeaveIt() {
    play(
        callees("node")
            + """
            A -> [48, 1, {}, 'com.proc']
            D <- [68, 1, $reg, {}]
            A -> [48, 2, {}, 'com.proc']
            D <- [68, 2, $reg, {}]
            A -> [48, 3, {}, 'com.proc']
            C <- [68, 1, $reg, {}]
            A -> [48, 4, {}, 'com.proc']
            C <- [68, 2, $reg, {}]
            C -> [66, 2, $reg]
            C <- [67, 2]
            A -> [48, 5, {}, 'com.proc']
            B <- [68, 1, $reg, {}]
            """);
  }

  @Test
  void callsRotateWithinTheZone() {
    play(
        callees("zone")
            + """
            A -> [48, 1, {}, 'com.proc']
            C <- [68, 1, $reg, {}]
            A -> [48, 2, {}, 'com.proc']
            D <- [68, 1, $reg, {}]
            A -> [48, 3, {}, 'com.proc']
            C <- [68, 2, $reg, {}]
            """);
  }

  @Test
  void aPreferenceThatCannotTakeEffectIsRefused() {
    play(
        """
        A joins
        A -> [64, 1, {'invoke': 'roundrobin', 'x_prefer': 'local'}, 'com.proc']
        A <- [8, 64, 1, {}, 'wamp.error.invalid_argument', ...]
        A -> [64, 2, {'invoke': 'first', 'x_prefer': 'node'}, 'com.proc']
        A <- [8, 64, 2, {}, 'wamp.error.invalid_argument', ...]
        """);
  }
}
