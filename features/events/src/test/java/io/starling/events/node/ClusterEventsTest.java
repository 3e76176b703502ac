package io.starling.events.node;

import static io.starling.node.NodeInternals.awaitSpread;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.kit.testing.HttpAdmin;
import io.starling.node.Node;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Retained events and histories in a cluster. */
@Timeout(120)
@FullTier
class ClusterEventsTest {

  @TempDir private Path directory;
  private final Deque<Node> nodes = new ArrayDeque<>();

  @AfterEach
  void stop() {
    nodes.forEach(Node::drain);
  }

  @Test
  void aRetainedEventOutlivesItsNodeAndIsOnANewOneAtOnce() {
    Node first = start("a");
    Node second = start("b", "cluster.join=" + address(first));
    try (WampClient publisher = client(second)) {
      publisher
          .publish(
              PublishRequest.to("com.example.state")
                  .withArgs(List.of("on"))
                  .withRetain()
                  .withAcknowledge())
          .join();
    }
    Node third = start("c", "cluster.join=" + address(first));
    assertThat(retained(third)).isEqualTo("on");

    nodes.remove(second);
    second.drain();
    assertThat(retained(first)).isEqualTo("on");
  }

  private static Object retained(Node node) {
    CompletableFuture<Object> event = new CompletableFuture<>();
    try (WampClient subscriber = client(node)) {
      subscriber
          .subscribe(
              SubscribeRequest.to("com.example.state").withRetained(),
              got -> event.complete(got.args().getFirst()))
          .join();
      return event.join();
    }
  }

  @Test
  void aHistoryIsSetReadAndClearedOnAllNodes() {
    Node first = start("a");
    Node second = start("b", "cluster.join=" + address(first));
    String path = "/realms/realm1/histories";
    assertThat(administrator(first).tells("PUT", path, Map.of("uri", "com.log")))
        .startsWith("200 ");
    awaitSpread(first, second);
    assertThat(administrator(second).get(path + "/com.log").statusCode()).isEqualTo(200);
    for (Node node : List.of(first, second)) {
      try (WampClient client = client(node)) {
        client.publish(PublishRequest.to("com.log").withAcknowledge()).join();
      }
    }

    assertThat(administrator(first).object("GET", path + "/com.log", null).get("stored_events"))
        .isEqualTo(2L);
    assertThat(administrator(second).tells("DELETE", path + "/com.log/events", null))
        .isEqualTo("200 2");
    assertThat(administrator(first).object("GET", path + "/com.log", null).get("stored_events"))
        .isEqualTo(0L);
  }

  /** Starts a node in development mode, which has the open realm {@code realm1}. */
  private Node start(String name, String... more) {
    List<String> settings = new ArrayList<>(List.of(TestNode.clustered(name, more)));
    settings.addAll(
        List.of(
            "node.data-dir=" + directory.resolve(name),
            "security.pbkdf-iterations=5000",
            "security.argon-memory=1MiB",
            "listeners.http.bind=127.0.0.1:0",
            "listeners.admin-http.bind=127.0.0.1:0",
            "listeners.raw-tcp.enabled=false"));
    Node node =
        Node.start(Configurations.load(ConfigurationSources.none().withSettings(settings)), "test");
    nodes.push(node);
    return node;
  }

  private static String address(Node node) {
    return node.listeners().get("cluster").getFirst();
  }

  private static WampClient client(Node node) {
    String url = "ws://" + node.listeners().get("http").getFirst() + "/ws";
    return WampClient.connect(url, "realm1").join();
  }

  private static HttpAdmin administrator(Node node) {
    return HttpAdmin.basic(
        node.listeners(), null, "bootstrap", String.valueOf(node.bootstrapToken()));
  }
}
