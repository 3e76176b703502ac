package io.starling.mqtt;

import static io.starling.mqtt.Wire.NO_LOCAL;
import static io.starling.mqtt.Wire.RETAIN;
import static io.starling.mqtt.Wire.SUBSCRIPTION_ID;
import static io.starling.mqtt.Wire.bytes;
import static io.starling.mqtt.Wire.packet;
import static io.starling.mqtt.Wire.sized;
import static io.starling.mqtt.packet.PacketType.PUBREC;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.Wire.Reply;
import io.starling.router.port.Counter;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SubscribeTest {

  @AutoClose private final TestBroker broker = new TestBroker();

  @BothVersions
  @Must(
      v3 = "2.3.1-7 3.8.4-1 3.8.4-2 3.8.4-4 3.8.4-5 3.9.3-1 3.9.3-2",
      v5 = "2.2.1-6 3.8.4-1 3.8.4-2 3.8.4-5 3.8.4-6 3.8.4-7 3.9.3-1 3.9.3-2")
  void oneSubackAnswersAllFiltersInOrder(int level) {
    TestClient client = broker.client(level);

    client.send(
        packet(
            0x82,
            (short) 300,
            client.properties(),
            "a",
            2,
            "denied/#",
            1,
            "$share/g",
            0,
            "b/+",
            1));

    assertThat(client.received())
        .containsExactly(level == 5 ? "SUBACK 300 02878f01" : "SUBACK 300 02808001");
    assertThat(client.publish("b/c", "x").received()).containsExactly("b/c q0: x");
  }

  @Test
  void manyFiltersFitInOnePacket() {
    TestClient client = broker.client(5);
    Object[] filters = IntStream.range(0, 600).mapToObj(i -> bytes("d/" + i + "/+", 0)).toArray();

    client.send(
        bytes(
            packet(0x82, (short) 1, sized(), bytes(filters)),
            client.publishPacket("d/599/x", 0, 0, bytes())));

    assertThat(client.received()).containsExactly("SUBACK 1 " + "00".repeat(600), "d/599/x q0: ");
  }

  @BothVersions
  @Must(v3 = "1.5.3-3 3.3.2-3 4.7.2-1 4.7.3-4", v5 = "1.5.4-3 3.3.2-3 4.7.2-1 4.7.3-4")
  void filtersMatchAsTheSpecificationSays(int level) {
    List<String> topics =
        List.of(
            "a", "a/", "a/b", "a/b/c", "/a", "A", "a.b", "a b", "\uFEFFa", "$a/b", "wamp/b", "é",
            "e\u0301");
    Map<String, List<String>> expected =
        Map.of(
            "a", List.of("a"),
            "é", List.of("é"),
            "a/#", List.of("a", "a/", "a/b", "a/b/c"),
            "a/+", List.of("a/", "a/b"),
            "+/b/#", List.of("a/b", "a/b/c", "wamp/b"),
            "+/+", List.of("a/", "a/b", "/a", "wamp/b"),
            "$a/#", List.of("$a/b"),
            "#", topics.stream().filter(topic -> !topic.startsWith("$")).toList());
    Map<String, TestClient> clients = new HashMap<>();
    expected
        .keySet()
        .forEach(filter -> clients.put(filter, broker.client(level).subscribe(filter, 0)));

    TestClient publisher = broker.client(level);
    topics.forEach(topic -> publisher.publish(topic, ""));

    expected.forEach(
        (filter, wanted) ->
            assertThat(Objects.requireNonNull(clients.get(filter)).replies())
                .as(filter)
                .extracting(Reply::topic)
                .isEqualTo(wanted));
  }

  @Test
  @Must(v3 = "4.7.3-3", v5 = "4.7.3-3")
  void topicLimitIsCountedBeforeEscaping() {
    String longest = ". ".repeat(512);
    TestClient client = broker.client(5).subscribe(longest, 0);

    assertThat(client.publish(longest, "").reply().topic()).isEqualTo(longest);
    assertThat(client.publish(2, 1, "x".repeat(65_535), "").received())
        .containsExactly("PUBACK 1 0x90");
  }

  @BothVersions
  @Must(v3 = "3.3.5-1", v5 = "3.3.4-2 3.3.4-3 3.3.4-4")
  void overlappingFiltersDeliverOneCopy(int level) {
    TestClient client =
        broker
            .client(level)
            .subscribe("a/#", 0, SUBSCRIPTION_ID, 1)
            .subscribe("a/+", 2)
            .subscribe("a/b", 1, SUBSCRIPTION_ID, 3);

    broker.client(level).publish(4, 1, "a/b", "x");

    Reply message = client.reply();
    assertThat(message.qos()).isEqualTo(2);
    assertThat(message.property(SUBSCRIPTION_ID))
        .hasSameElementsAs(level == 5 ? List.of(1, 3) : List.of());
  }

  @BothVersions
  @Must(v3 = "3.8.4-3", v5 = "3.8.4-3 3.8.4-4")
  void repeatedFilterReplacesTheSubscription(int level) {
    TestClient client = broker.client(level).subscribe("t", 0);
    TestClient publisher = broker.client(level).publish(2 | RETAIN, 1, "t", "old");

    client.request("t", 1);
    publisher.publish(2, 2, "t", "new");

    assertThat(client.received())
        .containsExactly("t q0: old", "SUBACK 1 01", "t q1 retained: old", "t q1: new");
  }

  @Test
  @Must(v5 = "3.8.3-3")
  void noLocalSuppressesOnlyItsOwnSubscription() {
    TestClient client =
        broker
            .client(5)
            .subscribe("a/#", NO_LOCAL | 1, SUBSCRIPTION_ID, 1)
            .subscribe("a/b", 0, SUBSCRIPTION_ID, 2);

    assertThat(client.publish("a/c", "").received()).isEmpty();
    assertThat(client.publish("a/b", "").reply().property(SUBSCRIPTION_ID)).containsExactly(2);
    broker.client(5).publish("a/c", "other");
    assertThat(client.received()).containsExactly("a/c q0: other");
  }

  @Test
  void mosquittoBridgeGetsNoEchoAndKeepsTheRetainFlag() {
    TestClient bridge = broker.client(0x84).subscribe("#", 0).publish("t", "own");

    broker.client(4).publish(RETAIN, 0, "t", "other");

    assertThat(bridge.received()).containsExactly("t q0 retained: other");
  }

  @BothVersions
  @Must(
      v3 = "3.10.4-1 3.10.4-2 3.10.4-3 3.10.4-4 3.10.4-5 3.10.4-6",
      v5 = "3.10.4-1 3.10.4-2 3.10.4-3 3.10.4-4 3.10.4-5 3.10.4-6 3.11.3-1 3.11.3-2")
  void unsubscribeEndsExactlyTheNamedFilters(int level) {
    TestClient client =
        broker.client(level).subscribe("a/#", 2).subscribe("b", 0).subscribe("c/d", 0);
    TestClient publisher = broker.client(level).publish(4, 1, "a", "begun");

    client.send(packet(0xA2, (short) 9, client.properties(), "a/#", "c/+", "b"));
    publisher.publish("a", "").publish("b", "").publish("c/d", "kept");

    assertThat(client.ack(PUBREC, 1).received())
        .containsExactly(
            "a q2: begun",
            level == 5 ? "UNSUBACK 9 001100" : "UNSUBACK 9",
            "c/d q0: kept",
            "PUBREL 1");
  }

  @Test
  void filterWhoseParentIsForbiddenGetsTheTopicsBelowIt() {
    broker.deny(uri -> uri.text().equals("a.#"));
    TestClient client = broker.client(5).subscribe("a/#", 0);

    assertThat(client.publish("a", "").publish("a/b", "").received()).containsExactly("a/b q0: ");
    assertThat(client.send(packet(0xA2, (short) 2, sized(), "a/#")).publish("a/b", "").received())
        .containsExactly("UNSUBACK 2 00");
  }

  @Test
  void onlyFiltersThatAreRefusedCountAsRefusals() {
    broker.deny(uri -> uri.text().equals("a.#") || uri.text().startsWith("b"));

    broker.client(5).subscribe("a/#", 1).subscribe("$share/g/a/#", 1);
    assertThat(broker.count(Counter.NOT_AUTHORIZED)).isZero();

    broker.client(5).request("b/#", 1).request("$share/g/b/#", 1);
    assertThat(broker.count(Counter.NOT_AUTHORIZED)).isEqualTo(2);
  }

  @Test
  void revokedPermissionDisconnects() {
    TestClient client = broker.client(5).subscribe("t", 0);

    broker.deny(_ -> true);

    client.expectClosed("DISCONNECT 0x87");
  }

  @Test
  void dynamicAuthorizerDecidesEvenAfterTheClientHasLeft() {
    WampPeer authorizer = broker.wamp().send("[64,1,{},'decide']");
    broker.authorizeBy("decide");
    TestClient subscriber = broker.client(5).request("denied/t", 0);
    assertThat(subscriber.received()).isEmpty();
    authorizer.send("[70,1,{},[true]]");

    broker.client(5).publish("denied/t", "last").send(packet(0xE0));
    authorizer.send("[70,2,{},[true]]");
    broker.advance(Duration.ofSeconds(1));

    assertThat(subscriber.received()).containsExactly("SUBACK 1 00", "denied/t q0: last");
    assertThat(broker.sessions()).isEqualTo(2);
  }

  @Test
  void systemTopicsAreSentAtOnceAndUpdated() {
    TestClient client = broker.client(5).request("$SYS/broker/clients/#", 0);
    broker.client(4);

    broker.advance(Duration.ofMillis(10_100));

    assertThat(client.received())
        .containsExactly(
            "SUBACK 1 00",
            "$SYS/broker/clients/connected q0 retained: 1",
            "$SYS/broker/clients/connected q0: 2");
  }

  @Test
  void subscribeWithManySlowFiltersYieldsTheLoop() {
    TestClient client = broker.client(4);
    Set<Uri> handled = new HashSet<>();
    broker.deny(
        uri -> {
          handled.add(uri);
          broker.spend(Duration.ofMillis(1));
          return false;
        });
    Object[] filters = IntStream.range(0, 100).mapToObj(i -> bytes("+/" + i, 0)).toArray();

    client.sendInOneTurn(packet(0x82, (short) 1, bytes(filters)));
    assertThat(handled).hasSizeLessThan(4);

    broker.settle();
    assertThat(handled).hasSize(100);
    assertThat(client.reply().rest()).hasSize(100).containsOnly(0);
  }
}
