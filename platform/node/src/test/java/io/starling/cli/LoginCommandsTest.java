package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cli.testing.CommandRun;
import io.starling.documents.json.Json;
import io.starling.node.Node;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.node.testing.Commands;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands whose user proves who he is. */
@Timeout(60)
@FullTier
class LoginCommandsTest {

  private static final String CONFIGURATION =
      """
      node: {data-dir: "%s/data"}
      security: {pbkdf-iterations: 5000, argon-memory: 1MiB}
      listeners:
        http: {bind: "127.0.0.1:0"}
        admin-http: {bind: "127.0.0.1:0"}
        raw-tcp: {bind: "127.0.0.1:0"}
        raw-tls: {bind: "127.0.0.1:0", tls: {development-certificate: true}}
      realms:
        - uri: com.shop
          authmethods: [wamp-scram]
          groups: [{name: staff}]
          users: [{username: ann, password: open sesame, groups: [staff]}]
          sources: [{usernames: all, authmethod: wamp-scram}]
          grants: [{permissions: [wamp.publish], roles: [staff], uri: com., match: prefix}]
        - uri: com.starter
          users: [{username: ann, password: open sesame}]
          sources: [{usernames: all, authmethod: password}]
          grants: [{permissions: [wamp.publish], roles: [ann], uri: com., match: prefix}]
      """;

  @TempDir private Path directory;
  private Node node;

  @BeforeEach
  void start() throws IOException {
    Path file = directory.resolve("starling.yaml");
    Files.writeString(file, CONFIGURATION.formatted(directory));
    node = Node.start(Configurations.load(ConfigurationSources.none().withFile(file)), "test");
  }

  @AfterEach
  void stop() {
    node.drain();
  }

  private CommandRun publish(String listener, String... who) {
    return publishIn("com.shop", listener, who);
  }

  private CommandRun publishIn(String realm, String listener, String... who) {
    List<String> all = new ArrayList<>(List.of("publish", "com.news", "--realm", realm));
    all.addAll(List.of("--url", listener, "--authid", "ann"));
    all.addAll(Arrays.asList(who));
    return Commands.run(all.toArray(String[]::new));
  }

  @Test
  void aForbiddenPublicationFailsUnlessItAsksForNoAcknowledgement() {
    String forbidden = "publish org.news --realm com.shop --authid ann --url " + webSocket();
    List<String> command = new ArrayList<>(List.of(forbidden.split(" ")));
    command.addAll(List.of("--secret", "open sesame"));

    CommandRun refused = Commands.run(command.toArray(String[]::new));
    command.add("--no-acknowledge");
    CommandRun unheard = Commands.run(command.toArray(String[]::new));

    assertThat(refused.code()).isEqualTo(1);
    assertThat(refused.err()).contains("not_authorized");
    assertThat(unheard.code()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "call com.add, pass --realm",
    "call com.add --realm com.shop, pass --authid",
    "call com.add --realm com.shop --authid ann --secret sesame, starling why login"
  })
  void aRefusalNamesItsRemedyInTheJsonLine(String line, String remedy) {
    CommandRun run = Commands.run((line + " --url " + webSocket()).split(" "));

    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(((Map<?, ?>) Json.read(run.err())).get("hint")).asString().contains(remedy);
  }

  @Test
  void anAdministratorsWrongPasswordNamesItsRemedy() {
    String line = "status --as-realm com.shop --authid ann --secret sesame --url " + webSocket();

    assertThat(Commands.run(line.split(" ")).err()).contains("starling why login");
  }

  private String webSocket() {
    return "ws://" + node.listeners().get("http").getFirst() + "/ws";
  }

  @Test
  void byTheMethodThatTheRealmAllows() {
    String[] secret = {"--secret", "open sesame"};

    assertThat(
            List.of(
                publish(webSocket(), secret),
                publishIn("com.starter", webSocket(), secret),
                publishIn("com.starter", webSocket(), with(secret, "--authmethod=password"))))
        .allMatch(run -> run.code() == ExitCode.DONE && run.err().isEmpty());
    assertThat(publishIn("com.starter", webSocket(), "--secret", "sesame").err())
        .contains("wamp.error.authentication_denied");
  }

  @Test
  void byScram() throws IOException {
    Path secret = Files.writeString(directory.resolve("secret"), "open sesame\n");

    CommandRun run =
        publish(webSocket(), "--authmethod", "wamp-scram", "--secret-file", secret.toString());

    assertThat(run.err()).isEmpty();
    assertThat(run.code()).isEqualTo(ExitCode.DONE);
    CommandRun wrong = publish(webSocket(), "--authmethod", "wamp-scram", "--secret", "sesame");
    assertThat(wrong.code()).isEqualTo(ExitCode.FAILED);
    assertThat(wrong.err()).contains("wamp.error.authentication_denied");
    CommandRun empty = publish(webSocket(), "--authmethod", "wamp-scram", "--secret", "");
    assertThat(empty.code()).isEqualTo(ExitCode.USAGE);
    assertThat(empty.err()).contains("the password is empty");
  }

  @Test
  void aPortThatSpeaksSomethingElseIsNamed() throws IOException {
    String http = node.listeners().get("http").getFirst();
    String encrypted = node.listeners().get("raw-tls").getFirst();
    int closed;
    try (ServerSocket socket = new ServerSocket(0)) {
      closed = socket.getLocalPort();
    }

    tellsWhy("wss://" + http + "/ws", http + ": it does not speak TLS; use ws://");
    tellsWhy("ws://" + http, "there is no WebSocket endpoint at / (", "/ws");
    tellsWhy("ws://" + http + "/other", "there is no WebSocket endpoint at /other (", "/ws");
    tellsWhy("rs://" + http, http + ": it speaks HTTP, not the raw socket protocol; use ws://");
    tellsWhy("ws://" + encrypted + "/ws", encrypted + ": ", "use wss://");
    tellsWhy("rs://" + encrypted, encrypted + ": ", "rss://");
    tellsWhy(
        "rss://" + encrypted, "its certificate was not issued by a trusted certificate authority");
    tellsWhy(
        "ws://127.0.0.1:" + closed,
        "127.0.0.1:" + closed + ": nothing is listening at that address");
  }

  private void tellsWhy(String url, String... reasons) {
    CommandRun run = publish(url, "--secret", "open sesame");

    assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    assertThat(run.err()).as(url).contains("cannot connect to ").contains(reasons);
  }

  @Test
  void boundToTheConnection() {
    String url = "rss://" + node.listeners().get("raw-tls").getFirst();
    String[] bound = {
      "--secret", "open sesame", "--insecure", "--channel-binding", "tls-exporter", "--authmethod"
    };

    CommandRun run = publish(url, with(bound, "wamp-scram"));
    CommandRun unable = publish(url, with(bound, "wampcra"));
    CommandRun plain = publish(webSocket(), with(bound, "wamp-scram"));

    assertThat(run.err()).isEmpty();
    assertThat(run.code()).isEqualTo(ExitCode.DONE);
    assertThat(unable.code()).isEqualTo(ExitCode.USAGE);
    assertThat(unable.err()).contains("wampcra does not support the channel binding tls-exporter");
    assertThat(plain.code()).isEqualTo(ExitCode.FAILED);
    assertThat(plain.err()).contains("no channel binding");
  }

  private static String[] with(String[] options, String method) {
    List<String> all = new ArrayList<>(Arrays.asList(options));
    all.add(method);
    return all.toArray(String[]::new);
  }
}
