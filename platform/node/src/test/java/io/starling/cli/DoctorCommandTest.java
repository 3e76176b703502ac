package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.node.NodeInternals;
import io.starling.node.testing.NodeCommands;
import io.starling.testing.FullTier;
import org.junit.jupiter.api.Test;

@FullTier
class DoctorCommandTest extends NodeCommands {
  @Test
  void alarmsAreShownButChangeNeitherTheExitCodeNorTheJson() {
    run("listener", "suspend", "raw-tcp");
    await().until(() -> NodeInternals.alarms(node).contains("listener_suspended"));

    assertThat(done("doctor"))
        .startsWith("no inconsistencies found")
        .contains("listener_suspended");
    assertThat(done("doctor", "--json")).isEqualToIgnoringNewLines("[]");
  }
}
