package io.starling.node.listeners;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.Feature;
import io.starling.node.config.Configuration;
import io.starling.node.config.ConfigurationSources;
import io.starling.node.config.Configurations;
import io.starling.transport.link.StreamProtocol;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenListenersTest {

  @Test
  void mqttKnowsItsRealmsBeforeAnyListenerOpens(@TempDir Path data) {
    List<String> settings =
        List.of(
            "listeners.mqtt.bind=127.0.0.1:0",
            "listeners.mqtt.realm=plant",
            "listeners.http.mqtt.realm=web",
            "listeners.spare.type=mqtt",
            "listeners.spare.bind=127.0.0.1:0",
            "listeners.spare.enabled=false",
            "listeners.spare.realm=unused");
    Configuration configuration =
        Configurations.load(ConfigurationSources.none().withSettings(settings)).configuration();
    List<String> served = new ArrayList<>();
    Feature mqtt =
        new Feature() {
          @Override
          public StreamProtocol protocol(String type, Uri realm) {
            served.add(realm.text());
            return null;
          }
        };

    var _ = new OpenListeners(configuration, null, mqtt, null, data, "test");

    assertThat(served).containsExactlyInAnyOrder("plant", "web");
  }
}
