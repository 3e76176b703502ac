package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.testing.CommandRun;
import io.starling.distribution.cli.AllCommands;
import io.starling.node.testing.Commands;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both checks report an authenticator or authorizer that no client may register. */
@FullTier
class DecidingGrantCheckTest {

  private static final String AUTHORIZER = "dynamic_authorizer: {procedure: app.decide}";
  private static final String GRANT = "grants: [{roles: anonymous, permissions: [wamp.register],";
  private static final String EXACT = GRANT + " uri: app.decide}]";
  private static final String PREFIX = GRANT + " uri: app., match: prefix}]";
  private static final String ELSEWHERE =
      "{uri: outlet, dynamic_authenticator: {procedure: app.decide, realm: shop}}";
  private static final String HEIR = "{uri: shop, prototype_uri: base";
  private static final String BASE = "{uri: base, is_prototype: true, " + AUTHORIZER;

  @TempDir private Path directory;

  private List<String> outputs(String realms) throws IOException {
    String file =
        Files.writeString(directory.resolve("realms.yaml"), "realms: [" + realms + "]").toString();
    List<CommandRun> runs =
        List.of(
            CommandRun.of(AllCommands.SET, "realm", "check", file),
            CommandRun.of(AllCommands.SET, "config", "check", file));
    assertThat(runs).allMatch(run -> run.code() == ExitCode.DONE);
    return runs.stream().map(run -> run.out() + run.err()).toList();
  }

  @Test
  void theDoctorAcceptsAnAuthorizerThatAConnectorProvides() throws IOException {
    String realms = "realms: [{uri: shop, " + AUTHORIZER + "}]";
    String connector =
        "# YAML\n{name: c, base_url: 'http://127.0.0.1:1', procedures: [{uri: app.decide}]}";
    String allow = "outbound.allow=[127.0.0.1/32]";
    try (TestNode node = TestNode.start(directory, realms, allow)) {
      assertThat(Commands.on(AllCommands.SET, node, directory, "doctor")).startsWith("1 ");
      node.administrator().call("starling.connector.load", "shop", connector).join();
    }
    try (TestNode node = TestNode.start(directory, realms, allow)) {
      assertThat(Commands.on(AllCommands.SET, node, directory, "doctor")).startsWith("0 ");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{uri: shop, " + AUTHORIZER + ", " + PREFIX + "}",
        "{uri: shop, sources: [{usernames: all, authmethod: ticket, listener: http,"
            + " authenticator: {procedure: app.decide}}]}",
        ELSEWHERE + ", {uri: shop}",
        BASE + "}, " + HEIR + "}"
      })
  void aMissingGrantIsReported(String realms) throws IOException {
    assertThat(outputs(realms))
        .allSatisfy(
            output ->
                assertThat(output)
                    .containsOnlyOnce("wamp.register grant on the exact URI app.decide")
                    .contains("realms.yaml:1", "in shop"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{uri: shop, " + AUTHORIZER + ", " + EXACT + "}",
        ELSEWHERE + ", {uri: shop, " + EXACT + "}",
        ELSEWHERE + ", {uri: shop, security_enabled: false}",
        ELSEWHERE,
        BASE + ", " + EXACT + "}, " + HEIR + "}",
        BASE + "}, " + HEIR + ", " + EXACT + "}",
        "{uri: sso, is_sso_realm: true, allow_connections: false, " + AUTHORIZER + "}"
      })
  void aCorrectSetupIsNotReported(String realms) throws IOException {
    assertThat(outputs(realms)).noneMatch(output -> output.contains("wamp.register"));
  }
}
