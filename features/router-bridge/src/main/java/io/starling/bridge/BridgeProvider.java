package io.starling.bridge;

import io.starling.bridge.document.BridgeKind;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.kit.document.DocumentKind;
import io.starling.settings.Key;
import java.util.List;

/** Declares bridges to other clusters. */
@Key(name = "bridges", doc = "Bridges to other clusters.")
public final class BridgeProvider implements FeatureProvider<BridgeSettings> {

  /** Called by {@link java.util.ServiceLoader}. */
  public BridgeProvider() {}

  @Override
  public Class<BridgeSettings> settings() {
    return BridgeSettings.class;
  }

  @Override
  public Feature open(BridgeSettings settings, FeatureContext node) {
    return new BridgeFeature(settings, node);
  }

  @Override
  public List<String> check(BridgeSettings settings) {
    return settings.documentFiles().check(new BridgeKind());
  }

  @Override
  public List<Class<?>> commands() {
    return List.of(BridgeCommand.class);
  }

  @Override
  public List<DocumentKind<?>> kinds() {
    return List.of(new BridgeKind());
  }

  @Override
  public Metrics metrics() {
    return BridgeMetrics.ALL;
  }
}
