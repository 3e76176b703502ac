package io.starling.distribution.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.node.testing.TestNode;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens a paused MQTT bridge rule that a release has stored. A second node is the broker. */
@FullTier
class StoredMqttBridgeTest {
  private static final String REALM = StoredDepotSample.REALM;

  @ParameterizedTest
  @ValueSource(strings = {"bridge1", "bridge2", "kafka1"})
  void aRuleKeepsItsPositionItsClientIdAndItsSubscriptions(
      String version, @TempDir Path home, @TempDir Path brokerHome) throws IOException {
    Path sample = Path.of("src/test/resources/stored", version, "mqtt-bridge");
    Map<?, ?> told = StoredSamplesTest.told(sample);
    StoredSamplesTest.copy(sample.resolve("data"), home.resolve("data"));

    try (TestNode broker =
            TestNode.start(
                brokerHome,
                "realms: [{uri: %s, security_enabled: false}]".formatted(REALM),
                "listeners.mqtt.bind=127.0.0.1:0",
                "listeners.mqtt.realm=" + REALM);
        TestNode node =
            TestNode.start(
                home,
                "realms: " + Json.write(told.get("realms")),
                "outbound.allow=127.0.0.0/8",
                "mqtt-bridge.connections.default.urls=mqtt://"
                    + broker.node().listeners().get("mqtt").getFirst())) {
      List<Object> parcels = new CopyOnWriteArrayList<>();
      broker
          .join(REALM, Authentication.anonymous())
          .subscribe("remote.parcels", event -> parcels.addAll(event.args()))
          .join();
      WampClient root = node.join("starling.master", Authentication.wampCra("root", "open sesame"));
      StoredSamplesTest.assertAnswersAreAsBefore(root, told);
      assertThat(onlyRow(root, "starling.mqtt_bridge.status").get("state")).isEqualTo("paused");

      root.call("starling.mqtt_bridge.resume", "parcels").join();

      await().until(() -> parcels.contains(5L));
      assertThat(parcels).containsExactly(4L, 5L);
      assertThat(
              onlyRow(broker.administrator(), "starling.mqtt.session.list", REALM).get("client_id"))
          .isEqualTo(told.get("client_id"));
      // The new broker has no session. Only a rule that remembers its subscription sees a loss.
      await().until(() -> onlyRow(root, "starling.mqtt_bridge.status").get("lost").equals(1L));
    }
  }

  private static Map<?, ?> onlyRow(WampClient client, String procedure, Object... args) {
    List<?> rows = (List<?>) client.call(procedure, args).join().value();
    assertThat(rows).hasSize(1);
    return (Map<?, ?>) rows.getFirst();
  }
}
