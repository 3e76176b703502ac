package io.starling.mqtt;

import static io.starling.mqtt.Wire.RETAIN;
import static io.starling.mqtt.Wire.bytes;
import static io.starling.mqtt.Wire.packet;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.Counter;
import java.util.List;
import java.util.stream.IntStream;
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

  @BothVersions
  void subscriberThatMissedAMessageInTransitIsDisconnected(int level) {
    TestClient subscriber = subscriber(level, "plant/+/temp", 1);

    assertThat(publisher.publish(2, 1, "plant/7/temp", "21").received()).isEmpty();
    nodes.cut();
    assertThat(publisher.received()).containsExactly("PUBACK 1");
    nodes.link();

    subscriber.expectClosed("DISCONNECT 0x80");
    assertThat(nodes.b().count(Counter.EVENTS_DROPPED_LINK)).isOne();
  }

  @Test
  void outageDisconnectsOnlySubscribersThatMissedAPromisedMessage() {
    TestClient affected = subscriber(5, "state", 2);
    TestClient atQos0 = subscriber(5, "state", 0);
    TestClient unaffected = subscriber(5, "other", 1);

    nodes.cut();
    publisher.publish(2, 1, "state", "off").publish(2 | RETAIN, 2, "state", "on");
    publisher.publish("other", "at QoS 0");
    nodes.link();

    affected.expectClosed("DISCONNECT 0x80");
    assertThat(atQos0.isOpen()).isTrue();
    assertThat(unaffected.isOpen()).isTrue();
    assertThat(nodes.b().count(Counter.EVENTS_DROPPED_LINK)).isEqualTo(2);
  }

  @Test
  void eachGapIsReportedOnceEvenIfTheyNeedSeveralReplies() {
    List<String> topics = IntStream.range(0, 600).mapToObj(i -> "t/" + i).toList();
    Object[] filters = topics.stream().map(topic -> bytes(topic, 0)).toArray();
    nodes.b().client(4).send(packet(0x82, (short) 1, bytes(filters)));
    nodes.settle();
    TestClient sender = nodes.a().client(4);

    nodes.cut();
    sender.send(
        bytes(topics.stream().map(topic -> sender.publishPacket(topic, 2, 1, bytes())).toArray()));
    nodes.link();
    nodes.cut();
    nodes.link();

    assertThat(nodes.b().count(Counter.EVENTS_DROPPED_LINK)).isEqualTo(600);
  }

  @Test
  void persistentSessionIsNeitherDisconnectedNorCountedAsALoss() {
    TestClient device = nodes.b().open(4);
    device.send(device.connectPacket(0, bytes(), "device")).request("state", 1);
    nodes.settle();
    assertThat(device.received()).containsExactly("CONNACK", "SUBACK 1 01");

    nodes.cut();
    publisher.publish(2, 1, "state", "on");
    nodes.link();

    assertThat(device.isOpen()).isTrue();
    assertThat(nodes.b().count(Counter.EVENTS_DROPPED_LINK)).isZero();
  }

  private TestClient subscriber(int level, String filter, int qos) {
    TestClient client = nodes.b().client(level).request(filter, qos);
    nodes.settle();
    assertThat(client.received()).containsExactly("SUBACK 1 0" + qos);
    return client;
  }
}
