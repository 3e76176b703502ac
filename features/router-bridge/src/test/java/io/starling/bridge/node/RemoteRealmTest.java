package io.starling.bridge.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A bridge reports that the backlog of its {@code in} entry was deleted with the remote realm. */
@Timeout(120)
@FullTier
class RemoteRealmTest {

  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Map<String, ?> CENTRE =
      Map.of(
          "uri",
          "centre",
          "security_enabled",
          false,
          "event_history",
          List.of(Map.of("uri", "com.price", "durable", true)));
  private static final String BRIDGE =
      """
      name: centre
      urls: ["ws://%s/ws"]
      realms:
        - uri: shop
          remote_uri: centre
          topics: [{uri: com.price, direction: in, durable: true}]
      """;

  private final List<Object> prices = new CopyOnWriteArrayList<>();

  @Test
  void aRecreatedRealmIsCountedOnceAndARestartOfTheBridgeIsNot(@TempDir Path directory)
      throws IOException {
    try (TestNode node =
        TestNode.start(directory, "realms: [{uri: shop, security_enabled: false}]")) {
      WampClient root = node.administrator();
      node.join("shop", Authentication.anonymous())
          .subscribe("com.price", it -> prices.add(it.value()))
          .join();
      root.call("starling.realm.create", CENTRE).join();
      root.call(
              "starling.bridge.load",
              BRIDGE.formatted(node.node().listeners().get("http").getFirst()))
          .join();
      await().atMost(PATIENCE).until(() -> status(root).get("state").equals("open"));
      publish(node, "first");
      await().atMost(PATIENCE).until(() -> prices.contains("first"));

      root.call("starling.bridge.pause", "centre").join();
      publish(node, "backlog");
      root.call(
              CallRequest.to("starling.realm.delete")
                  .withArgs("centre")
                  .withKwargs(Map.of("force", true)))
          .join();
      root.call("starling.realm.create", CENTRE).join();
      for (String value : List.of("second", "third")) {
        root.call("starling.bridge.pause", "centre").join();
        publish(node, value);
        root.call("starling.bridge.resume", "centre").join();
        await().atMost(PATIENCE).until(() -> prices.contains(value));
      }

      assertThat(status(root).get("lost_by_cause")).isEqualTo(Map.of("remote_realm_replaced", 1L));
      await()
          .atMost(PATIENCE)
          .until(
              () ->
                  root.call("starling.alarm.list")
                      .join()
                      .value()
                      .toString()
                      .contains("durable_data_lost"));
    }
  }

  private static Map<?, ?> status(WampClient root) {
    return (Map<?, ?>) ((List<?>) root.call("starling.bridge.status").join().value()).getFirst();
  }

  private static void publish(TestNode node, String value) {
    try (WampClient client = node.join("centre", Authentication.anonymous())) {
      client.publish(PublishRequest.to("com.price").withArgs(value).withAcknowledge()).join();
    }
  }
}
