package io.starling.mqtt;

import static io.starling.mqtt.Wire.CLEAN;
import static io.starling.mqtt.Wire.WILL;
import static io.starling.mqtt.Wire.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Client ids, sessions and wills on two nodes. */
class RoamingTest {

  private final TwoNodes nodes = new TwoNodes();

  RoamingTest() {
    join();
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private void join() {
    nodes.a().store().follow(Set.of("node2"), true);
    nodes.b().store().follow(Set.of("node1"), true);
    nodes.settle();
  }

  private void cut() {
    nodes.cut();
    nodes.a().store().follow(Set.of(), false);
    nodes.b().store().follow(Set.of(), false);
    nodes.settle();
  }

  private TestClient connect(TestBroker node, int flags, Object... payload) {
    TestClient client = node.open(4);
    client.send(client.connectPacket(flags, bytes(), payload));
    nodes.settle();
    return client;
  }

  private TestClient withWill(TestBroker node) {
    TestClient device = connect(node, CLEAN | WILL, "device", "state", "offline");
    device.publish("state", "online");
    nodes.settle();
    return device;
  }

  private TestClient watcher(TestBroker node) {
    TestClient watcher = connect(node, CLEAN, "watcher").request("state", 0);
    nodes.settle();
    watcher.output();
    return watcher;
  }

  @Test
  void pubackWaitsForTheSecondNodeWhichContinuesTheSession() {
    TestClient device = connect(nodes.a(), 0, "device").request("a", 1);
    TestClient publisher = connect(nodes.a(), CLEAN, "publisher");
    publisher.output();

    assertThat(publisher.publish(2, 1, "a", "x").received()).isEmpty();
    nodes.settle();
    assertThat(publisher.received()).containsExactly("PUBACK 1");
    assertThat(device.received()).containsExactly("CONNACK", "SUBACK 1 01", "a q1: x");
    cut();

    assertThat(connect(nodes.b(), 0, "device").received())
        .containsExactly("CONNACK 0x100", "a q1 dup: x");
  }

  @Test
  void takeoverOnAnotherNodePublishesTheOldWillFirst() {
    TestClient watcher = watcher(nodes.b());
    TestClient old = withWill(nodes.a());

    withWill(nodes.b());

    assertThat(old.isOpen()).isFalse();
    assertThat(watcher.received())
        .containsExactly("state q0: online", "state q0: offline", "state q0: online");
  }

  @Test
  void takeoverWaitsForAWillThatANodeHoldsBackWhileItCatchesUp() {
    TestClient watcher = connect(nodes.b(), 0, "watcher").request("state", 1);
    connect(nodes.a(), CLEAN | WILL | 8, "device", "state", "offline");
    watcher.output();
    nodes.a().store().follow(Set.of("node2", "starting"), true);

    connect(nodes.b(), CLEAN, "device").publish(2, 1, "state", "online");
    nodes.settle();
    join();

    assertThat(watcher.received()).containsExactly("state q1: offline", "state q1: online");
  }

  @Test
  void deadNodesWillIsVoidOnceItsClientHasReturned() {
    TestClient watcher = watcher(nodes.b());
    withWill(nodes.a());
    connect(nodes.a(), CLEAN | WILL, "other", "state", "other is offline");
    nodes.a().advance(Duration.ofSeconds(1));
    nodes.settle();
    cut();
    withWill(nodes.b());

    nodes.b().router().nodes().dead(new UUID(0, 1));
    nodes.settle();

    assertThat(watcher.received())
        .containsExactly("state q0: online", "state q0: online", "state q0: other is offline");
  }

  @Test
  void reconnectInAPartitionDoesNotUndoASubscriptionOnTheOtherSide() {
    connect(nodes.a(), 0, "device").drop();
    nodes.settle();
    cut();
    connect(nodes.a(), 0, "device").request("a", 1).drop();
    connect(nodes.a(), CLEAN, "publisher").publish(2, 1, "a", "during");
    nodes.b().advance(Duration.ofSeconds(1));
    connect(nodes.b(), 0, "device").drop();

    nodes.link();
    join();
    connect(nodes.b(), CLEAN, "publisher").publish(2, 1, "a", "after");

    assertThat(connect(nodes.b(), 0, "device").received())
        .containsExactly("CONNACK 0x100", "a q1: during", "a q1: after");
  }

  @Test
  void healedPartitionLeavesOneConnectionWithTheMessagesOfBothSides() {
    connect(nodes.a(), 0, "device").request("a", 1);
    nodes.settle();
    cut();
    TestClient older = connect(nodes.a(), 0, "device");
    nodes.b().advance(Duration.ofSeconds(1));
    TestClient newer = connect(nodes.b(), 0, "device");
    connect(nodes.a(), CLEAN, "left").publish(2, 1, "a", "left");
    connect(nodes.b(), CLEAN, "right").publish(2, 1, "a", "right");

    nodes.link();
    join();

    assertThat(older.isOpen()).isFalse();
    assertThat(newer.received()).containsExactly("CONNACK 0x100", "a q1: right", "a q1: left");
  }
}
