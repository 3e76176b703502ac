package io.starling.events.node;

import static io.starling.node.testing.TestNode.outcome;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.kit.testing.HttpAdmin;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Histories of a configured realm that its own administrator changes over HTTP and by calls. */
@Timeout(60)
@FullTier
class HistoriesTest {

  private static final String CONFIGURATION =
      """
      realms:
        - uri: com.shop
          authmethods: [wampcra, password]
          event_history: [{uri: com.shop.orders, events: 100}, {uri: com.shop.old}]
          groups: [{name: administrators}]
          users:
            - {username: root, password: of the root, groups: [administrators]}
            - {username: ann, password: of the ann}
          sources: [{usernames: all, authmethod: wampcra}, {usernames: all, authmethod: password}]
          grants:
            - {permissions: [wamp.call], roles: [administrators], resources: [{uri: starling., match: prefix}]}
            - {permissions: [wamp.call, wamp.publish, wamp.subscribe], roles: all, uri: "*"}
      """;

  private static final String PATH = "/realms/com.shop/histories";

  @TempDir private Path directory;

  private static WampClient join(TestNode node, String user) {
    return node.join("com.shop", Authentication.wampCra(user, "of the " + user));
  }

  private static HttpAdmin http(TestNode node, String user) {
    return HttpAdmin.basic(node.node().listeners(), "com.shop", user, "of the " + user);
  }

  private static void publish(WampClient client, String topic) {
    client.publish(PublishRequest.to(topic).withArgs(1).withAcknowledge()).join();
  }

  @Test
  void theyAreChangedWhileClientsPublish() throws IOException {
    try (TestNode node = TestNode.start(directory, CONFIGURATION)) {
      HttpAdmin root = http(node, "root");
      WampClient ann = join(node, "ann");
      publish(ann, "com.shop.orders");

      assertThat(
              root.tells(
                  "PUT", PATH, Map.of("uri", "com.shop.", "match", "prefix", "size", "1MiB")))
          .startsWith("200 {")
          .contains("\"size\":\"1MiB\"");
      publish(ann, "com.shop.orders");

      assertThat(root.object("GET", PATH + "/com.shop.orders", null).get("stored_events"))
          .isEqualTo(2L);
      assertThat(root.object("GET", PATH + "/com.shop.?match=prefix", null).get("stored_events"))
          .isEqualTo(1L);
      assertThat(root.tells("GET", PATH, null)).contains("com.shop.old", "\"uri\":\"com.shop.\"");
      assertThat(root.tells("DELETE", PATH + "/com.shop.orders/events", null)).isEqualTo("200 2");
      assertThat(root.object("GET", PATH + "/com.shop.orders", null).get("events")).isEqualTo(100L);
      assertThat(root.tells("DELETE", PATH + "/com.shop.?match=prefix", null))
          .startsWith("4")
          .contains("force");
      assertThat(root.tells("DELETE", PATH + "/com.shop.?match=prefix&force=true", null))
          .isEqualTo("204");
      assertThat(root.tells("GET", PATH + "/com.shop.?match=prefix", null))
          .startsWith("404 {\"code\":\"no_such_history\"");
      assertThat(root.tells("PUT", PATH, Map.of("uri", "com.shop.a", "events", "many")))
          .startsWith("400 ")
          .contains("events: 'many' is not a whole number");
    }
  }

  @Test
  void ordinaryUsersMayNot() throws IOException {
    try (TestNode node = TestNode.start(directory, CONFIGURATION)) {
      WampClient ann = join(node, "ann");
      String no = "wamp.error.not_authorized";
      assertThat(outcome(ann, "starling.history.list")).startsWith(no);
      assertThat(outcome(ann, "starling.history.set", Map.of("uri", "com.a"))).startsWith(no);
      assertThat(outcome(ann, "starling.history.clear", "com.shop.old")).startsWith(no);
      assertThat(http(node, "ann").tells("GET", PATH, null)).startsWith("403 ");
    }
  }

  @Test
  void aRestartKeepsWhatWasSetAtRunTime() throws IOException {
    try (TestNode node = TestNode.start(directory, CONFIGURATION)) {
      WampClient root = join(node, "root");
      root.call("starling.history.set", Map.of("uri", "com.shop.new")).join();
      root.call("starling.history.set", Map.of("uri", "com.shop.orders", "events", 5)).join();
      root.call("starling.history.delete", "com.shop.old").join();
    }
    try (TestNode node = TestNode.start(directory, CONFIGURATION)) {
      assertThat(http(node, "root").tells("GET", PATH, null))
          .contains("com.shop.new", "\"events\":5")
          .doesNotContain("com.shop.old");
    }
    String edited = CONFIGURATION.replace("events: 100", "events: 200");
    try (TestNode node = TestNode.start(directory, edited)) {
      assertThat(http(node, "root").tells("GET", PATH, null))
          .contains("com.shop.new", "\"events\":200")
          .doesNotContain("com.shop.old");
    }
  }
}
