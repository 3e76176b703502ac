package io.starling.node.administration;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the reverse proxy recipe of {@code docs/console.md}. */
@Timeout(60)
@FullTier
class ConsoleBehindProxyTest {

  private static final Pattern ADDRESS_HEADER =
      Pattern.compile("proxy_set_header (\\S+) \\$remote_addr;");
  private static final Pattern CONFIGURATION =
      Pattern.compile("```yaml\n([^`]*trusted-proxies[^`]*)```");

  @Test
  void wrongPasswordsFromOneClientDoNotLockOutAnother(@TempDir Path directory) throws IOException {
    String header = onPage(ADDRESS_HEADER);
    Node node = start(directory);
    try {
      HttpApi proxy = new HttpApi(Map.of("http", node.listeners().get("admin-http")));
      assertThat(
              proxy.told(
                  "POST",
                  "/realms/starling.master/users",
                  """
                  {"username": "root", "password": "open sesame", "groups": ["administrators"]}
                  """,
                  "Content-Type",
                  "application/json",
                  "Authorization",
                  HttpApi.basic("bootstrap", Objects.requireNonNull(node.bootstrapToken()))))
          .startsWith("201");

      for (int guess = 0; guess < 12; guess++) {
        assertThat(status(proxy, "guess " + guess, header, "192.0.2.66")).isNotEqualTo(200);
      }

      assertThat(status(proxy, "open sesame", header, "192.0.2.66")).isNotEqualTo(200);
      assertThat(status(proxy, "open sesame", header, "192.0.2.7")).isEqualTo(200);
    } finally {
      node.drain();
    }
  }

  private static int status(HttpApi proxy, String password, String header, String client) {
    return proxy
        .send(
            "GET", "/status", "", "Authorization", HttpApi.basic("root", password), header, client)
        .statusCode();
  }

  private static Node start(Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("starling.yaml"), onPage(CONFIGURATION));
    List<String> settings =
        List.of(
            "node.data-dir=" + directory.resolve("data"),
            "security.pbkdf-iterations=5000",
            "security.argon-memory=1MiB",
            "listeners.http.bind=127.0.0.1:0",
            "listeners.admin-http.bind=127.0.0.1:0",
            "listeners.raw-tcp.bind=127.0.0.1:0");
    return Node.start(
        Configurations.load(ConfigurationSources.none().withFile(file).withSettings(settings)),
        "test");
  }

  private static String onPage(Pattern pattern) throws IOException {
    String page = Files.readString(Path.of("../../docs/console.md"));
    return pattern.matcher(page).results().findFirst().orElseThrow().group(1);
  }
}
