package io.starling.mqtt;

import static io.starling.mqtt.Wire.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

/** A node with an empty disk and no MQTT listener joins a cluster that has sessions. */
class NewNodeTest {

  private static TestClient resume(TwoNodes nodes) {
    TestClient device = nodes.a().open(4);
    device.send(device.connectPacket(0, bytes(), "device"));
    nodes.settle();
    return device;
  }

  @Test
  void eventThatIsPublishedWhileTheNodeCopiesTheSessionsIsQueued() {
    try (TwoNodes nodes = new TwoNodes()) {
      resume(nodes).request("a", 1).drop();
      nodes.settle();
      WampPeer publisher = nodes.b().wamp();

      nodes.a().store().follow(Set.of("node2"), true);
      nodes.b().store().follow(Set.of("node1"), true);
      nodes.b().settle();
      publisher.send("[16,1,{'acknowledge':true},'a',['x']]");
      nodes.settle();

      assertThat(publisher.received()).singleElement().asString().startsWith("[17,1,");
      assertThat(resume(nodes).received()).containsExactly("CONNACK 0x100", "a q1: x");
    }
  }
}
