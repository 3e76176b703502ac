package io.starling.distribution.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.NodeInternals;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A node with an empty disk starts while its cluster is down, and its files are outdated. */
@FullTier
class JoinGateTest {

  private static final String MASTER = "starling.master";
  private static final String PASSWORD = "open sesame";
  private static final String POSTPONED = "closed without ABORT";
  private static final int MQTT_SERVER_UNAVAILABLE = 3;
  private static final Map<String, String> HIRED =
      Map.of("username", "hired", "password", PASSWORD);

  private static final String REALMS =
      """
      realms:
        - uri: starling.master
          authmethods: [wampcra]
          users: [{username: root, password: open sesame}]
          grants: [{permissions: [wamp.call], uri: starling., match: prefix, roles: [root]}]
          sources: [{usernames: all, authmethod: wampcra}]
        - uri: shop
          authmethods: [wampcra]
          users: [{username: dismissed, password: open sesame}]
          sources: [{usernames: all, authmethod: wampcra}]
      """;

  private static final String BRIDGE =
      """
      name: %s
      urls: ["ws://%s/ws"]
      realms: [{uri: shop, topics: [{uri: com.%1$s, direction: out}]}]
      """;

  @TempDir private Path folder;

  @Test
  void applicationsAndJobsWaitUntilTheNodeHasJoined() throws Exception {
    try (TestNode centre =
        TestNode.start(folder, "realms: [{uri: shop, security_enabled: false}]")) {
      Path paused = bridgeFile("paused", centre);
      try (TestNode old = start("old", "bridges.files=" + paused)) {
        changeAtRunTime(root(old));
      }

      try (TestNode empty =
          start(
              "empty",
              "node.bootstrap=false",
              "bridges.files=[" + paused + ", " + bridgeFile("added", centre) + "]",
              "listeners.mqtt.type=mqtt",
              "listeners.mqtt.bind=127.0.0.1:0",
              "listeners.mqtt.realm=shop")) {
        assertThatOnlyOperatorsAreServed(empty);

        try (TestNode _ = start("old", "cluster.join=" + address(empty, "cluster"))) {
          await().until(() -> get(empty, "admin-http", "/serving").statusCode() == 200);
          assertThatItAnswersAsTheCluster(empty);
        }
      }
    }
  }

  @Test
  void aNodeThatHasWaitedSinceBeforeTheClusterExistedUndoesNothing() throws Throwable {
    start("late", "node.bootstrap=false").close();
    assertThatALateNodeUndoesNothing(() -> {});
  }

  @Test
  void aFounderThatHasWaitedKeepsItsChangesWhenALoneNodeJoins() throws Throwable {
    start("founder", "node.bootstrap=false").close();
    assertThatALateNodeUndoesNothing(() -> start("late").close());
  }

  @Test
  void aNodeThatServedAloneUnderProtocol9KeepsServingButIsNotReady() throws Exception {
    Path data;
    try (TestNode alone = start("alone")) {
      root(alone).call("starling.user.add", "shop", HIRED).join();
      data = alone.node().dataDirectory();
    }
    Files.writeString(data.resolve("joining"), "");
    Files.writeString(data.resolve("generation"), "empty\n");

    try (TestNode upgraded = start("alone", "node.bootstrap=false")) {
      assertThat(login(upgraded, "shop", "hired")).isEqualTo("welcome");
      root(upgraded).call("starling.user.disable", "shop", "dismissed").join();
      assertThat(get(upgraded, "admin-http", "/serving").body()).contains("joining");
      assertThat(data.resolve("joining")).exists();
    }
  }

  private void assertThatALateNodeUndoesNothing(Executable beforeJoin) throws Throwable {
    try (TestNode founder = start("founder")) {
      root(founder).call("starling.user.disable", "shop", "dismissed").join();
      beforeJoin.execute();

      try (TestNode late = start("late", "cluster.join=" + address(founder, "cluster"))) {
        await().until(() -> get(late, "admin-http", "/ready").statusCode() == 200);
        assertThat(login(late, "shop", "dismissed")).contains("authentication_denied");
      }
    }
  }

  private static void changeAtRunTime(WampClient root) {
    root.call("starling.user.add", "shop", HIRED).join();
    root.call("starling.user.add", MASTER, HIRED).join();
    root.call("starling.user.delete", "shop", "dismissed").join();
    root.call("starling.bridge.pause", "paused").join();
  }

