package io.starling.router.scenario;

import io.starling.testing.Sweep;
import io.starling.testing.Tier;
import java.util.List;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that are scripts, played in every {@link Topology} unless {@link PlayedIn} selects some.
 * The numbers in names (t032_) are those of {@code dev/inventories/conformance.md}.
 */
@ParameterizedClass(name = "{0}")
@MethodSource("topologies")
@Sweep
abstract class ScenarioTest extends ScriptedTest {

  /** The quick tier plays one node without encoding, and a cluster with it. */
  static List<Topology> topologies() {
    return Tier.current() == Tier.QUICK
        ? List.of(Topology.TWO_LOOPS, Topology.THREE_NODES_ENCODED)
        : List.of(Topology.values());
  }
}
