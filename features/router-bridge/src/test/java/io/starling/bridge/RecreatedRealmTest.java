package io.starling.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.documents.DocumentText;
import io.starling.documents.Packed;
import io.starling.kit.testing.SmallNode;
import io.starling.security.token.SecretStore.Entry;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A realm that is created under the name of a deleted one does not inherit its bridge. */
@Timeout(120)
@FullTier
class RecreatedRealmTest {

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private static String document(SmallNode centre) {
    return TwoSites.document("'topics': [{'uri': 'com.t'}]")
        .replace("wss://x", BridgeTest.url(centre));
  }

  private static void awaitState(SmallNode plant, String state) {
    WampClient root = plant.joinAsRoot();
    await().atMost(PATIENCE).until(() -> BridgeTest.status(root).get("state"), state::equals);
  }

  private static void recreateRealm(SmallNode plant) {
    WampClient root = plant.joinAsRoot();
    root.call("starling.realm.delete", "shop").join();
    root.call("starling.realm.create", Map.of("uri", "shop", "security_enabled", false)).join();
  }

  @Test
  void aBridgeIsBlockedUntilItIsResumedEvenIfItsFileIsLoadedAgain(@TempDir Path directory)
      throws IOException {
    try (SmallNode centre = SmallNode.start(TwoSites.OPEN, BridgeTest::feature)) {
      List<Object> received = TwoSites.values(centre, "com.t");
      Path file = Files.writeString(directory.resolve("bridge.json"), document(centre));
      SmallNode first =
          SmallNode.start(
              TwoSites.OPEN + "\nbridges: {files: ['" + file + "']}", BridgeTest::feature);
      awaitState(first, "open");

      recreateRealm(first);

      assertThat(BridgeTest.status(first.joinAsRoot()).get("state")).isEqualTo("blocked");
      try (SmallNode plant = first.restart()) {
        awaitState(plant, "blocked");
        assertThat(TwoSites.alarm(plant, "bridge_down").get("b shop"))
            .contains("was deleted", "starling bridge resume b");
        TwoSites.publish(TwoSites.join(plant), "com.t", "private");

        plant.joinAsRoot().call("starling.bridge.resume", "b").join();

        awaitState(plant, "open");
        TwoSites.publish(TwoSites.join(plant), "com.t", "shared");
        await().atMost(PATIENCE).until(() -> !received.isEmpty());
        assertThat(received).containsExactly("shared");
        assertThat(TwoSites.alarm(plant, "bridge_down")).isEmpty();
      }
    }
  }

  @Test
  void aBridgeOfAnEarlierReleaseWorksAndIsGuardedToo() {
    try (SmallNode centre = SmallNode.start(TwoSites.OPEN, BridgeTest::feature);
        SmallNode plant = SmallNode.start(TwoSites.OPEN, BridgeTest::feature)) {
      recreateRealm(plant);
      String value = Packed.write(Map.of("document", DocumentText.read(document(centre))));
      plant
          .secrets()
          .change(
              writing -> {
                writing.put(new Entry(plant.masterRealm(), "bridge", "b", value, null));
                return true;
              });
      awaitState(plant, "open");

      recreateRealm(plant);
      assertThat(BridgeTest.status(plant.joinAsRoot()).get("state")).isEqualTo("blocked");

      plant.joinAsRoot().call("starling.bridge.load", document(centre)).join();
      awaitState(plant, "open");
    }
  }
}
