package io.starling.distribution.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Bridges count each event that a history deletes too early once, however often they restart. */
@Timeout(120)
@FullTier
class HistoryGapTest {

  /** Each history keeps one event. The realm {@code centre} lets its users publish nothing. */
  private static final String CONFIGURATION =
      """
      realms:
        - uri: shop
          security_enabled: false
          event_history:
            - {uri: com.bridged, durable: true, events: 1}
            - {uri: com.expiring, durable: true, events: 1}
            - {uri: com.cleared, durable: true, events: 10}
        - uri: centre
          authmethods: [anonymous]
          sources: [{usernames: [anonymous], authmethod: anonymous}]
      rabbitmq: {connections: {default: {urls: ['amqp://127.0.0.1:PORT']}}}
      """;

  /** Reserves a port on which no broker listens. */
  private static final Socket OFFLINE_BROKER = new Socket();

  private static TestNode node;
  private static WampClient root;
  private static WampClient publisher;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    OFFLINE_BROKER.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    String port = String.valueOf(OFFLINE_BROKER.getLocalPort());
    node = TestNode.start(directory, CONFIGURATION.replace("PORT", port));
    root = node.administrator();
    publisher = node.join("shop", Authentication.anonymous());
  }

  @AfterAll
  static void stop() throws IOException {
    node.close();
    OFFLINE_BROKER.close();
  }

  @Test
  void aBridgeThatIsBlockedAfterAGapCountsTheGapOnce() {
    String url = "ws://" + node.node().listeners().get("http").getFirst() + "/ws";
    admin(
        "bridge.load",
        "{name: b, paused: true, urls: ['"
            + url
            + "'], realms: [{uri: shop, remote_uri: centre,"
            + " topics: [{uri: com.bridged, durable: true}]}]}");
    publish("com.bridged", 4);
    admin("bridge.resume", "b");
    awaitStatus("bridge", "b", "state", "blocked");

    pause("bridge", "b");
    admin("bridge.resume", "b");
    awaitStatus("bridge", "b", "state", "blocked");
    admin("bridge.skip", "b");

    awaitStatus("bridge", "b", "lost_by_cause", Map.of("expired", 3L, "skipped", 1L));
  }

  @Test
  void aRabbitRuleThatRestartsDuringAnOutageCountsEachGapOnce() {
    loadPausedRule("expiring");
    publish("com.expiring", 4);
    admin("rabbitmq.resume", "expiring");
    awaitStatus("rabbitmq", "expiring", "lost_by_cause", Map.of("expired", 3L));

    pause("rabbitmq", "expiring");
    publish("com.expiring", 2);
    admin("rabbitmq.resume", "expiring");

    awaitStatus("rabbitmq", "expiring", "lost_by_cause", Map.of("expired", 5L));
  }

  @Test
  void aRabbitRuleTellsAClearedHistoryFromExpiry() {
    loadPausedRule("cleared");
    publish("com.cleared", 3);
    root.call(
            CallRequest.to("starling.history.clear")
                .withArgs("shop", "com.cleared")
                .withKwargs(Map.of("force", true)))
        .join();
    publish("com.cleared", 1);

    admin("rabbitmq.resume", "cleared");

    awaitStatus("rabbitmq", "cleared", "lost_by_cause", Map.of("history_cleared", 3L));
  }

  private static void loadPausedRule(String name) {
    Map<String, ?> entry = Map.of("topic", "com." + name, "exchange", "x", "durable", true);
    admin(
        "rabbitmq.load",
        Map.of("name", name, "realm", "shop", "paused", true, "out", List.of(entry)));
  }

  private static Object admin(String procedure, Object... args) {
    return root.call("starling." + procedure, args).join().value();
  }

  private static void pause(String kind, String name) {
    admin(kind + ".pause", name);
    awaitStatus(kind, name, "state", "paused");
  }

  private static void publish(String topic, int events) {
    for (int i = 0; i < events; i++) {
      publisher.publish(PublishRequest.to(topic).withArgs(i).withAcknowledge()).join();
    }
  }

  private static void awaitStatus(String kind, String name, String column, Object expected) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(status(kind, name).get(column)).isEqualTo(expected));
  }

  private static Map<?, ?> status(String kind, String name) {
    return ((List<?>) admin(kind + ".status"))
        .stream()
            .map(row -> (Map<?, ?>) row)
            .filter(row -> name.equals(row.get("name")) || name.equals(row.get("bridge")))
            .findFirst()
            .orElseThrow();
  }
}
