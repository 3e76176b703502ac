package io.starling.node;

import io.starling.client.ClientConfig;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.testing.HttpAdmin;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Starts real nodes of one cluster in the test's process, and stops them after each test. */
abstract class ClusterFixture {
  static final String SECRET = "0123456789abcdef";

  @TempDir Path directory;
  final Deque<Node> nodes = new ArrayDeque<>();

  @AfterEach
  void stop() {
    nodes.forEach(Node::drain);
  }

  static HttpAdmin administrator(Node node) {
    return HttpAdmin.basic(
        node.listeners(), null, "bootstrap", String.valueOf(node.bootstrapToken()));
  }

  Node start(String name, String secret, String... more) {
    return start(ConfigurationSources.none(), name, secret, more);
  }

  Node start(ConfigurationSources sources, String name, String secret, String... more) {
    List<String> settings =
        new ArrayList<>(
            List.of(
                "node.name=" + name,
                "node.data-dir=" + directory.resolve(name),
                "security.pbkdf-iterations=5000",
                "security.argon-memory=1MiB",
                "cluster.name=test",
                "cluster.secret=" + secret,
                "listeners.http.bind=127.0.0.1:0",
                "listeners.admin-http.bind=127.0.0.1:0",
                "listeners.cluster.bind=127.0.0.1:0",
                "listeners.raw-tcp.enabled=false"));
    settings.addAll(List.of(more));
    Node node = Node.start(Configurations.load(sources.withSettings(settings)), "test");
    nodes.push(node);
    return node;
  }

  static String address(Node node) {
    return node.listeners().get("cluster").getFirst();
  }

  static String url(Node node) {
    return "ws://" + node.listeners().get("http").getFirst() + "/ws";
  }

  static WampClient bootstrap(Node node) {
    return WampClient.connect(
            ClientConfig.builder(url(node), "starling.master")
                .authentication(
                    Authentication.wampCra("bootstrap", String.valueOf(node.bootstrapToken())))
                .build())
        .join();
  }

  static WampClient client(Node node) {
    return WampClient.connect(url(node), "realm1").join();
  }
}
