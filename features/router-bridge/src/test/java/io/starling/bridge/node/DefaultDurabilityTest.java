package io.starling.bridge.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.MatchPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Entries without the key {@code durable}, between two realms of one node. */
@Timeout(120)
@FullTier
class DefaultDurabilityTest {

  private static final String REALMS =
      """
      realms:
        - uri: shop
          security_enabled: false
          event_history:
            - {uri: com.shop.sold, durable: true}
            - {uri: com.few., match: prefix, durable: true, events: 3, full: refuse}
            - {uri: com.large, durable: true, size: 16MiB, full: refuse}
            - {uri: com.brief, durable: true, time: 2s}
        - uri: centre
          security_enabled: false
      """;

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final List<String> arrived = new CopyOnWriteArrayList<>();
  private TestNode node;
  private WampClient root;
  private WampClient shop;
  private WampClient centre;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    node = TestNode.start(directory, REALMS);
    root = node.administrator();
    shop = node.join("shop", Authentication.anonymous());
    centre = node.join("centre", Authentication.anonymous());
    centre
        .subscribe(
            SubscribeRequest.to("com.").withMatch(MatchPolicy.PREFIX),
            event -> arrived.add(event.topic() + " " + event.value()))
        .join();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private Object admin(String procedure, Object... args) {
    return root.call("starling." + procedure, args).join().value();
  }

  private String url() {
    return "ws://" + node.node().listeners().get("http").getFirst() + "/ws";
  }

  private Object load(Map<?, ?>... topics) {
    Map<String, ?> realm = Map.of("uri", "shop", "remote_uri", "centre", "topics", List.of(topics));
    Object answer =
        admin("bridge.load", Map.of("name", "b", "urls", List.of(url()), "realms", List.of(realm)));
    awaitStatus("state", "open");
    return answer;
  }

  private Map<?, ?> status() {
    return (Map<?, ?>) ((List<?>) admin("bridge.status")).getFirst();
  }

  private void awaitStatus(String column, Object value) {
    await().atMost(PATIENCE).until(() -> status().get(column), value::equals);
  }

  private void pause() {
    admin("bridge.pause", "b");
    awaitStatus("state", "paused");
  }

  private void resume() {
    admin("bridge.resume", "b");
    awaitStatus("state", "open");
  }

  private static boolean tryPublish(WampClient client, String topic, int value) {
    return client
        .publish(PublishRequest.to(topic).withArgs(value).withAcknowledge())
        .handle((_, refusal) -> refusal == null)
        .join();
  }

  private void publish(String topic, int value) {
    await().pollDelay(Duration.ZERO).atMost(PATIENCE).until(() -> tryPublish(shop, topic, value));
  }

