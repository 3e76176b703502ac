package io.starling.gateway.api;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.kit.document.DocumentKind;
import io.starling.settings.Key;
import java.util.List;

/** Declares the HTTP API gateway. */
@Key(name = "gateway", doc = "The HTTP API gateway.")
public final class GatewayProvider implements FeatureProvider<GatewaySettings> {

  /** Called by {@link java.util.ServiceLoader}. */
  public GatewayProvider() {}

  @Override
  public Class<GatewaySettings> settings() {
    return GatewaySettings.class;
  }

  @Override
  public Feature open(GatewaySettings settings, FeatureContext node) {
    return new GatewayFeature(
        settings, node, node.endpoints().reservedPaths(), node.messaging().tracer());
  }

  @Override
  public List<DocumentKind<?>> kinds() {
    return List.of(new ApiKind());
  }

  @Override
  public List<String> check(GatewaySettings settings) {
    return settings.specificationFiles().check(new ApiKind());
  }

  @Override
  public Metrics metrics() {
    return GatewayFeature.METRICS;
  }

  @Override
  public List<Class<?>> commands() {
    return List.of(ApiCommand.class);
  }
}
