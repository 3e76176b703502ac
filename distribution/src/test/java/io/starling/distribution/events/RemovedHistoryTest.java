package io.starling.distribution.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Events that consumers and bridges lose with a history are counted, and raise an alarm. */
@Timeout(180)
@FullTier
class RemovedHistoryTest {

  private static final String TOPIC = "com.shop.sold";
  private static final String NARROW = "{uri: com.shop.sold, durable: true}";
  private static final String WIDE_IN_FILE = "{uri: com.shop., match: prefix, durable: true}";
  private static final Map<String, ?> WIDE =
      Map.of("uri", "com.shop.", "match", "prefix", "durable", true);

  @TempDir private Path directory;
  private TestNode node;
  private WampClient root;
  private WampClient client;

  private void start(String... histories) throws IOException {
    start(directory, new String[0], histories);
  }

  private void start(Path folder, String[] settings, String... histories) throws IOException {
    String realms =
        "realms: [{uri: shop, security_enabled: false, event_history: "
            + List.of(histories)
            + "}]\n";
    node = TestNode.start(Files.createDirectories(folder), realms, settings);
    root = node.administrator();
    client = node.join("shop", Authentication.anonymous());
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void eventsWithoutAHistoryAreCountedUntilThereIsOneAgain() throws IOException {
    start(NARROW);
    addReaders();
    admin("history.delete", "shop", TOPIC);
    publish(TOPIC, 2);
    publish("com.shop.other", 1);
    awaitLosses(Map.of("consumer billing: no_history", 2L, "bridge centre: no_history", 2L));

    stop();
    start(NARROW);
    publish(TOPIC, 1);
    admin("history.set", "shop", WIDE);
    publish(TOPIC, 4);
    awaitLosses(Map.of("consumer billing: no_history", 3L, "bridge centre: no_history", 3L));
  }

  @Test
  void theBacklogOfAHistoryThatIsPrunedByForceIsCounted() throws IOException {
    start(NARROW);
    publish(TOPIC, 1);
    addReaders();
    publish(TOPIC, 3);
    admin("history.set", "shop", WIDE);
    publish(TOPIC, 2);

    pruneNarrow();

    awaitLosses(
        Map.of("consumer billing: history_removed", 3L, "bridge centre: history_removed", 3L));
  }

  @Test
  void eventsForABridgeThatIsLoadedWithoutAHistoryAreCounted() throws IOException {
    start();
    addBridge();
    publish(TOPIC, 2);

    awaitLosses(Map.of("bridge centre: no_history", 2L));
  }

  @Test
  void anOfflineNodeCountsItsBacklogAlthoughTheReaderHasMoved() throws IOException {

    String[] first = TestNode.clustered("a", "cluster.wait=1ms");
    start(directory.resolve("a"), first, NARROW);
    try (TestNode online = node) {
      start(directory.resolve("b"), TestNode.joining("b", online), NARROW);
      publish(TOPIC, 1);
      addConsumer("now");
      publish(TOPIC, 3);
      stop();
    }

    start(directory.resolve("a"), first, WIDE_IN_FILE);
    pruneNarrow();
    try (TestNode online = node) {
      publish(TOPIC, 1);
      seekToNow();
      start(directory.resolve("b"), TestNode.joining("b", online), WIDE_IN_FILE);

      awaitLosses(Map.of("consumer billing: history_removed", 3L));
    }
  }

  @Test
  void aSubscriberLearnsOfTheEventsThatOnlyAnotherNodeHad() throws IOException {
    String unreplicated = "{uri: com.shop.sold, durable: true, copies: 1}";
    String[] first = TestNode.clustered("a", "cluster.wait=1ms");
    String position;
    start(directory.resolve("a"), first, unreplicated);
    try (TestNode online = node) {
      start(directory.resolve("b"), TestNode.joining("b", online), unreplicated);
      publish(TOPIC, 4);
      position = (String) detailsAfter(node, "earliest").get("x_place");
      stop();
    }

    start(directory.resolve("a"), first, WIDE_IN_FILE);
    pruneNarrow();
    try (TestNode online = node) {
      publish(TOPIC, 1);
      start(directory.resolve("b"), TestNode.joining("b", online), WIDE_IN_FILE);

      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () -> assertThat(detailsAfter(online, position)).containsEntry("x_deleted", 3L));
    }
  }

  private static Map<String, Object> detailsAfter(TestNode on, String position) {
    CompletableFuture<Map<String, Object>> first = new CompletableFuture<>();
    try (WampClient subscriber = on.join("shop", Authentication.anonymous())) {
      subscriber
          .subscribe(
              SubscribeRequest.to(TOPIC).withAfter(position),
              event -> first.complete(event.details().attributes()))
          .join();
      return first.orTimeout(1, TimeUnit.MINUTES).join();
    }
  }

