package io.starling.gateway.api;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.security.model.Cidr;
import io.starling.settings.Key;
import java.util.List;

/** Declares the HTTP API gateway. In development mode, it can forward to this machine. */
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
    List<Cidr> loopback = List.of(Cidr.parse("127.0.0.0/8"), Cidr.parse("::1"));
    return new GatewayFeature(
        node.isDevelopment() ? settings.withReachable(loopback) : settings,
        node,
        node.reservedPaths(),
        node.tracer());
  }

  @Override
  public Metrics metrics() {
    return GatewayFeature.METRICS;
  }
}
