package io.starling.kafka.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.kafka.SlowSubscriber;
import io.starling.kafka.TestBroker;
import io.starling.kit.testing.HttpAdmin;
import io.starling.node.Node;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.testing.LongTier;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes of a cluster, of which one reads the only partition that has records. */
@Timeout(240)
@LongTier
class KafkaClusterTest {

  private static final int RECORDS = 100;
  private static final String FILLING = "x".repeat(100_000);

  private static final Map<String, Object> RULES =
      Map.of(
          "id",
          "cluster",
          "consumers",
          List.of(
              Map.of(
                  "topics",
                  List.of("cluster"),
                  "start",
                  "earliest",
                  "encoding",
                  "text",
                  "action",
                  Map.of("realm", "realm1", "topic", "com.feed"))));

  @TempDir private Path directory;
  private final TestBroker broker = TestBroker.shared();
  private final Deque<Node> nodes = new ArrayDeque<>();

  @AfterEach
  void stop() {
    nodes.forEach(Node::drain);
  }

  /** The records take more than the queues of sessions and the buffers of connections. */
  @Test
  void subscribersOfAllNodesWhoReadSlowlyGetAllRecordsInOrder() {
    Node first = start("a");
    Node second = start("b", "cluster.join=" + first.listeners().get("cluster").getFirst());
    try (SlowSubscriber one = subscribe(first);
        SlowSubscriber other = subscribe(second)) {
      broker.write("cluster", IntStream.range(0, RECORDS).mapToObj(i -> i + FILLING));
      HttpAdmin administrator = administrator(first);
      administrator.object("POST", "/kafka", RULES);
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> nodes.stream().anyMatch(KafkaClusterTest::isHeldUp));

      for (int i = 0; i < RECORDS; i++) {
        assertThat(one.next()).isEqualTo(i + FILLING);
        assertThat(other.next()).isEqualTo(i + FILLING);
      }
    }
  }

  private static boolean isHeldUp(Node node) {
    return administrator(node).get("/services/kafka_status").body().contains("held up by slow");
  }

  private static HttpAdmin administrator(Node node) {
    return HttpAdmin.basic(
        node.listeners(), null, "bootstrap", String.valueOf(node.bootstrapToken()));
  }

  private static SlowSubscriber subscribe(Node node) {
    return new SlowSubscriber(
        URI.create("tcp://" + node.listeners().get("raw-tcp").getFirst()), "com.feed");
  }

  private Node start(String name, String... more) {
    List<String> settings =
        new ArrayList<>(
            List.of(
                "node.name=" + name,
                "node.data-dir=" + directory.resolve(name),
                "cluster.name=test",
                "cluster.secret=0123456789abcdef",
                "kafka.clients.default.brokers=" + broker.address(),
                "limits.outbound-soft=256KiB",
                "listeners.http.bind=127.0.0.1:0",
                "listeners.admin-http.bind=127.0.0.1:0",
                "listeners.cluster.bind=127.0.0.1:0",
                "listeners.raw-tcp.bind=127.0.0.1:0"));
    settings.addAll(List.of(more));
    Node node =
        Node.start(Configurations.load(ConfigurationSources.none().withSettings(settings)), "test");
    nodes.push(node);
    return node;
  }
}
