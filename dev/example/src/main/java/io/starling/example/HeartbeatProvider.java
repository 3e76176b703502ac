package io.starling.example;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.kit.document.DocumentKind;
import io.starling.settings.Key;
import java.util.List;

/** Declares the feature. It is listed in {@code META-INF/services}. */
@Key(name = "heartbeats", doc = "Events that are published at an interval.")
public final class HeartbeatProvider implements FeatureProvider<HeartbeatSettings> {

  /** Called by {@link java.util.ServiceLoader}. */
  public HeartbeatProvider() {}

  @Override
  public Class<HeartbeatSettings> settings() {
    return HeartbeatSettings.class;
  }

  @Override
  public Feature open(HeartbeatSettings settings, FeatureContext node) {
    return new Heartbeats(settings, node);
  }

  @Override
  public List<DocumentKind<?>> kinds() {
    return List.of(new HeartbeatKind());
  }

  @Override
  public List<Class<?>> commands() {
    return List.of(HeartbeatCommand.class);
  }

  @Override
  public Metrics metrics() {
    return Heartbeats.METRICS;
  }
}
