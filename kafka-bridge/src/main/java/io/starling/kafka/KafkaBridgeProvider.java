package io.starling.kafka;

import io.starling.kafka.feature.BrokerBridge;
import io.starling.kafka.rule.Rules;
import java.util.List;

/** Makes the bridge; the node finds it when it is configured. */
public final class KafkaBridgeProvider implements BrokerBridge.Provider {

  /** Made by {@link java.util.ServiceLoader}. */
  public KafkaBridgeProvider() {}

  @Override
  public BrokerBridge open(BrokerBridge.Surroundings surroundings) {
    return new KafkaBridge(surroundings);
  }

  @Override
  public List<String> check(String rules) {
    return Rules.check(rules);
  }
}
