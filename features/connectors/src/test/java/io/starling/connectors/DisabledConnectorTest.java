package io.starling.connectors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.client.CallRequest;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@FullTier
class DisabledConnectorTest {

  private static final String REALMS = "realms: [{uri: shop}]\n";
  private static final String OUTBOUND = "outbound: {allow: [127.0.0.0/8]}\n";
  private static final String CONNECTOR =
      """
      name: billing
      base_url: https://127.0.0.1/api
      headers: {X-Named: {secret: billing}, X-Inline: open sesame}
      procedures: [{uri: com.invoice, method: GET, path: /invoices}]
      """;

  @TempDir Path directory;

  @Test
  void getShowsADocumentThatCannotRunWithoutItsSecrets() throws IOException {
    Object running = loadWithItsSecret();

    try (TestNode node = TestNode.start(directory, REALMS)) {
      assertThat(call(node, "status", "shop").toString()).contains("cannot run");
      assertThat(call(node, "get", "shop", "billing"))
          .isEqualTo(running)
          .asString()
          .doesNotContain("open sesame");
    }
  }

  /** No list shows the document, so the console can only add its repaired version. */
  @Test
  void addingADocumentInPlaceOfOneThatCannotRunTakesForce() throws IOException {
    loadWithItsSecret();
    CallRequest load =
        CallRequest.to("starling.connector.load")
            .withArgs("shop", CONNECTOR.replace("{secret: billing}", "none"));

    try (TestNode node = TestNode.start(directory, REALMS + OUTBOUND)) {
      var root = node.administrator();
      assertThatThrownBy(() -> root.call(load.withKwargs(Map.of("only_new", true))).join())
          .hasMessageContaining("would discard the stored connector billing, which cannot run");

      CallRequest forced = load.withKwargs(Map.of("only_new", true, "force", true));
      root.call(forced).join();

      assertThat(call(node, "list", "shop").toString()).contains("com.invoice");
      assertThatThrownBy(() -> root.call(forced).join()).hasMessageContaining("already exists");
    }
  }

  /** Returns the document as {@code get} shows it. */
  private Object loadWithItsSecret() throws IOException {
    Path secret = Files.writeString(directory.resolve("billing"), "a secret");
    String secrets = "secrets: {billing: {file: '%s', realms: [shop]}}\n".formatted(secret);
    try (TestNode node = TestNode.start(directory, REALMS + OUTBOUND + secrets)) {
      call(node, "load", "shop", CONNECTOR);
      return call(node, "get", "shop", "billing");
    }
  }

  private static Object call(TestNode node, String verb, Object... args) throws IOException {
    return node.administrator().call("starling.connector." + verb, args).join().args();
  }
}
