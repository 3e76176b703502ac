package io.starling.mqtt.bridge;

import io.starling.kit.DocumentFiles;
import io.starling.settings.ByteSize;
import io.starling.settings.Key;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The section {@code mqtt-bridge}. */
public record MqttBridgeSettings(
    @Key(fallback = "{}", doc = "MQTT brokers, by the names that [rules](mqtt-bridge.md) use.")
        Map<String, RemoteBrokerSettings> connections,
    @Key(fallback = "[]", doc = "Files with [rules](mqtt-bridge.md) to load at each start.")
        List<Path> rules,
    @Key(
            fallback = "16MiB",
            min = "64KiB",
            max = "1GiB",
            doc =
                "Memory for the waiting events of each outgoing entry. When it is full, new live"
                    + " events are lost. Durable events wait in their history.")
        ByteSize buffer) {

  /** Copies the collections. */
  public MqttBridgeSettings {
    connections = Map.copyOf(connections);
    rules = List.copyOf(rules);
  }

  DocumentFiles files() {
    return new DocumentFiles("mqtt-bridge.rules", rules);
  }
}
