package io.starling.crossbar.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.AbortException;
import io.starling.client.ClientConfig;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.kit.testing.HttpApi;
import io.starling.node.Node;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.node.testing.Commands;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.testing.QuickTier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports a Crossbar.io configuration with the command, and runs a node with the output. */
@FullTier
class CrossbarImportTest {

  private static final String ORIGINAL =
      """
      version: 2
      workers:
      - type: router
        realms:
        - name: shop
          store:
            type: memory
            event-history: [{uri: shop.news}]
            call-queue: [{uri: shop.queued}]
          roles:
          - name: anonymous
            permissions:
            - {uri: shop., match: prefix, allow: {call: true}}
            - {uri: shop.admin., match: prefix, allow: {call: false}}
            - {uri: shop.admin.status, match: exact, allow: {call: true}}
          - name: backend
            permissions:
            - {uri: shop.*, allow: {register: true}}
          - {name: guarded, authorizer: shop.authorize}
        transports:
        - type: web
          endpoint: {type: tcp, port: 8080}
          paths:
            /: {type: static, directory: ../web}
            ws: {type: websocket}
            lp: {type: longpoll}
            call: {type: caller, realm: shop, role: anonymous}
            inside:
              type: websocket
              auth:
                anonymous: {type: static, role: guarded}
                ticket: {type: static, principals: {backend: {ticket: abc, role: backend}}}
                wampcra:
                  type: static
                  users:
                    ann: {secret: pässword, salt: s, iterations: 100, keylen: 16, role: anonymous}
                    backend: {secret: unsalted, role: backend}
      """;

  @TempDir Path directory;
  private Path file;

  @BeforeEach
  void writeOriginal() throws IOException {
    Files.writeString(
        Files.createDirectory(directory.resolve("web")).resolve("index.html"), "home");
    file = Files.createDirectory(directory.resolve(".crossbar")).resolve("config.yaml");
    Files.writeString(file, ORIGINAL);
  }

  @Test
  @QuickTier
  void clientsKeepTheirLoginsPermissionsAndPaths() throws IOException {
    Node node = startImported();
    String address = node.listeners().get("web-8080").getFirst();
    try (WampClient backend = join(address, "/inside", Authentication.ticket("backend", "abc"));
        WampClient visitor = join(address, "/ws", Authentication.anonymous());
        WampClient guarded = join(address, "/inside", Authentication.anonymous());
        WampClient ann = join(address, "/inside", Authentication.wampCra("ann", "pässword"))) {
      for (String procedure : List.of("shop.echo", "shop.admin.reset", "shop.admin.status")) {
        backend.register(procedure, call -> call.args().getFirst()).join();
      }
      backend
          .register("shop.authorize", call -> call.args().get(1).equals("shop.admin.reset"))
          .join();

      assertThat(TestNode.outcome(visitor, "shop.admin.status", 1)).isEqualTo("done[1]");
      assertThat(TestNode.outcome(visitor, "shop.admin.reset", 1)).contains("not_authorized");
      assertThat(TestNode.outcome(ann, "shop.echo", 1)).isEqualTo("done[1]");
      assertThat(TestNode.outcome(guarded, "shop.admin.reset", 1)).isEqualTo("done[1]");
      assertThat(TestNode.outcome(guarded, "shop.echo", 1)).contains("not_authorized");
      assertThat(TestNode.outcome(backend, "shop.admin.reset", 1)).contains("not_authorized");
      var queued = visitor.call("shop.queued", 2);
      assertThat(TestNode.outcome(visitor, "shop.echo", 1)).isEqualTo("done[1]");
      backend.register("shop.queued", call -> call.args().getFirst()).join();
      assertThat(queued.join().args()).hasToString("[2]");
      join(address, "/inside", Authentication.wampCra("backend", "unsalted")).close();
      assertRefused(address, "/ws", Authentication.ticket("backend", "abc"));
      assertRefused(address, "/inside", Authentication.ticket("backend", "unsalted"));
      assertRefused(address, "/inside", Authentication.wampCra("backend", "abc"));

      HttpApi http = new HttpApi(Map.of("http", List.of(address)));
      String args = "\"args\":[\"" + "x".repeat(200_000) + "\"]}";
      assertThat(http.told("GET", "/", "")).isEqualTo("200 home");
      assertThat(http.told("POST", "/call", "{\"procedure\":\"shop.echo\"," + args))
          .isEqualTo("200 {" + args);
    } finally {
      node.drain();
    }
  }

  @Test
  void longPollHasItsOwnLoginsNextToWebSockets() throws IOException {
    Node node = startImported();
    try {
      HttpApi http = new HttpApi(Map.of("http", node.listeners().get("web-8080")));
      String opened = http.send("POST", "/lp/open", "{\"protocols\":[\"wamp.2.json\"]}").body();
      String transport = "/lp/" + ((Map<?, ?>) Json.read(opened)).get("transport");

      assertThat(http.told("POST", transport + "/send", "[1,\"shop\",{\"roles\":{\"caller\":{}}}]"))
          .isEqualTo("204");
      assertThat(http.told("POST", transport + "/receive", ""))
          .startsWith("200 [2,")
          .contains("\"authrole\":\"anonymous\"");
    } finally {
      node.drain();
    }
  }

