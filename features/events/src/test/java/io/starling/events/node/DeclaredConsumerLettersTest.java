package io.starling.events.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.node.NodeInternals;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The dead letters of a consumer that the node's configuration declares. */
@Timeout(240)
@FullTier
class DeclaredConsumerLettersTest {

  private static final String REALMS =
      """
      realms:
        - uri: shop
          security_enabled: false
          event_history: [{uri: com., match: prefix, durable: true}]
          consumers:
            - {name: billing, topic: com.sold, procedure: com.bill, attempts: 1, dead_letter: com.failed}
      """;

  @Test
  void itInheritsNoneFromADeletedNamesake(@TempDir Path directory) throws IOException {
    try (TestNode node = TestNode.start(directory, REALMS)) {
      assertThat(lettersAfterFailing(node, "old order")).hasSize(1);
      force(node, "starling.consumer.delete", "shop", "billing");
    }

    try (TestNode node = TestNode.start(directory, REALMS)) {
      assertThat(lettersAfterFailing(node, "new order")).hasSize(1);
    }
  }

  @Test
  void aDeletedHistoryKeepsNoPositionOfDeadLetters(@TempDir Path directory) throws IOException {
    try (TestNode node = TestNode.start(directory, REALMS)) {
      assertThat(lettersAfterFailing(node, "old order")).hasSize(1);
      force(node, "starling.consumer.delete", "shop", "billing");

      force(node, "starling.history.delete", "shop", "com.", "prefix");

      assertThat(NodeInternals.store(node.node()).view().entries("shop", "consumer-letters-end"))
          .isEmpty();
      Map<String, ?> history = Map.of("uri", "com.", "match", "prefix", "durable", true);
      node.administrator().call("starling.history.set", "shop", history).join();
    }

    try (TestNode node = TestNode.start(directory, REALMS)) {
      assertThat(lettersAfterFailing(node, "new order")).hasSize(1);
    }
  }

  private static void force(TestNode node, String procedure, Object... args) {
    node.administrator()
        .call(CallRequest.to(procedure).withArgs(args).withKwargs(Map.of("force", true)))
        .join();
  }

  private static List<?> lettersAfterFailing(TestNode node, String order) {
    WampClient shop = node.join("shop", Authentication.anonymous());
    shop.register(
            "com.bill",
            _ -> {
              throw new WampException("com.bill.error", List.of(), Map.of());
            })
        .join();
    shop.publish(PublishRequest.to("com.sold").withArgs(order).withAcknowledge()).join();
    WampClient root = node.administrator();
    return await()
        .atMost(Duration.ofSeconds(90))
        .until(
            () ->
                (List<?>)
                    root.call("starling.consumer.dead_letter.list", "shop", "billing")
                        .join()
                        .value(),
            letters -> letters.toString().contains(order));
  }
}
