package io.starling.node.config;

import io.starling.settings.Key;
import org.jspecify.annotations.Nullable;

/** The section {@code mqtt} of an HTTP listener. */
public record MqttOverWebSocket(
    @Key(unset = "MQTT is not served", doc = "Realm that MQTT clients join over WebSocket.")
        @Nullable String realm,
    @Key(fallback = "/mqtt", doc = "URL path for MQTT connections.") String path) {

  /** Refuses a malformed realm or path. */
  public MqttOverWebSocket {
    if (realm != null) {
      RealmEntry.checkUri("realm", realm);
    }
    ListenerSettings.checkPath(path, "/mqtt");
  }
}