  private void awaitArrival(String... events) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(arrived).containsExactlyInAnyOrder(events));
    arrived.clear();
  }

  @Test
  void eachEntryOfADurableTopicKeepsTheEventsOfAnOutage() {
    publish("com.shop.sold", 0);
    load(
        Map.of("uri", "com.shop.sold", "direction", "both"),
        Map.of("uri", "com.shop.sold", "as", "com.copy"),
        Map.of("uri", "com.shop.sold", "as", "com.live", "durable", false));
    pause();
    shop.publish(PublishRequest.to("com.shop.sold").withArgs(1)).join();
    publish("com.shop.sold", 2);
    resume();
    awaitArrival("com.shop.sold 1", "com.shop.sold 2", "com.copy 1", "com.copy 2");

    List<Object> received = new CopyOnWriteArrayList<>();
    shop.subscribe("com.shop.sold", event -> received.add(event.value())).join();
    assertThat(tryPublish(centre, "com.shop.sold", 3)).isTrue();
    await().atMost(PATIENCE).until(() -> received.contains(3L));
    pause();
    resume();
    publish("com.shop.sold", 4);
    await().atMost(PATIENCE).until(() -> arrived.contains("com.shop.sold 4"));
    assertThat(arrived).doesNotContain("com.shop.sold 3", "com.copy 3");
  }

  @Test
  void anEntryFollowsItsHistory() {
    load(Map.of("uri", "com.shop.", "match", "prefix"));
    publish("com.shop.sold", 1);
    publish("com.shop.other", 2);
    awaitArrival("com.shop.sold 1", "com.shop.other 2");

    pause();
    admin("history.set", "shop", Map.of("uri", "com.shop.", "match", "prefix", "durable", true));
    await()
        .atMost(PATIENCE)
        .until(() -> tryPublish(shop, "com.shop.other", 3) && !status().get("pending").equals(0L));
    resume();
    await().atMost(PATIENCE).until(() -> arrived.contains("com.shop.other 3"));

    awaitStatus("pending", 0L);
    root.call(
            CallRequest.to("starling.history.delete")
                .withArgs("shop", "com.shop.", "prefix")
                .withKwargs(Map.of("force", true)))
        .join();
    await()
        .atMost(PATIENCE)
        .until(() -> tryPublish(shop, "com.shop.other", 4) && arrived.contains("com.shop.other 4"));
  }

  @Test
  void aFullHistoryWaitsForTheBridgeButNotForEventsThatItDoesNotForward() {
    load(Map.of("uri", "com.few.sold", "durable", true));
    for (int i = 0; i < 5; i++) {
      publish("com.few.other", i);
    }
    pause();

    int accepted = 0;
    while (accepted < 10 && tryPublish(shop, "com.few.sold", accepted)) {
      accepted++;
    }
    assertThat(accepted).isLessThan(10);

    resume();
    publish("com.few.sold", accepted);
    awaitArrival(
        IntStream.rangeClosed(0, accepted)
            .mapToObj(i -> "com.few.sold " + i)
            .toArray(String[]::new));
  }

  @Test
  void aFullHistoryRefusesNothingForAnEntryThatIsDurableOnlyByDefault() {
    load(Map.of("uri", "com.large"));
    pause();
    PublishRequest large =
        PublishRequest.to("com.large").withKwargs(Map.of("", "x".repeat(1 << 19)));
    for (int i = 0; i < 48; i++) {
      shop.publish(large.withArgs(i)).join();
    }

    resume();
    awaitStatus("pending", 0L);
    await()
        .atMost(PATIENCE)
        .until(() -> (Long) status().get("durable_lost") + arrived.size() == 48);
    assertThat(arrived).hasSizeBetween(1, 47);
  }

  @Test
  void anEntryStaysLiveIfItsHistoryHoldsLessThanALiveBuffer() {
    Object answer = load(Map.of("uri", "com.few.sold"), Map.of("uri", "com.brief"));
    List<String> burst = IntStream.range(0, 500).mapToObj(i -> "com.few.sold " + i).toList();
    for (int i = 0; i < burst.size(); i++) {
      var _ = shop.publish("com.few.sold", i);
    }

    awaitArrival(burst.toArray(String[]::new));
    assertThat(answer).asString().contains("com.few.sold is live", "com.brief is live");
  }

  @Test
  void anEntryThatAHistoryCoversInPartIsReportedAndCountsAnOutage() {
    Map<String, ?> entry = Map.of("uri", "com.shop.", "match", "prefix");
    Map<String, ?> realm = Map.of("uri", "shop", "remote_uri", "absent", "topics", List.of(entry));
    Map<String, ?> bridge = Map.of("name", "b", "urls", List.of(url()), "realms", List.of(realm));

    assertThat(root.call("starling.bridge.load", bridge).join().value())
        .asString()
        .contains("com.shop. is live", "com.shop.sold");
    await()
        .atMost(PATIENCE)
        .until(() -> tryPublish(shop, "com.shop.sold", 1) && !status().get("lost").equals(0L));
    assertThat(status().get("lost_by_cause")).asString().contains("disconnected");
  }
}
