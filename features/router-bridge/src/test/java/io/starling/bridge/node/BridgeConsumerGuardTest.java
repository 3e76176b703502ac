package io.starling.bridge.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The remote side cannot forge a consumer's events by calling its procedure through a bridge. */
@Timeout(120)
@FullTier
class BridgeConsumerGuardTest {

  private static final String REALMS =
      """
      realms:
        - {uri: hub, security_enabled: false}
        - uri: shop
          event_history: [{uri: com.orders, durable: true}]
          authmethods: [anonymous]
          sources: [{usernames: [anonymous], authmethod: anonymous}]
          grants: [{permissions: [wamp.register, wamp.call], uri: com., match: prefix, roles: all}]
        - uri: starling.master
          authmethods: [wampcra]
          users: [{username: root, password: secret}]
          grants: [{permissions: [wamp.call], uri: starling., match: prefix, roles: [root]}]
          sources: [{usernames: all, authmethod: wampcra}]
      """;

  @Test
  void aConsumersProcedureCannotBeCalledThroughABridge(@TempDir Path directory) throws IOException {
    try (TestNode node = TestNode.start(directory, REALMS)) {
      WampClient root = node.join("starling.master", Authentication.wampCra("root", "secret"));
      node.join("shop", Authentication.anonymous()).register("com.bill", _ -> "billed").join();
      String bridge =
          """
          {"name": "hub", "urls": ["ws://%s/ws"], "realms": [{"uri": "shop", "remote_uri": "hub",
            "procedures": [{"uri": "com.", "match": "prefix"}]}]}
          """
              .formatted(node.node().listeners().get("http").getFirst());
      root.call("starling.bridge.load", bridge).join();
      WampClient remote = node.join("hub", Authentication.anonymous());
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> TestNode.outcome(remote, "com.bill").contains("billed"));

      Map<String, Object> consumer =
          Map.of("name", "billing", "topic", "com.orders", "procedure", "com.bill");
      root.call("starling.consumer.create", "shop", consumer).join();

      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () -> assertThat(TestNode.outcome(remote, "com.bill")).contains("not_authorized"));
    }
  }
}
