package io.starling.node;

import static io.starling.node.testing.TestNode.outcome;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The administration of sources that name a listener. */
@FullTier
class ListenerSourcesTest {

  private static final String REALMS =
      """
      realms:
        - uri: shop
          users: [{username: ann, password: password of ann}]
          sources: [{usernames: [ann], authmethod: wampcra}]
          grants: [{roles: [ann], permissions: [wamp.call], uri: starling., match: prefix}]
      """;
  private static final Authentication ANN = Authentication.wampCra("ann", "password of ann");

  private static Map<String, Object> source(String listener, String method, Map<String, ?> more) {
    Map<String, Object> source = new HashMap<>(more);
    source.putAll(Map.of("usernames", "all", "authmethod", method, "listener", listener));
    return source;
  }

  @Test
  void onlyTheMasterRealmAddsAnAuthenticatorAndSourcesOutliveARestartButNotTheirGroup(
      @TempDir Path directory) throws IOException {
    Map<String, Object> checked =
        source(
            "web",
            "ticket",
            Map.of("authenticator", Map.of("procedure", "com.login", "realm", "other")));
    try (TestNode node = TestNode.start(directory, REALMS)) {
      WampClient ann = node.join("shop", ANN);

      assertThat(outcome(ann, "starling.source.add", checked))
          .contains("only sessions of the master realm can add an authenticator");
      assertThat(outcome(node.administrator(), "starling.source.add", "shop", checked))
          .startsWith("done");
      ann.call("starling.group.add", Map.of("name", "visitors")).join();
      for (String listener : List.of("first", "second")) {
        ann.call("starling.source.add", source(listener, "anonymous", Map.of("role", "visitors")))
            .join();
      }
    }
    try (TestNode node = TestNode.start(directory, REALMS)) {
      WampClient ann = node.join("shop", ANN);
      assertThat(outcome(ann, "starling.source.list")).contains("com.login", "first", "second");

      ann.call("starling.group.delete", "visitors").join();

      assertThat(outcome(ann, "starling.source.list"))
          .contains("com.login")
          .doesNotContain("visitors");
    }
  }
}
