package io.starling.crossbar;

import io.starling.crossbar.bridge.HttpBridge;
import io.starling.crossbar.bridge.HttpBridgeSettings;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.settings.Key;
import java.util.List;

/** Declares the HTTP bridge and the importer. */
@Key(name = "http-bridge", doc = "HTTP endpoints that are compatible with Crossbar.io.")
public final class CrossbarProvider implements FeatureProvider<HttpBridgeSettings> {

  /** Called by {@link java.util.ServiceLoader}. */
  public CrossbarProvider() {}

  @Override
  public Class<HttpBridgeSettings> settings() {
    return HttpBridgeSettings.class;
  }

  @Override
  public Feature open(HttpBridgeSettings settings, FeatureContext node) {
    return new HttpBridge(settings, node);
  }

  @Override
  public List<String> paths(HttpBridgeSettings settings) {
    return settings.paths();
  }

  @Override
  public Metrics metrics() {
    return HttpBridge.METRICS;
  }

  @Override
  public List<Class<?>> commands() {
    return List.of(ImportCommand.class);
  }
}
