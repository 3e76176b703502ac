package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.Commands;
import io.starling.node.testing.HttpGet;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No name can steer a terminal or reorder a line, and names in any script stay readable. */
@FullTier
class NamesStayTextTest {

  private static final String REALM = "shop\u009B2J\u202Eten";
  private static final String PERSIAN_AND_EMOJI = "علی\u200Cرضا👩\u200D💻";
  private static final String CONFIGURATION =
      """
      realms:
        - uri: "shop\\u009B2J\\u202Eten"
          authmethods: [wampcra]
          groups: [{name: "staff\\u202Eten"}, {name: %s}]
          users: [{username: "ada\\u2067", password: correct-horse-1, groups: "staff\\u202Eten"}]
          sources: [{usernames: all, authmethod: wampcra}]
          grants:
            - {permissions: [wamp.call, wamp.register], roles: "staff\\u202Eten", uri: "a\\u009B.b"}
      """
          .formatted(PERSIAN_AND_EMOJI);

  @TempDir private Path directory;
  private TestNode node;

  @BeforeEach
  void start() throws IOException {
    node = TestNode.start(directory, CONFIGURATION);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static void assertIsText(String output) {
    assertThat(output).doesNotContain("\u009B", "\u202E", "\u2067");
  }

  @Test
  void inMetrics() throws Exception {
    try (WampClient ada =
        node.join(REALM, Authentication.wampCra("ada\u2067", "correct-horse-1"))) {
      ada.register("a\u009B.b", _ -> "ok").join();
      ada.call("a\u009B.b").join();

      String address = "http://" + node.node().listeners().get("admin-http").getFirst();
      String metrics = HttpGet.of(address + "/metrics").body();
      assertIsText(metrics);
      assertThat(metrics)
          .contains("starling_registrations{realm=\"shop\\\\u009B2J\\\\u202Eten\"} 1.0")
          .containsPattern("starling_call_seconds_count.*u202Eten");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"--json=false", "--json"})
  void inAnExportThatLoadsToTheSameNames(String format) throws IOException {
    String export = Commands.on(node, directory, "export", REALM, "--secrets", format);
    assertIsText(export);
    assertThat(export).startsWith("0 ").contains(PERSIAN_AND_EMOJI);

    Path file = Files.writeString(directory.resolve("export"), export.substring("0 ".length()));
    Path other = Files.createDirectory(directory.resolve("other"));
    try (TestNode copy = TestNode.start(other, "")) {
      assertThat(Commands.on(copy, other, "apply", file.toString()))
          .startsWith("0 ")
          .satisfies(NamesStayTextTest::assertIsText);
      try (WampClient ada =
          copy.join(REALM, Authentication.wampCra("ada\u2067", "correct-horse-1"))) {
        ada.register("a\u009B.b", _ -> "ok").join();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"--json=false", "--json"})
  void inLists(String format) {
    for (String kind : List.of("user", "group", "grant")) {
      assertThat(Commands.on(node, directory, kind, "list", REALM, format))
          .contains("staff\\u202Eten")
          .satisfies(NamesStayTextTest::assertIsText);
    }
    assertThat(Commands.on(node, directory, "group", "list", REALM, format))
        .contains(PERSIAN_AND_EMOJI);
  }
}
