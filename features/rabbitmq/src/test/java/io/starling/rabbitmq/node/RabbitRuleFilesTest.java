package io.starling.rabbitmq.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.WampClient;
import io.starling.node.NodeInternals;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The files in {@code rabbitmq.rules}. The node has no connection, so no rule runs. */
@Timeout(120)
@FullTier
class RabbitRuleFilesTest {

  private static final String RULE =
      "{name: orders, realm: shop, out: [{topic: com.sold, exchange: shop, durable: true}]}";

  private static List<?> rules(WampClient root) {
    return (List<?>) root.call("starling.rabbitmq.list").join().value();
  }

  @Test
  void aRestartDoesNotGiveARuleToARecreatedRealm(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("rule.yaml"), RULE);
    String configuration = "realms: [{uri: shop}]\nrabbitmq: {rules: ['" + file + "']}\n";
    try (TestNode node = TestNode.start(directory, configuration)) {
      WampClient root = node.administrator();
      assertThat(rules(root)).hasSize(1);
      root.call("starling.realm.delete", "shop").join();
      root.call("starling.realm.create", Map.of("uri", "shop")).join();
    }

    try (TestNode node = TestNode.start(directory, configuration)) {
      WampClient root = node.administrator();
      assertThat(rules(root)).isEmpty();

      root.call("starling.rabbitmq.load", RULE).join();
      assertThat(rules(root)).hasSize(1);
    }
  }

  /** An operator adds a file to the configuration, and loads it by hand to avoid a restart. */
  @Test
  void aRuleThatNoFileHasLoadedYetKeepsOneEntryAfterItsRealm(@TempDir Path directory)
      throws IOException {
    try (TestNode node = TestNode.start(directory, "realms: [{uri: shop}]\n")) {
      WampClient root = node.administrator();
      root.call("starling.rabbitmq.load", RULE).join();
      root.call("starling.rabbitmq.delete", "orders").join();
      assertThat(entriesOfRule(node)).isEmpty();

      root.call("starling.rabbitmq.load", RULE).join();
      root.call("starling.realm.delete", "shop").join();
      assertThat(entriesOfRule(node)).containsExactly("rabbitmq-realm");
      root.call("starling.realm.create", Map.of("uri", "shop")).join();
    }

    Path file = Files.writeString(directory.resolve("rule.yaml"), RULE);
    try (TestNode node = TestNode.start(directory, "rabbitmq: {rules: ['" + file + "']}\n")) {
      assertThat(rules(node.administrator())).isEmpty();
    }
  }

  private static List<String> entriesOfRule(TestNode node) {
    return NodeInternals.store(node.node())
        .view()
        .entries()
        .filter(entry -> entry.key().id().contains("orders"))
        .map(entry -> entry.key().type())
        .toList();
  }
}
