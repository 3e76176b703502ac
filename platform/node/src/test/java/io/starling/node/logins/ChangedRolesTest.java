package io.starling.node.logins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Receivers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The authrole of an open session follows its user's groups, on every node. */
@FullTier
class ChangedRolesTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private static final String REALMS =
      """
      realms:
        - uri: shop
          authmethods: [anonymous, wampcra]
          groups: [{name: managers}, {name: staff}]
          grants: [{permissions: [wamp.publish, wamp.subscribe, wamp.call], uri: "*", roles: all}]
          sources:
            - {usernames: [anonymous], authmethod: anonymous}
            - {usernames: all, authmethod: wampcra}
      """;

  @TempDir private Path directory;

  @Test
  void aDemotedUserGetsOnlyTheEventsOfTheNewRole() throws IOException {
    try (TestNode one = start("one", TestNode.clustered("one"));
        TestNode other = start("other", TestNode.joining("other", one))) {
      WampClient root = one.administrator();
      root.call(
              "starling.user.add",
              "shop",
              Map.of("username", "bob", "password", "secret", "groups", List.of("managers")))
          .join();
      Authentication asBob = Authentication.wampCra("bob", "secret");
      await().atMost(PATIENCE).until(() -> other.login("shop", asBob).equals("welcome"));
      WampClient bob = other.join("shop", asBob);
      WampClient publisher = other.join("shop", Authentication.anonymous());
      List<Object> received = new CopyOnWriteArrayList<>();
      bob.subscribe("com.news", event -> received.addAll(event.args())).join();
      publish(publisher, "before", "managers");

      root.call("starling.user.update", "shop", "bob", Map.of("groups", List.of("staff"))).join();
      await().atMost(PATIENCE).untilAsserted(() -> assertThat(authrole(bob)).isEqualTo("staff"));
      publish(publisher, "salaries", "managers");
      publish(publisher, "after", "staff");

      await().atMost(PATIENCE).until(() -> received.contains("after"));
      assertThat(received).containsExactly("before", "after");
    }
  }

  private TestNode start(String name, String... settings) throws IOException {
    return TestNode.start(Files.createDirectory(directory.resolve(name)), REALMS, settings);
  }

  private static Object authrole(WampClient client) {
    long id = client.session().orElseThrow().id();
    return ((Map<?, ?>) client.call("wamp.session.get", id).join().value()).get("authrole");
  }

  private static void publish(WampClient publisher, String text, String role) {
    Receivers receivers = new Receivers(null, null, null, null, null, Set.of(role));
    publisher
        .publish(
            PublishRequest.to("com.news").withArgs(text).withReceivers(receivers).withAcknowledge())
        .join();
  }
}
