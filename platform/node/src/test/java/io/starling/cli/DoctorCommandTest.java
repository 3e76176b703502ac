package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.cli.testing.CommandRun;
import io.starling.node.NodeInternals;
import io.starling.node.testing.NodeCommands;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
    assertThat(json.err()).contains("warning: listener_suspended: A listener is suspended. Run ");
    assertThat(done("status"))
        .containsPattern("warning: A listener is suspended. Run .* Details: the listener raw-tcp");
  }

  @Test
  void loginsThatCannotWorkAreWarnedOfUntilTheyAreRepaired() throws IOException {
    String[] warnings = {"password and keys of ann", "sources for wampcra", "oauth2_issuers"};
    String realms =
        """
        - {uri: com.sso, is_sso_realm: true, users: [{username: ann, password: open sesame}]}
        - uri: com.shop
          sso_realm_uri: com.sso
          authmethods: [%s]
          oauth2_issuers: [{issuer: "http://127.0.0.1/issuer", audiences: [shop]}]
          sources: [{usernames: all, authmethod: wampcra}]
          users: [{username: ann, sso_realm_uri: com.sso, password: %s}]
        """;

    assertThat(apply(realms.formatted("ticket", "open sesame"))).contains(warnings);
    CommandRun doctor = run("doctor");
    assertThat(doctor.err()).contains(warnings);
    assertThat(doctor.code()).isEqualTo(ExitCode.DONE);

    assertThat(apply(realms.formatted("wampcra, oauth2", "[]"))).doesNotContain("no effect");
    CommandRun.of(
        "call",
        "starling.user.update",
        "com.shop",
        "ann",
        "{\"password\": []}",
        "--url=" + url(),
        "--realm=starling.master",
        "--authid=bootstrap",
        "--secret-file=" + file("token", node.bootstrapToken()));
    assertThat(run("doctor").err()).isEmpty();
    assertThat(run("source", "add", "com.shop", "--user=all", "--auth=tls").err())
        .contains("sources for tls");
  }

  @Test
  void aMemberThatMayStartASecondClusterIsNamed(@TempDir Path one, @TempDir Path two)
      throws IOException {
    try (TestNode a = TestNode.start(one, "", TestNode.clustered("a", "node.bootstrap=true"))) {
      assertThat(warningsAt(a)).isNull();

      String join = "cluster.join=" + a.node().listeners().get("cluster").getFirst();
      try (TestNode b = TestNode.start(two, "", TestNode.clustered("b", join))) {
        await()
            .untilAsserted(
                () ->
                    assertThat(warningsAt(b))
                        .asString()
                        .contains("node.bootstrap is true on a, which"));
      }
    }
  }

  private static Object warningsAt(TestNode member) {
    return member.administrator().call("starling.doctor").join().kwargs().get("warnings");
  }

  private String apply(String realms) throws IOException {
    CommandRun applied = run("apply", file("realms.yaml", realms).toString());
    assertThat(applied.code()).as(applied.err()).isEqualTo(ExitCode.DONE);
    return applied.err();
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
