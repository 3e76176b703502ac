package io.starling.kafka.feature;

import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureLibrary;
import io.starling.kit.FeatureProvider;
import io.starling.kit.Metrics;
import io.starling.settings.Key;

/** Declares the Kafka bridge. */
@Key(name = "kafka", doc = "The Kafka bridge.")
public final class KafkaProvider implements FeatureProvider<KafkaSettings> {

  /** Called by {@link java.util.ServiceLoader}. */
  public KafkaProvider() {}

  @Override
  public Class<KafkaSettings> settings() {
    return KafkaSettings.class;
  }

  @Override
  public Feature open(KafkaSettings settings, FeatureContext node) {
    return new KafkaFeature(settings, node, node.tracer(), KafkaProvider::library);
  }

  @Override
  public Metrics metrics() {
    return KafkaMetrics.ALL;
  }

  /**
   * Loads the bridge from {@code lib/kafka}.
   *
   * @throws io.starling.kit.FeatureException if it is not installed
   */
  public static BrokerBridge.Provider library() {
    return FeatureLibrary.load("kafka", BrokerBridge.Provider.class, "kafka.clients");
  }
}
