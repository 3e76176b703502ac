package io.starling.crossbar.bridge;

import io.starling.settings.ConfigException;
import io.starling.settings.Key;
import java.util.List;

/** The section {@code http-bridge} of the configuration. */
public record HttpBridgeSettings(
    @Key(fallback = "[]", doc = "[HTTP bridge](migration.md#crossbarios-http-bridge) endpoints.")
        List<EndpointSettings> endpoints) {

  /** Refuses two endpoints at the same path of a listener. */
  public HttpBridgeSettings {
    endpoints = List.copyOf(endpoints);
    for (int i = 0; i < endpoints.size(); i++) {
      EndpointSettings endpoint = endpoints.get(i);
      if (endpoints.subList(0, i).stream().anyMatch(endpoint::conflictsWith)) {
        throw ConfigException.of(
            "endpoints[" + i + "].path",
            "another endpoint has the path " + endpoint.path() + " on the same listener");
      }
    }
  }

  /** Returns the paths that gateway APIs cannot claim. */
  public List<String> paths() {
    return endpoints.stream().map(EndpointSettings::path).toList();
  }
}
