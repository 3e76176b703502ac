package io.starling.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.ClientConfig;
import io.starling.client.ConnectionException;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.node.config.EffectiveConfiguration;
import io.starling.node.host.DataDirectory;
import io.starling.node.host.NodeException;
import io.starling.node.testing.HttpGet;
import io.starling.testing.QuickTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@QuickTier
class NodeTest {
  @TempDir private Path directory;
  private final List<Node> nodes = new ArrayList<>();

  @AfterEach
  void stop() {
    nodes.forEach(Node::drain);
  }

  @Test
  void adminListenerTellsThatTheNodeIsThereAndReady() throws Exception {
    Node node = start();

    assertThat(get(node, "/ping").body()).isEqualTo("pong\n");
    assertThat(get(node, "/live").statusCode()).isEqualTo(200);
    assertThat(get(node, "/ready"))
        .satisfies(
            ready -> assertThat(ready.statusCode()).isEqualTo(200),
            ready -> assertThat(ready.body()).isEqualTo("ready\n"));
    assertThat(get(node, "/serving").statusCode()).isEqualTo(200);
    assertThat(get(node, "/other").statusCode()).isEqualTo(404);
  }

  @Test
  void clientRealmsIncludeThoseCreatedAtRunTime() throws Exception {
    Node node = start();
    try (WampClient administrator = administrator(node)) {
      administrator.call("starling.realm.create", Map.of("uri", "shop")).join();
    }

    assertThat(node.clientRealms()).isEqualTo(Map.of("realm1", true, "shop", false));
  }

  @Test
  void suspendedNodeKeepsItsClientsAndRefusesNewOnes() throws Exception {
    Node node = start();
    String address = node.listeners().get("http").getFirst();
    String url = "ws://" + address + "/ws";
    try (WampClient client = WampClient.connect(url, "realm1").join();
        WampClient administrator = administrator(node)) {
      client.register("com.example.add", invocation -> 3).join();

      assertThat(administrator.call("starling.listener.suspend").join().args().toString())
          .contains("name=http, state=suspended", "name=raw-tcp, state=suspended");

      assertThatThrownBy(() -> WampClient.connect(url, "realm1").join())
          .hasCauseInstanceOf(ConnectionException.class);
      assertThat(client.call("com.example.add", 1, 2).join().args()).containsExactly(3L);
      assertThat(get(node, "/ready"))
          .satisfies(
              ready -> assertThat(ready.statusCode()).isEqualTo(503),
              ready ->
                  assertThat(ready.body())
                      .startsWith("suspended\nhttp was suspended by an administrator at 20"));
      assertThat(get(node, "/serving").statusCode()).isEqualTo(503);
      assertThat(get(node, "/metrics").body())
          .contains("starling_node_ready 0", "starling_node_serving 0");
      try (WampClient another = administrator(node)) {
        another.call("starling.listener.resume").join();
      }
      assertThat(get(node, "/ready").body()).isEqualTo("ready\n");
      assertThat(node.listeners().get("http")).containsExactly(address);
      WampClient.connect(url, "realm1").join().close();
    }
  }

  @Test
  void nodeIsReadyWhileAnotherListenerTakesClients() throws Exception {
    Node node = start();
    try (WampClient administrator = administrator(node)) {
      administrator.call("starling.listener.suspend", "raw-tcp").join();

      assertThat(get(node, "/ready").statusCode()).isEqualTo(200);
      assertThat(get(node, "/ready").body()).startsWith("ready\nraw-tcp was suspended");
      await()
          .untilAsserted(
              () ->
                  assertThat(administrator.call("starling.alarm.list").join().args().toString())
                      .contains("listener_suspended"));
      assertThatThrownBy(() -> administrator.call("starling.listener.suspend", "admin-http").join())
          .hasMessageContaining("unknown client listener 'admin-http'; choose from http, raw-tcp");
    }
  }

  @Test
  void suspendedListenerStaysSoWhenItsAddressIsTaken() throws Exception {
    Node node = start();
    String[] address = node.listeners().get("http").getFirst().split(":", -1);
    try (WampClient administrator = administrator(node)) {
      administrator.call("starling.listener.suspend", "http").join();
      try (ServerSocket _ =
          new ServerSocket(Integer.parseInt(address[1]), 1, InetAddress.getLoopbackAddress())) {
        assertThatThrownBy(() -> administrator.call("starling.listener.resume").join())
            .hasMessageContaining("http stays suspended: cannot listen on");
      }
      administrator.call("starling.listener.resume").join();
      assertThat(node.listeners()).containsKey("http");
    }
  }

