package io.starling.events.provider;

import io.starling.events.EventFeature;
import io.starling.events.EventSettings;
import io.starling.events.consumer.ConsumerFeature;
import io.starling.events.consumer.ConsumerProvider;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.settings.Key;

/** Declares durable events. Their histories need to know what consumers have not read yet. */
@Key(name = "events", doc = "Durable events.")
public final class EventProvider implements FeatureProvider<EventSettings> {

  /** Called by {@link java.util.ServiceLoader}. */
  public EventProvider() {}

  @Override
  public Class<EventSettings> settings() {
    return EventSettings.class;
  }

  @Override
  public Feature open(EventSettings settings, FeatureContext node) {
    ConsumerFeature consumers = (ConsumerFeature) node.features().feature(ConsumerProvider.class);
    node.folders().requireFreeSpace(settings.spaceLeft());
    return node.folders()
        .keep(
            EventFeature.FOLDER,
            folder ->
                new EventFeature(
                    settings, node, folder, consumers::places, consumers::deadLetters));
  }

  @Override
  public Stage stage() {
    return Stage.STORAGE;
  }

  @Override
  public Metrics metrics() {
    return EventFeature.METRICS;
  }
}
