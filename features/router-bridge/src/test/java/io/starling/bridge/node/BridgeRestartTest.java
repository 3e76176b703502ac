package io.starling.bridge.node;

import static org.awaitility.Awaitility.await;

import io.starling.client.PublishRequest;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A bridge between two realms of one node, which restarts. Its password is a named secret. */
@Timeout(180)
@FullTier
class BridgeRestartTest {

  private static final String CONFIGURATION =
      """
      secrets: {plant: {file: "%s"}}
      realms:
        - {uri: shop, security_enabled: false}
        - uri: centre
          authmethods: [wampcra]
          users: [{username: plant, password: open sesame}]
          sources: [{usernames: all, authmethod: wampcra}]
          grants: [{permissions: [wamp.publish, wamp.subscribe], roles: all, uri: com., match: prefix}]
      """;

  private static final String BRIDGE =
      """
      name: centre
      paused: false
      urls: ["ws://%s/ws"]
      realms:
        - uri: shop
          remote_uri: centre
          authid: plant
          password: {secret: plant}
          topics: [{uri: com., match: prefix, retain: true}]
      """;

  private static void openBridge(TestNode node) {
    String address = node.node().listeners().get("http").getFirst();
    node.administrator().call("starling.bridge.load", BRIDGE.formatted(address)).join();
  }

  private static void awaitRetainedAtCentre(TestNode node, String... topics) {
    WampClient centre = node.join("centre", Authentication.wampCra("plant", "open sesame"));
    Map<String, String> prefix = Map.of("match", "prefix");
    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> centre.call("starling.retained.topics", "com.", prefix).join().args().get(1),
            List.of(topics)::equals);
  }

  @Test
  void aRetainedEventThatIsClearedBeforeARestartIsWithdrawnAfterIt(@TempDir Path directory)
      throws IOException {
    Path secret = Files.writeString(directory.resolve("password"), "open sesame\n");
    String configuration = CONFIGURATION.formatted(secret);
    try (TestNode node = TestNode.start(directory, configuration)) {
      WampClient plant = node.join("shop", Authentication.anonymous());
      for (String topic : List.of("com.cleared", "com.kept")) {
        plant.publish(PublishRequest.to(topic).withRetain().withAcknowledge()).join();
      }
      openBridge(node);
      awaitRetainedAtCentre(node, "com.cleared", "com.kept");
      node.administrator().call("starling.bridge.pause", "centre").join();
      plant.call("starling.retained.clear", "com.cleared").join();
    }

    try (TestNode node = TestNode.start(directory, configuration)) {
      openBridge(node);

      awaitRetainedAtCentre(node, "com.kept");
    }
  }
}
