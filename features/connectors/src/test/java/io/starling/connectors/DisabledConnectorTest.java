package io.starling.connectors;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@FullTier
class DisabledConnectorTest {

  private static final String REALMS = "realms: [{uri: shop}]\n";
  private static final String CONNECTOR =
      """
      name: billing
      base_url: https://127.0.0.1/api
      headers: {X-Named: {secret: billing}, X-Inline: open sesame}
      procedures: [{uri: com.invoice, method: GET, path: /invoices}]
      """;

  @Test
  void getShowsADocumentThatCannotRunWithoutItsSecrets(@TempDir Path directory) throws IOException {
    Path secret = Files.writeString(directory.resolve("billing"), "a secret");
    String settings =
        "outbound: {allow: [127.0.0.0/8]}\nsecrets: {billing: {file: '%s', realms: [shop]}}\n";
    Object running;
    try (TestNode node = TestNode.start(directory, REALMS + settings.formatted(secret))) {
      call(node, "load", "shop", CONNECTOR);
      running = call(node, "get", "shop", "billing");
    }

    try (TestNode node = TestNode.start(directory, REALMS)) {
      assertThat(call(node, "status", "shop").toString()).contains("cannot run");
      assertThat(call(node, "get", "shop", "billing"))
          .isEqualTo(running)
          .asString()
          .doesNotContain("open sesame");
    }
  }

  private static Object call(TestNode node, String verb, Object... args) throws IOException {
    return node.administrator().call("starling.connector." + verb, args).join().args();
  }
}