  private static void assertThatOnlyOperatorsAreServed(TestNode node) throws Exception {
    SoftAssertions all = new SoftAssertions();
    all.assertThat(login(node, "shop", "dismissed")).isEqualTo(POSTPONED);
    all.assertThat(login(node, "shop", "hired")).isEqualTo(POSTPONED);
    all.assertThat(login(node, "unknown", "hired")).isEqualTo(POSTPONED);
    all.assertThat(login(node, MASTER, "hired")).isEqualTo(POSTPONED);
    all.assertThat(mqttReturnCode(node)).isEqualTo(MQTT_SERVER_UNAVAILABLE);
    for (String path : List.of("/api/orders", "/graphql", "/mcp/shop")) {
      HttpResponse<String> response = get(node, "http", path);
      all.assertThat(response.statusCode()).as(path).isEqualTo(503);
      all.assertThat(response.headers().firstValue("Retry-After")).isPresent();
    }
    all.assertThat(NodeInternals.isFenced(node.node())).as("jobs are held").isTrue();
    all.assertThat(bridges(node)).isEmpty();
    all.assertThat(get(node, "admin-http", "/live").statusCode()).isEqualTo(200);
    all.assertThat(get(node, "admin-http", "/serving").body()).contains("joining");
    all.assertThat(TestNode.outcome(root(node), "starling.mqtt.session.list", "shop"))
        .startsWith("done");
    all.assertThat(TestNode.outcome(root(node), "starling.user.disable", "shop", "dismissed"))
        .startsWith("starling.error.unavailable [nothing was changed");
    all.assertThat(TestNode.outcome(root(node), "starling.user.get", "shop", "hired"))
        .startsWith("starling.error.unavailable");
    all.assertThat(root(node).call("starling.user.list", "shop").join().kwargs())
        .containsKey("warnings");
    all.assertAll();
  }

  private static void assertThatItAnswersAsTheCluster(TestNode node) throws Exception {
    assertThat(login(node, "shop", "hired")).isEqualTo("welcome");
    assertThat(login(node, "shop", "dismissed")).contains("authentication_denied");
    assertThat(login(node, "unknown", "hired")).contains("no_such_realm");
    assertThat(get(node, "http", "/api/orders").statusCode()).isEqualTo(404);
    assertThat(bridges(node)).hasSize(2);
    assertThat(root(node).call("starling.user.disable", "shop", "hired").join().kwargs())
        .doesNotContainKey("warnings");
    assertThat(TestNode.outcome(root(node), "starling.bridge.status")).contains("state=paused");
    await().until(() -> !NodeInternals.isFenced(node.node()));
  }

  private TestNode start(String name, String... settings) throws IOException {
    return TestNode.start(
        Files.createDirectories(folder.resolve(name)), REALMS, TestNode.clustered(name, settings));
  }

  private Path bridgeFile(String name, TestNode centre) throws IOException {
    return Files.writeString(
        folder.resolve(name + ".yaml"), BRIDGE.formatted(name, address(centre, "http")));
  }

  private static List<?> bridges(TestNode node) {
    return (List<?>) root(node).call("starling.bridge.list").join().value();
  }

  private static WampClient root(TestNode node) {
    return node.join(MASTER, Authentication.wampCra("root", PASSWORD));
  }

  private static String login(TestNode node, String realm, String user) {
    try {
      return node.login(realm, Authentication.wampCra(user, PASSWORD));
    } catch (CompletionException closed) {
      assertThat(closed).hasMessageContaining("waiting for its cluster");
      return POSTPONED;
    }
  }

  private static int mqttReturnCode(TestNode node) throws IOException {
    URI server = URI.create("mqtt://" + address(node, "mqtt"));
    byte[] connect = {0x10, 13, 0, 4, 'M', 'Q', 'T', 'T', 4, 2, 0, 0, 0, 1, 'd'};
    try (Socket socket = new Socket(server.getHost(), server.getPort())) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write(connect);
      return socket.getInputStream().readNBytes(4)[3];
    }
  }

  private static HttpResponse<String> get(TestNode node, String listener, String path)
      throws IOException, InterruptedException {
    URI url = URI.create("http://" + address(node, listener) + path);
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofString());
    }
  }

  private static String address(TestNode node, String listener) {
    return node.node().listeners().get(listener).getFirst();
  }
}
