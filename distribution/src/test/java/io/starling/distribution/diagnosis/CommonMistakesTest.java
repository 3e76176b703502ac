package io.starling.distribution.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.node.testing.Commands;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files as new users write them: each is accepted, or refused with its correction. */
@FullTier
class CommonMistakesTest {

  @TempDir private Path directory;

  private String file(String text) throws IOException {
    return Files.writeString(Files.createTempFile(directory, "input", ""), text).toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          realms: [{uri: a, event_history: [{uri: b.*, durable: true}]}]   | with match: prefix
          realms: [{uri: a, event_history: [{uri: b, copies: 2}]}]         | without durable: true
          realms: [{uri: a, consumers: [{name: c, topic: b.*, procedure: p}]}] | with match: prefix
          bridges: {files: [absent.yaml]}                                  | absent.yaml: no such file
          gateway: {specifications: [absent.yaml]}                         | absent.yaml: no such file
          secrets: {token: {realms: [a]}}                                  | set either file or env
          """)
  void configCheckRefuses(String configuration, String correction) throws IOException {
    assertThat(Commands.offline("config", "check", file(configuration)))
        .startsWith("2 ")
        .contains(correction);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          topics: [{uri: a.b}]                                   | 0 | ok
          topics: [{uri: a.b, direction: OUT}]                   | 0 | ok
          topics: [{uri: a., match: prefix, as: site.a}]         | 0 | a.x would be renamed to site.ax
          topics: [{uri: a.*}]                                   | 2 | :4: /realms/0/topics/0/uri: 'a.*' matches only
          topics: [{uri: a.}]                                    | 2 | add match: prefix
          topics: [{uri: a}], authid: u, password: {file: here}  | 2 | {"secret": "NAME"}
          """)
  void bridgeCheck(String realm, String code, String message) throws IOException {
    String bridge = "name: b\nurls: [wss://example.com/ws]\nrealms:\n  - {uri: r, " + realm + "}\n";

    assertThat(Commands.offline("bridge", "check", file(bridge)))
        .startsWith(code + " ")
        .contains(message);
  }

  @Test
  void aNodeLoadsWhatUsersMean() throws IOException {
    String realms =
        """
        realms:
          - uri: mill
            security_enabled: false
            event_history: [{uri: com.flour, durable: true}]
            consumers: [{name: baker, topic: com.flour, procedure: com.bake}]
        """;
    String commented =
        """
        // Starts on a morning.
        {"name": "late", "topic": "com.flour", "procedure": "com.late",
         "start": "2026-03-01 06:00:00Z"}
        """;
    String constantKey = "{name: keyed, topic: com.flour, procedure: com.k, key: event.kwargs.id}";
    String singleSignOn =
        """
        - {uri: logins, is_sso_realm: true, users: [{username: eve, password: long-secret-1}]}
        - {uri: app, users: [{username: eve, sso_realm_uri: logins}]}
        """;

    try (TestNode node = TestNode.start(directory, realms)) {
      assertThat(Commands.on(node, directory, "consumer", "load", "mill", file(commented)))
          .startsWith("0 ");
      assertThat(Commands.on(node, directory, "consumer", "load", "mill", file(constantKey)))
          .startsWith("1 ")
          .contains("{{event.kwargs.id}}");
      assertThat(Commands.on(node, directory, "export", "mill"))
          .contains("baker", "2026-03-01T06:00:00Z")
          .doesNotContain("keyed");
      assertThat(Commands.on(node, directory, "apply", file(singleSignOn))).startsWith("0 ");
      assertThat(Commands.on(node, directory, "user", "list", "app")).contains("eve");
    }
  }
}
