package io.starling.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.testing.HttpApi;
import io.starling.kit.testing.SmallNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@FullTier
class RootFilesTest {

  private static final String CONFIGURATION =
      """
      realms: [{uri: shop, security_enabled: false}]
      gateway:
        files:
          - {path: /, directory: '%1$s'}
          - {path: /app, directory: '%1$s', default-file: index.html}
          - {path: /private, directory: '%1$s', listeners: [other]}
      """;
  private static final String API =
      """
      id: hello
      realm_uri: shop
      versions:
        "1":
          base_path: /api
          paths:
            /hello: {get: {action: {type: static}, response: {on_result: {status_code: 202}}}}
      """;

  @TempDir Path directory;

  @Test
  void filesAtTheRootYieldToApisAndOtherDirectories() throws IOException {
    Files.writeString(directory.resolve("index.html"), "home");
    Files.writeString(directory.resolve(".secret"), "hidden");
    Files.createDirectory(directory.resolve("docs"));
    try (SmallNode node = GatewayNode.start(CONFIGURATION.formatted(directory))) {
      node.joinAsRoot().call("starling.api.load", API).join();
      HttpApi http = new HttpApi(node.listeners());

      assertThat(http.told("GET", "/", "")).isEqualTo("200 home");
      assertThat(http.send("GET", "/docs", "").headers().firstValue("Location")).contains("/docs/");
      assertThat(http.told("GET", "/api/hello", "")).startsWith("202");
      assertThat(http.told("GET", "/.secret", "")).startsWith("404 ");
      assertThat(http.told("POST", "/index.html", "x")).startsWith("404 ");
      assertThat(http.told("GET", "/app/orders/7", "")).isEqualTo("200 home");
      assertThat(http.told("GET", "/app/.secret", "")).isEqualTo("200 home");
      assertThat(http.told("GET", "/private/index.html", "")).startsWith("404 ");
    }
  }
}
