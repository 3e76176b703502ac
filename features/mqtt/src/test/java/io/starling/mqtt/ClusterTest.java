package io.starling.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ClusterTest {

  @AutoClose private final TwoNodes nodes = new TwoNodes();

  private final TestClient publisher = nodes.a().client(5);

  @Test
  void subackWaitsUntilTheOtherNodeHasTheSubscription() {
    TestClient subscriber = nodes.b().client(5);

    assertThat(subscriber.request("t", 0).received()).isEmpty();
    nodes.settle();
    assertThat(subscriber.received()).containsExactly("SUBACK 1 00");

    publisher.publish("t", "first");
    nodes.settle();
    assertThat(subscriber.reply().text()).isEqualTo("first");
  }
}
