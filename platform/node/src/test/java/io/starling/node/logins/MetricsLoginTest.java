package io.starling.node.logins;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.testing.HttpAdmin;
import io.starling.kit.testing.HttpApi;
import io.starling.node.Node;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code metrics.require-login}. */
@Timeout(60)
@FullTier
class MetricsLoginTest {

  private static final String USERS = "/realms/starling.master/users";

  private static final String CONFIGURATION =
      """
      node: {data-dir: "%s/data"}
      metrics: {require-login: true}
      security: {pbkdf-iterations: 5000, argon-memory: 1MiB}
      limits: {goodbye-timeout: 100ms}
      listeners:
        http: {bind: "127.0.0.1:0"}
        admin-http: {bind: "127.0.0.1:0"}
        raw-tcp: {bind: "127.0.0.1:0"}
      realms:
        - uri: com.shop
          authmethods: [password]
          users: [{username: ann, password: hush hush, groups: [administrators]}]
          groups: [{name: administrators}]
          sources: [{usernames: all, authmethod: password}]
          grants: [{permissions: [wamp.call], roles: [administrators], uri: starling., match: prefix}]
      """;

  @Test
  void onlyAdministratorsAndObserversOfTheMasterRealmReadMetrics(@TempDir Path directory)
      throws IOException {
    Path file = directory.resolve("starling.yaml");
    Files.writeString(file, CONFIGURATION.formatted(directory));
    Node node = Node.start(Configurations.load(ConfigurationSources.none().withFile(file)), "test");
    try {
      HttpAdmin bootstrap =
          HttpAdmin.basic(
              node.listeners(), null, "bootstrap", Objects.requireNonNull(node.bootstrapToken()));
      assertThat(bootstrap.tells("POST", USERS, user("root", "administrators"))).startsWith("201");
      HttpAdmin root = HttpAdmin.basic(node.listeners(), null, "root", "open sesame");
      assertThat(root.tells("POST", USERS, user("prometheus", "observers"))).startsWith("201");

      assertThat(metrics(root)).startsWith("200").contains("starling_");
      assertThat(metrics(HttpAdmin.basic(node.listeners(), null, "prometheus", "open sesame")))
          .startsWith("200")
          .contains("starling_");
      assertThat(metrics(HttpAdmin.basic(node.listeners(), null, "prometheus", "a guess")))
          .startsWith("401");
      assertThat(metrics(HttpAdmin.basic(node.listeners(), "com.shop", "ann", "hush hush")))
          .startsWith("403");
      HttpApi anonymous = new HttpApi(Map.of("http", node.listeners().get("admin-http")));
      assertThat(anonymous.told("GET", "/metrics", "")).startsWith("401");
      assertThat(anonymous.told("GET", "/ready", "")).startsWith("200");
    } finally {
      node.drain();
    }
  }

  private static Map<String, Object> user(String name, String group) {
    return Map.of("username", name, "password", "open sesame", "groups", List.of(group));
  }

  private static String metrics(HttpAdmin client) {
    return client.tells("GET", "/metrics", null);
  }
}
