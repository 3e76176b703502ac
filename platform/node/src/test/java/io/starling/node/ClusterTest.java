package io.starling.node;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.ClientConfig;
import io.starling.client.SessionInfo;
import io.starling.client.SessionListener;
import io.starling.client.WampClient;
import io.starling.kit.testing.HttpAdmin;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.testing.CutLine;
import io.starling.node.testing.HttpGet;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls, sessions, changes and alarms reach all nodes of a running cluster. */
@Timeout(120)
@FullTier
class ClusterTest extends ClusterFixture {

  /** A path of an API that needs no procedure. */
  @Test
  void callsGoFromNodeToNode() throws Exception {
    Node first = start("a", SECRET);
    Node second = start("b", SECRET, "cluster.join=" + address(first));

    try (WampClient callee = client(first);
        WampClient caller = client(second)) {
      callee.register("com.example.add", invocation -> 5).join();
      await()
          .ignoreExceptions()
          .until(() -> caller.call("com.example.add").join().value().equals(5L));
    }
    assertThat(HttpGet.of(admin(second) + "/ready").statusCode()).isEqualTo(200);
    assertThat(HttpGet.of(admin(second) + "/metrics").body())
        .contains("starling_cluster_links 1.0", "starling_cluster_calls_sent_total 1.0");
  }

  @Test
  void everyNodeReportsTheAlarmsOfAllNodes() {
    Node first = start("a", SECRET);
    Node second = start("b", SECRET, "cluster.join=" + address(first));
    try (WampClient onFirst = bootstrap(first);
        WampClient onSecond = bootstrap(second)) {
      onSecond.call("starling.listener.suspend", "http").join();

      await()
          .untilAsserted(
              () ->
                  assertThat(String.valueOf(onFirst.call("starling.alarm.list").join().value()))
                      .containsPattern("name=listener_suspended, [^}]*nodes=\\[b]"));
      assertThat(String.valueOf(onFirst.call("starling.node.status").join().value()))
          .contains("nodes=[a, b]")
          .contains("on b: the listener http accepts no new clients");
    }
  }

  @Test
  void aSessionIsResumedFromAnotherNode() throws Exception {
    Node first = start("a", SECRET, "limits.resume-timeout=30s");
    Node second = start("b", SECRET, "limits.resume-timeout=30s", "cluster.join=" + address(first));
    CompletableFuture<Long> resumed = new CompletableFuture<>();
    SessionListener listener =
        new SessionListener() {
          @Override
          public void resumed(SessionInfo session) {
            resumed.complete(session.id());
          }
        };
    try (CutLine line = new CutLine(URI.create(url(first)).getPort());
        WampClient callee =
            WampClient.connect(
                    ClientConfig.builder(
                            List.of("ws://127.0.0.1:" + line.port() + "/ws", url(second)), "realm1")
                        .resumable()
                        .listener(listener)
                        .build())
                .join();
        WampClient caller = client(first)) {
      callee.register("com.example.add", invocation -> 5).join();
      long session = callee.session().orElseThrow().id();

      line.cut();

      assertThat(resumed.get(60, SECONDS)).isEqualTo(session);
      assertThat(caller.call("com.example.add").join().value()).isEqualTo(5L);
    }
  }

  @Test
  void whatIsChangedOnAnyNodeHoldsOnAll() throws IOException {
    Node first = start("a", SECRET);
    HttpAdmin bootstrap =
        HttpAdmin.basic(first.listeners(), null, "bootstrap", first.bootstrapToken());
    bootstrap.object(
        "POST",
        "/realms/starling.master/users",
        Map.of("username", "ada", "password", "secret", "groups", List.of("administrators")));

    // Without a file, the node would be in development mode, which keeps a bootstrap token.
    Path file = Files.writeString(directory.resolve("b.yaml"), "realms: []");
    ConfigurationSources production = ConfigurationSources.none().withFile(file);
    Node second = start(production, "b", SECRET, "cluster.join=" + address(first));
    Node third = start("c", SECRET, "cluster.join=" + address(first));

    assertThat(second.bootstrapToken()).isNull();
    List<HttpAdmin> all =
        Stream.of(first, second, third)
            .map(node -> HttpAdmin.basic(node.listeners(), null, "ada", "secret"))
            .toList();
    for (int i = 0; i < all.size(); i++) {
      String realm = "com.example.realm" + i;
      all.get(i).object("POST", "/realms", Map.of("uri", realm));
      await()
          .ignoreExceptions()
          .untilAsserted(
              () ->
                  assertThat(all)
                      .allSatisfy(
                          node ->
                              assertThat(node.get("/realms/" + realm).statusCode())
                                  .isEqualTo(200)));
    }
  }

  private static String admin(Node node) {
    return "http://" + node.listeners().get("admin-http").getFirst();
  }
}
