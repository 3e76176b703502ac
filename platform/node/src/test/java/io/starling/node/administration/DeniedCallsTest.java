package io.starling.node.administration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.kit.testing.HttpAdmin;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@FullTier
class DeniedCallsTest {

  /** The router denies ann's calls. It passes on bob's, which the procedures deny. */
  private static final String REALMS =
      """
      realms:
        - uri: shop
          authmethods: [wampcra]
          users: [{username: ann, password: sesame}, {username: bob, password: sesame}]
          sources: [{usernames: all, authmethod: wampcra}]
          grants: [{permissions: [wamp.call], uri: "*", roles: [bob]}]
      """;

  @Test
  void areAuditedOverWampAndHttpWithoutTheirArguments(@TempDir Path directory) throws IOException {
    Path log = directory.resolve("data/audit/audit-000000000001.jsonl");
    Map<String, String> user = Map.of("username", "sesame", "password", "sesame");
    try (TestNode node = TestNode.start(directory, REALMS)) {
      for (String name : new String[] {"ann", "bob"}) {
        WampClient client = node.join("shop", Authentication.wampCra(name, "sesame"));
        HttpAdmin http = HttpAdmin.basic(node.node().listeners(), "shop", name, "sesame");

        assertThat(TestNode.outcome(client, "com.shop.order")).startsWith("wamp.error.");
        assertThat(TestNode.outcome(client, "bondy.user.add", user)).contains("not_authorized");
        assertThat(TestNode.outcome(client, "starling.user.list")).contains("not_authorized");
        assertThat(http.tells("POST", "/realms/shop/users", user)).startsWith("403");
        assertThat(http.tells("GET", "/audit?search=sesame", null)).startsWith("403");
      }
      await().until(() -> Files.readAllLines(log).size() >= 8);
    }

    assertThat(Files.readAllLines(log))
        .allMatch(
            line -> line.contains("\"error\":\"not_authorized\"") && line.contains("127.0.0.1"))
        .noneMatch(line -> line.contains("sesame"))
        .map(DeniedCallsTest::summary)
        .containsExactlyInAnyOrder(
            "ann http bondy.user.add",
            "ann http starling.user.list",
            "ann admin-http starling.user.add",
            "ann admin-http starling.audit.read",
            "bob http bondy.user.add",
            "bob http starling.user.list",
            "bob admin-http starling.user.add",
            "bob admin-http starling.audit.read");
  }

  private static String summary(String text) {
    Map<?, ?> line = (Map<?, ?>) Json.read(text);
    Map<?, ?> who = (Map<?, ?>) line.get("who");
    return who.get("authid") + " " + who.get("listener") + " " + line.get("procedure");
  }
}
