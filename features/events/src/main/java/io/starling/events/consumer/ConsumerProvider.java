package io.starling.events.consumer;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.settings.Key;

/** Declares durable consumers. */
@Key(name = "consumers", doc = "Durable consumers.")
public final class ConsumerProvider implements FeatureProvider<ConsumerSettings> {

  /** Called by {@link java.util.ServiceLoader}. */
  public ConsumerProvider() {}

  @Override
  public Class<ConsumerSettings> settings() {
    return ConsumerSettings.class;
  }

  @Override
  public Feature open(ConsumerSettings settings, FeatureContext node) {
    return new ConsumerFeature(settings, node);
  }

  @Override
  public Metrics metrics() {
    return Traffic.METRICS;
  }
}
