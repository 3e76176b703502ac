package io.starling.kafka;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.administration.backup.Backup;
import io.starling.administration.backup.CombinedArchive;
import io.starling.client.ClientConfig;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.kafka.feature.KafkaProvider;
import io.starling.kit.BackupLoad;
import io.starling.kit.testing.HttpAdmin;
import io.starling.node.Node;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.security.sealing.KeyRing;
import io.starling.security.sealing.SealingCodec;
import io.starling.store.log.JournalKeys;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Node b has spooled events while Kafka is unreachable, and an operator removes it. */
@Timeout(240)
@FullTier
class SpoolLifecycleTest {

  private static final String AT_RISK = "has 100 items that only b";

  @TempDir private Path directory;

  private final List<Node> nodes = new ArrayList<>();
  private final String topic = "spooled-" + UUID.randomUUID();
  private LateBroker broker;
  private Node a;
  private Node b;
  private String connection = "default";

  @BeforeEach
  void spoolEvents() throws IOException {
    broker = new LateBroker();
    a = start("a", "a");
    Map<String, Object> rule =
        Map.of(
            "match",
            Map.of("realm", "realm1", "topic", "com.feed"),
            "action",
            Map.of("topic", topic, "value", "{{event.args}}"));
    administrator().object("POST", "/kafka", Map.of("id", "feed", "subscriptions", List.of(rule)));
    b = start("b", "b");
    String url = "ws://" + b.listeners().get("http").getFirst() + "/ws";
    try (WampClient client =
        WampClient.connect(ClientConfig.builder(url, "realm1").build()).join()) {
      for (int i = 0; i < 100; i++) {
        client.publish(PublishRequest.to("com.feed").withArgs(i).withAcknowledge()).join();
      }
    }
    awaitText("/cluster/data", AT_RISK);
  }

  @AfterEach
  void stopAll() throws IOException {
    nodes.forEach(Node::drain);
    broker.close();
  }

  @Test
  void theNodeLeavesOnlyOnceKafkaHasItsEvents() {
    assertThat(leave()).startsWith("400").contains(AT_RISK);

    broker.start();

    await().atMost(Duration.ofMinutes(2)).until(() -> leave().startsWith("200"));
    try (OtherSide kafka = new OtherSide(TestBroker.shared().address())) {
      assertThat(kafka.read(topic, 100)).hasSize(100);
    }
  }

  @Test
  void theStoppedNodeIsForgottenOnlyByForceWhichCountsItsEvents() {
    stopB();

    assertThat(administrator().tells("DELETE", "/cluster/members/b", null))
        .startsWith("400")
        .contains("at least 100 items");
    assertThat(administrator().tells("DELETE", "/cluster/members/b?force=true", null))
        .startsWith("200");
    awaitText("/alarms", "100 with the cause node_removed");
  }

  @Test
  void theNodeCountsItsEventsWhenItReturnsWithAnEmptyDisk() {
    stopB();

    start("b", "empty");

    awaitText("/alarms", "100 with the cause spool_lost");
  }

  @Test
  void theNodeCountsWhatItCutsOffADamagedSpool() throws IOException {
    stopB();
    try (Stream<Path> files = Files.walk(directory.resolve("b/kafka"))) {
      for (Path file :
          files.filter(it -> it.getFileName().toString().startsWith("log-")).toList()) {
        Files.writeString(
            file, Files.readString(file, ISO_8859_1).replace("[40]", "[41]"), ISO_8859_1);
      }
    }

    start("b", "b");

    awaitText("/alarms", "60 with the cause damaged");
  }

  @Test
  void aSpoolCountsAfterItsConnectionWasRemoved() {
    stopB();
    connection = "other";

    start("b", "b");

    awaitText("/cluster/data", AT_RISK);
    assertThat(leave()).startsWith("400").contains("not in kafka.clients");
  }

  @Test
  void aBackupRestoresTheSpoolOfAnotherNode() throws IOException {
    await().until(() -> Long.valueOf(100).equals(backUp().get("kafka_events")));
    Path file = directory.resolve("a/backups").resolve((String) backUp().get("filename"));
    stopB();
    assertThat(backUp().toString()).contains("a Kafka spool on b is missing");

    BackupLoad.Reader archives =
        (name, sink) ->
            Backup.readEvents(
                file, new SealingCodec(KeyRing.EMPTY), CombinedArchive.select(name, sink));
    Path data = directory.resolve("restored");
    KafkaProvider provider = new KafkaProvider();
    assertThat(
            provider.restore(
                new BackupLoad(data, false, Map.of("realm1", 0), JournalKeys.NONE, archives)))
        .isEmpty();
    provider.restore(
        new BackupLoad(data, false, Map.of("starling.master", 0), JournalKeys.NONE, archives));
    broker.start();
    start("c", "restored");

    try (OtherSide kafka = new OtherSide(TestBroker.shared().address())) {
      assertThat(kafka.read(topic, 100)).hasSize(100);
    }
  }

  private Map<?, ?> backUp() {
    return administrator()
        .object(
            "POST", "/backups", Map.of("filename", UUID.randomUUID().toString(), "events", true));
  }

  private void stopB() {
    nodes.remove(b);
    b.drain();
    awaitText("/cluster/members", "down");
    awaitText("/cluster/data", "at least 100 items");
  }

  private String leave() {
    return administrator().tells("POST", "/cluster/leave?node=b", null);
  }

  private void awaitText(String path, String text) {
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(300))
        .untilAsserted(() -> assertThat(administrator().get(path).body()).contains(text));
  }

  private HttpAdmin administrator() {
    return HttpAdmin.basic(a.listeners(), null, "bootstrap", String.valueOf(a.bootstrapToken()));
  }

  private Node start(String name, String disk) {
    List<String> settings =
        new ArrayList<>(
            List.of(
                "node.name=" + name,
                "node.data-dir=" + directory.resolve(disk),
                "cluster.name=test",
                "cluster.secret=0123456789abcdef",
                "kafka.clients." + connection + ".brokers=" + broker.address()));
    Stream.of("http", "admin-http", "cluster", "raw-tcp")
        .forEach(listener -> settings.add("listeners." + listener + ".bind=127.0.0.1:0"));
    if (a != null) {
      settings.add("cluster.join=" + a.listeners().get("cluster").getFirst());
    }
    nodes.add(
        Node.start(
            Configurations.load(ConfigurationSources.none().withSettings(settings)), "test"));
    return nodes.getLast();
  }
}
