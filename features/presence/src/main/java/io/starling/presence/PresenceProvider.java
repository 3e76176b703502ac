package io.starling.presence;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.presence.state.PresenceSettings;
import io.starling.settings.Key;

/** Declares presence. */
@Key(name = "presence", doc = "Limits for presence.")
public final class PresenceProvider implements FeatureProvider<PresenceSettings> {

  /** Called by {@link java.util.ServiceLoader}. */
  public PresenceProvider() {}

  @Override
  public Class<PresenceSettings> settings() {
    return PresenceSettings.class;
  }

  @Override
  public Feature open(PresenceSettings settings, FeatureContext node) {
    return new PresenceFeature(settings, node);
  }

  @Override
  public Metrics metrics() {
    return PresenceFeature.METRICS;
  }
}
