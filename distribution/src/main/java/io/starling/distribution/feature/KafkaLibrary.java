package io.starling.distribution.feature;

import io.starling.kafka.feature.BrokerBridge;
import io.starling.kit.FeatureException;

/** Loads the module of the bridge to Kafka. */
public final class KafkaLibrary {

  private KafkaLibrary() {}

  /**
   * Returns what makes the bridge, and checks its rules.
   *
   * @throws FeatureException when it is not installed
   */
  public static BrokerBridge.Provider provider() {
    return FeatureLibrary.load("kafka", BrokerBridge.Provider.class, "kafka.clients");
  }
}
