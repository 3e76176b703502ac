package io.starling.bridge.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node with an empty disk that cannot reach its cluster creates the bridges and consumers of its
 * configuration again. When the stores merge, the cluster's positions and pauses must win.
 */
@Timeout(180)
@FullTier
class EmptyNodeTest {

  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final String CENTRE =
      """
      realms:
        - uri: shop
          security_enabled: false
          event_history: [{uri: com., match: prefix, durable: true}]
      """;
  private static final String SITE =
      CENTRE + "    consumers: [{name: billing, topic: com.sold, procedure: com.bill}]\n";
  private static final String BRIDGE =
      """
      name: centre
      urls: ["ws://%s/ws"]
      realms:
        - uri: shop
          topics: [{uri: com.sold, durable: true}, {uri: com.price, direction: in, durable: true}]
      """;

  @TempDir private Path directory;
  private TestNode centre;

  @BeforeEach
  void startCentre() throws IOException {
    centre = TestNode.start(Files.createDirectory(directory.resolve("centre")), CENTRE);
    String address = centre.node().listeners().get("http").getFirst();
    Files.writeString(directory.resolve("bridge.yaml"), BRIDGE.formatted(address));
  }

  @AfterEach
  void stopCentre() {
    centre.close();
  }

  @Test
  void noBacklogIsSkippedAndNoHistoryIsSentAgain() throws IOException {
    List<Object> sold = follow(centre, "com.sold");
    List<Object> billed = new CopyOnWriteArrayList<>();
    try (TestNode first = start("kept", "a", "cluster.wait=1ms")) {
      exchange(first, "early", sold, billed);
    }
    publish(centre, "com.price", "backlog");

    // The new disk has the name of the node that has run the bridge and the consumer.
    try (TestNode empty = start("empty", "a", "cluster.wait=1ms")) {
      exchange(empty, "isolated", sold, billed);
      try (TestNode returned = start("kept", "b", joining(empty))) {
        List<Object> prices = follow(returned, "com.price");
        await().atMost(PATIENCE).until(() -> prices.contains("backlog"));
        publish(returned, "com.sold", "late");
        await().atMost(PATIENCE).until(() -> sold.contains("late") && billed.contains("late"));
      }
    }

    assertThat(sold).containsOnlyOnce("early");
    assertThat(billed).containsOnlyOnce("early");
  }

  @Test
  void aPauseIsKept() throws IOException {
    try (TestNode first = start("kept", "a", "cluster.wait=1ms")) {
      admin(first, "bridge.pause", "centre");
      admin(first, "consumer.pause", "shop", "billing");
    }

    try (TestNode empty = start("empty", "b", "cluster.wait=1ms");
        TestNode returned = start("kept", "a", joining(empty))) {
      for (TestNode node : List.of(empty, returned)) {
        await()
            .atMost(PATIENCE)
            .until(() -> admin(node, "bridge.status").toString().contains("state=paused"));
        await().atMost(PATIENCE).until(() -> consumer(node).get("paused").equals(true));
      }
    }
  }

  /** Passes an event over the bridge in each direction, and one through the consumer. */
  private void exchange(TestNode site, String value, List<Object> sold, List<Object> billed) {
    join(site).register("com.bill", call -> billed.add(call.args().getFirst())).join();
    publish(site, "com.sold", value);
    await().atMost(PATIENCE).until(() -> sold.contains(value) && billed.contains(value));
    List<Object> prices = follow(site, "com.price");
    publish(centre, "com.price", value);
    await().atMost(PATIENCE).until(() -> prices.contains(value));
    await().atMost(PATIENCE).until(() -> consumer(site).get("pending").equals(0L));
  }

  private TestNode start(String disk, String name, String setting) throws IOException {
    String files = "bridges.files=[" + directory.resolve("bridge.yaml") + "]";
    Path folder = Files.createDirectories(directory.resolve(disk));
    return TestNode.start(folder, SITE, TestNode.clustered(name, files, setting));
  }

  private static String joining(TestNode other) {
    return "cluster.join=" + other.node().listeners().get("cluster").getFirst();
  }

  private static Map<?, ?> consumer(TestNode node) {
    return (Map<?, ?>) admin(node, "consumer.get", "shop", "billing");
  }

  private static Object admin(TestNode node, String procedure, Object... args) {
    try (WampClient root = node.administrator()) {
      return root.call("starling." + procedure, args).join().value();
    }
  }

  private static WampClient join(TestNode node) {
    return node.join("shop", Authentication.anonymous());
  }

  private static void publish(TestNode node, String topic, String value) {
    join(node).publish(PublishRequest.to(topic).withArgs(value).withAcknowledge()).join();
  }

  private static List<Object> follow(TestNode node, String topic) {
    List<Object> values = new CopyOnWriteArrayList<>();
    join(node)
        .subscribe(SubscribeRequest.to(topic).withAfter("earliest"), it -> values.add(it.value()))
        .join();
    return values;
  }
}
