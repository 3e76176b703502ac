package io.starling.mqtt;

import static io.starling.mqtt.Wire.CLEAN;
import static io.starling.mqtt.Wire.WILL;
import static io.starling.mqtt.Wire.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A device returns and publishes while its will is on the link to the watcher's node. */
class WillInTransitTest {

  private static final int QOS_1 = 2;
  private static final int QOS_2 = 4;
  private static final int DUPLICATE = 8;

  @AutoClose private final TwoNodes nodes = new TwoNodes();
  private final TestClient watcher = nodes.b().client(4).request("state", 1);

  WillInTransitTest() {
    nodes.settle();
    watcher.output();
    nodes.a().open(4).connect(CLEAN | WILL, bytes(), "device", "state", "offline").drop();
  }

  @Test
  void aCrowdedLinkShedsNoAcknowledgedMessage() {
    TestClient device = nodes.a().resume("device").publish(QOS_1, 1, "state", "online");
    assertThat(device.received()).containsExactly("CONNACK");

    nodes.crowd();
    nodes.settle();

    assertThat(device.received()).containsExactly("PUBACK 1");
    assertThat(watcher.received()).containsExactly("state q0: offline", "state q1: online");
  }

  @Test
  void aQos2MessageThatTheDeviceRepeatsIsPublishedOnce() {
    nodes.a().resume("device").publish(QOS_2, 1, "state", "online").drop();
    nodes.settle();

    TestClient device = nodes.a().resume("device");
    nodes.settle();
    device.publish(QOS_2 | DUPLICATE, 1, "state", "online");
    nodes.settle();

    assertThat(device.received()).endsWith("PUBREC 1");
    assertThat(watcher.received()).containsExactly("state q0: offline", "state q1: online");
  }
}