  @Test
  void onlyAdministratorsOfAllRealmsGetInByTheAdminListener() {
    String url = "ws://" + start().listeners().get("admin-http").getFirst() + "/ws";
    assertThatThrownBy(() -> WampClient.connect(url, "realm1").join())
        .hasMessageContaining("wamp.error.no_such_realm");
  }

  /** Joins the master realm by the admin listener. */
  private static WampClient administrator(Node node) {
    return WampClient.connect(
            ClientConfig.builder(
                    "ws://" + node.listeners().get("admin-http").getFirst() + "/ws",
                    "starling.master")
                .authentication(
                    Authentication.wampCra(
                        "bootstrap", Objects.requireNonNull(node.bootstrapToken())))
                .build())
        .join();
  }

  @Test
  void metricsCountWhatHappens() throws Exception {
    Node node = start();
    String url = "ws://" + node.listeners().get("http").getFirst() + "/ws";
    try (WampClient client = WampClient.connect(url, "realm1").join()) {
      client.register("com.example.add", invocation -> 3).join();
      client.call("com.example.add", 1, 2).join();

      assertThat(get(node, "/metrics").body())
          .contains(
              "starling_sessions 1.0",
              "starling_calls_total 1.0",
              "starling_registrations{realm=\"realm1\"} 1.0",
              "starling_build{version=\"test\"} 1.0",
              "jvm_memory_used_bytes");
    }
  }

  @Test
  void metricsCanBeSwitchedOff() throws Exception {
    assertThat(get(start("metrics.enabled=false"), "/metrics").statusCode()).isEqualTo(404);
  }

  @Test
  void unixSocketIsListenedOn() {
    Path socket = directory.resolve("starling.sock");

    Node node = start("listeners.raw-unix.bind=" + socket);

    assertThat(node.listeners()).containsEntry("raw-unix", List.of(socket.toString()));
    try (WampClient client = WampClient.connect("rs+unix://" + socket, "realm1").join()) {
      assertThat(client.session()).isPresent();
    }
  }

  @Test
  void listenerThatIsSwitchedOffIsNotOpened() {
    assertThat(start("listeners.raw-tcp.enabled=false").listeners()).doesNotContainKey("raw-tcp");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "limits={message-size: 64MiB, outbound-hard: 64MiB}",
        "limits.idle-timeout=1m",
        "listeners.https={bind: '127.0.0.1:0', tls: {development-certificate: true, versions:"
            + " [TLSv1.3]}}",
        "listeners.https={bind: '127.0.0.1:0', tls: {development-certificate: true,"
            + " reload-interval: off}}",
        "listeners.https={bind: '127.0.0.1:0', tls: {development-certificate: true,"
            + " engine: openssl}}",
        "listeners.http={trusted-proxies: [127.0.0.1], proxy-protocol: optional}",
      })
  void everyAllowedValueWorks(String setting) {
    assertThat(start(setting).listeners()).containsKey("http");
  }

  @Test
  void socketHasThePermissionsThatAreConfigured() throws IOException {
    Path socket = directory.resolve("x.sock");
    start("listeners.raw-unix={bind: " + socket + ", socket-mode: '0600'}");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket)))
        .isEqualTo("rw-------");
  }

  @Test
  void afterAFailureTheFolderIsFree() {
    Node first = start();
    String taken = first.listeners().get("http").getFirst();
    Path other = directory.resolve("other");
    EffectiveConfiguration same =
        configuration("node.data-dir=" + other, "listeners.http.bind=" + taken);

    assertThatThrownBy(() -> Node.start(same, "test"))
        .isInstanceOf(NodeException.class)
        .hasMessageContaining("listener http")
        .hasMessageContaining(taken);
    DataDirectory.open(other).close();
  }

  private Node start(String... settings) {
    Node node = Node.start(configuration(settings), "test");
    nodes.add(node);
    return node;
  }

  private EffectiveConfiguration configuration(String... settings) {
    List<String> all =
        new ArrayList<>(
            List.of(
                "node.data-dir=" + directory.resolve("data"),
                "transport.loops=2",
                "listeners.http.bind=127.0.0.1:0",
                "listeners.admin-http.bind=127.0.0.1:0",
                "listeners.raw-tcp.bind=127.0.0.1:0"));
    all.addAll(List.of(settings));
    return Configurations.load(ConfigurationSources.none().withSettings(all));
  }

  private static HttpGet get(Node node, String path) throws IOException {
    return HttpGet.of("http://" + node.listeners().get("admin-http").getFirst() + path);
  }
}
