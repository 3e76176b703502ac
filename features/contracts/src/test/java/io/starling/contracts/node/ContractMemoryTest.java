package io.starling.contracts.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@FullTier
class ContractMemoryTest {

  private static final String REALMS = "realms: [{uri: shop}]\n";

  /** The stored form is compressed to about 1 kB. */
  private static String load(WampClient client, String name) {
    Map<String, ?> contract = Map.of("name", name, "description", "x".repeat(600_000));
    return TestNode.outcome(client, "starling.contract.load", "shop", contract);
  }

  @Test
  void aListOfTopicsThatIsEncodedInSlicesArrivesWhole(@TempDir Path directory) throws IOException {
    Map<String, Object> topics = new TreeMap<>();
    for (int i = 0; i < 500; i++) {
      topics.put("shop.t" + i, Map.of("description", i + "é".repeat(500)));
    }
    try (TestNode node =
        TestNode.start(directory, "realms: [{uri: shop, security_enabled: false}]\n")) {
      node.administrator()
          .call("starling.contract.load", "shop", Map.of("name", "a", "topics", topics))
          .join();

      Object listed =
          node.join("shop", Authentication.anonymous())
              .call("starling.topic.list")
              .join()
              .args()
              .getFirst();

      assertThat(listed)
          .isEqualTo(
              topics.entrySet().stream()
                  .map(it -> Map.of("uri", it.getKey(), "description", it.getValue()))
                  .toList());
    }
  }

  @Test
  void aRuntimeFormIsChargedOutsideTheStoreQuota(@TempDir Path directory) throws IOException {
    try (TestNode node = TestNode.start(directory, REALMS, "limits.store-per-realm=64KiB")) {
      WampClient root = node.administrator();
      assertThat(load(root, "a")).startsWith("done");
      assertThat(load(root, "b")).startsWith("done");

      Map<?, ?> status = (Map<?, ?>) root.call("starling.node.status").join().args().getFirst();
      assertThat((Long) ((Map<?, ?>) status.get("memory_pools")).get("documents"))
          .isBetween(1_200_000L, 1_300_000L);
    }
  }
}