  @Test
  void getWarnsOfANodeThatIsDown() throws IOException {
    start(directory.resolve("a"), TestNode.clustered("a"), NARROW);
    TestNode.start(Files.createDirectory(directory.resolve("b")), "", TestNode.joining("b", node))
        .close();

    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () ->
                assertThat(
                        root.call("starling.history.get", "shop", TOPIC).join().kwargs().toString())
                    .contains("b does not answer"));
  }

  @Test
  void anOfflineNodeCountsItsBacklogForAReaderThatItNeverKnewInThatHistory() throws IOException {
    String[] first = TestNode.clustered("a", "cluster.wait=1ms");
    start(directory.resolve("a"), first, NARROW);
    try (TestNode online = node) {
      start(directory.resolve("b"), TestNode.joining("b", online), NARROW);
      publish(TOPIC, 3);
      stop();
    }
    start(directory.resolve("a"), first, NARROW);
    addConsumer("earliest");
    stop();

    start(directory.resolve("a"), first, WIDE_IN_FILE);
    pruneNarrow();
    try (TestNode online = node) {
      seekToNow();
      start(directory.resolve("b"), TestNode.joining("b", online), WIDE_IN_FILE);

      awaitLosses(Map.of("consumer billing: history_removed", 3L));
    }
  }

  @Test
  void aCountThatACrashHasPreventedFollowsTheRestart() throws IOException {
    start(NARROW);
    addConsumer("now");
    publish(TOPIC, 3);
    stop();

    // Without the folder, this run saves everything except the count, as if it had crashed.
    Path folder = directory.resolve("data/events/shop/exact-" + TOPIC);
    Path hidden = Files.move(folder, directory.resolve("hidden"));
    start(WIDE_IN_FILE);
    seekToNow();
    stop();
    Files.move(folder, directory.resolve("empty"));
    Files.move(hidden, folder);
    start(WIDE_IN_FILE);

    awaitLosses(Map.of("consumer billing: history_removed", 3L));
  }

  @Test
  void aWaitingEventWhoseLogIsGoneIsCountedAfterARestart() throws IOException {
    start(NARROW);
    client.register("com.bill", _ -> null).join();
    admin(
        "consumer.create",
        "shop",
        Map.of("name", "billing", "topic", TOPIC, "procedure", "com.bill", "delay", "1h"));
    publish(TOPIC, 2);
    await().atMost(Duration.ofMinutes(1)).until(() -> consumer().get("delayed").equals(2L));
    stop();

    Files.move(directory.resolve("data/events/shop/exact-" + TOPIC), directory.resolve("gone"));
    start(NARROW);
    client.register("com.bill", _ -> null).join();

    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> {
              assertThat(consumer().get("pending")).isEqualTo(0L);
              assertThat(consumer().get("missed_by_cause")).isEqualTo(Map.of("unreadable", 2L));
            });
  }

  private void pruneNarrow() {
    Map<String, ?> realm =
        Map.of("uri", "shop", "security_enabled", false, "event_history", List.of(WIDE));
    root.call(
            CallRequest.to("starling.realm.apply")
                .withArgs(realm)
                .withKwargs(Map.of("prune", true, "force", true)))
        .join();
  }

  private Map<?, ?> consumer() {
    return (Map<?, ?>) admin("consumer.get", "shop", "billing");
  }

  private void seekToNow() {
    root.call(
            CallRequest.to("starling.consumer.seek")
                .withArgs("shop", "billing", "now")
                .withKwargs(Map.of("force", true)))
        .join();
  }

  /** Both are paused, so the bridge never connects. */
  private void addReaders() {
    addConsumer("now");
    addBridge();
  }

  private void addConsumer(String start) {
    admin(
        "consumer.create",
        "shop",
        Map.of(
            "name",
            "billing",
            "topic",
            TOPIC,
            "procedure",
            "com.bill",
            "start",
            start,
            "paused",
            true));
  }

  private void addBridge() {
    Map<String, ?> shared =
        Map.of("uri", "shop", "topics", List.of(Map.of("uri", TOPIC, "durable", true)));
    admin(
        "bridge.load",
        Map.of(
            "name",
            "centre",
            "enabled",
            false,
            "urls",
            List.of("ws://127.0.0.1:1/ws"),
            "realms",
            List.of(shared)));
  }

  private Object admin(String procedure, Object... args) {
    return root.call("starling." + procedure, args).join().value();
  }

  private void publish(String topic, int events) {
    for (int i = 0; i < events; i++) {
      client.publish(PublishRequest.to(topic).withArgs(i).withAcknowledge()).join();
    }
  }

  private void awaitLosses(Map<String, Long> expected) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> {
              assertThat(losses()).isEqualTo(expected);
              assertThat(admin("alarm.list").toString()).contains("durable_data_lost");
            });
  }

  private Map<String, Object> losses() {
    return ((List<?>) admin("why.dropped", "shop"))
        .stream()
            .map(row -> (Map<?, ?>) row)
            .filter(row -> row.get("cause").toString().contains("history"))
            .collect(
                Collectors.toMap(
                    row -> row.get("to") + ": " + row.get("cause"), row -> row.get("number")));
  }
}
