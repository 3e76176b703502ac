package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.cli.testing.CommandRun;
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
    CommandRun json = run("doctor", "--json");
    assertThat(json.code()).isEqualTo(ExitCode.DONE);
    assertThat(json.out()).isEqualToIgnoringNewLines("[]");
    assertThat(json.err()).contains("warning: listener_suspended: ");
  }

  @Test
  void anInconsistencyFailsTheCommandWithJsonToo() {
    done("realm", "create", "com.shop");
    run("grant", "create", "com.shop", "--role=all", "--permission=wamp.call", "--uri=com.*");

    CommandRun json = run("doctor", "--json");

    assertThat(json.out()).startsWith("[").contains("opens nothing");
    assertThat(json.code()).isEqualTo(ExitCode.FAILED);
  }
}