  @Test
  void theExitCodeShowsWhetherEverythingWasConverted() throws IOException {
    Files.writeString(file, ORIGINAL + "- {type: guest, executable: node, arguments: [app.js]}\n");
    assertThat(run()).startsWith("1 ").contains("realms:", "node app.js", "--partial");
    assertThat(Commands.offline("import", "crossbar", "--partial", file.toString()))
        .startsWith("0 ");

    Files.writeString(file, "workers: 3");
    assertThat(run()).startsWith("2 ").doesNotContain("listeners");
  }

  @Test
  void anotherEncodingGivesTheSameOutputOrNamesTheCause() throws IOException {
    String expected = run();

    Files.writeString(file, "\uFEFF" + ORIGINAL.replace("\n", "\r\n"));
    assertThat(run()).isEqualTo(expected);
    Files.writeString(file, ORIGINAL, StandardCharsets.UTF_16);
    assertThat(run()).isEqualTo(expected);
    Files.writeString(file, ORIGINAL, StandardCharsets.ISO_8859_1);
    assertThat(run()).contains("not UTF-8").doesNotContain("listeners");
  }

  private String run() {
    return Commands.offline("import", "crossbar", file.toString());
  }

  private Node startImported() throws IOException {
    String output = run();
    assertThat(output).startsWith("0 ");
    String yaml = output.substring(2).replaceAll("(?m)^.*: note: .*$", "");
    ConfigurationSources sources =
        ConfigurationSources.none()
            .withFile(Files.writeString(directory.resolve("starling.yaml"), yaml))
            .withSettings(
                List.of(
                    "listeners.web-8080.bind=127.0.0.1:0",
                    "listeners.admin-http.bind=127.0.0.1:0"));
    return Node.start(Configurations.load(sources), "test");
  }

  private static void assertRefused(String address, String path, Authentication login) {
    assertThatThrownBy(() -> join(address, path, login)).hasCauseInstanceOf(AbortException.class);
  }

  private static WampClient join(String address, String path, Authentication login) {
    return WampClient.connect(config(address, path, login)).join();
  }

  private static ClientConfig config(String address, String path, Authentication login) {
    return ClientConfig.builder("ws://" + address + path, "shop").authentication(login).build();
  }

  @Test
  void aStaticFolderThatWouldServeTheConfigurationIsNotConverted() throws IOException {
    Files.writeString(file, ORIGINAL.replace("../web", "."));
    assertThat(run())
        .startsWith("1 ")
        .contains("contains the configuration")
        .doesNotContain("gateway:");

    Files.writeString(file, ORIGINAL.replace("../web", ".."));
    assertThat(run()).as(".crossbar is hidden").startsWith("0 ").contains("gateway:");
  }

  @Test
  void aClientWithTheMetaApiCannotKillATrustedSession() throws IOException {
    Files.writeString(
        file,
        ORIGINAL
            .replace("uri: shop., match", "uri: wamp., match")
            .replace("role: backend", "role: trusted"));
    Node node = startImported();
    String address = node.listeners().get("web-8080").getFirst();
    try (WampClient backend = join(address, "/inside", Authentication.ticket("backend", "abc"));
        WampClient visitor = join(address, "/ws", Authentication.anonymous())) {
      assertThat(
              TestNode.outcome(visitor, "wamp.session.kill", backend.session().orElseThrow().id()))
          .contains("not_authorized");
      assertThat(TestNode.outcome(visitor, "wamp.session.kill_by_authrole", "trusted"))
          .isEqualTo("done[0]");
      assertThat(
              TestNode.outcome(backend, "wamp.session.kill", visitor.session().orElseThrow().id()))
          .startsWith("done");
    } finally {
      node.drain();
    }
  }

  @Test
  void aStaticFolderNeverServesTheNodesOwnSecrets() throws IOException {
    Path secret = Files.writeString(directory.resolve("token.txt"), "open sesame");
    Files.createSymbolicLink(directory.resolve("link.txt"), secret);
    String settings =
        "gateway: {files: [{path: /, directory: '%s'}]}\nsecrets: {token: {file: '%s'}}\n"
            .formatted(directory, secret);
    try (TestNode node = TestNode.start(directory, settings)) {
      HttpApi http = new HttpApi(node.node().listeners());

      assertThat(http.told("GET", "/web/", "")).isEqualTo("200 home");
      for (String name :
          List.of("starling.yaml", "token.txt", "link.txt", "data/bootstrap-token")) {
        assertThat(directory.resolve(name)).exists();
        assertThat(http.told("GET", "/" + name, "")).as(name).startsWith("404");
      }
    }
  }
}
