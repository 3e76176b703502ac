package io.starling.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kafka.feature.BrokerBridge;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

class KafkaBridgeProviderTest {

  @Test
  void nodesFindItOnTheClassPath() {
    assertThat(ServiceLoader.load(BrokerBridge.Provider.class))
        .hasExactlyElementsOfTypes(KafkaBridgeProvider.class);
  }
}
