package io.starling.mqtt;

import static io.starling.mqtt.Wire.ALIAS;
import static io.starling.mqtt.Wire.ALIAS_MAXIMUM;
import static io.starling.mqtt.Wire.AUTH_METHOD;
import static io.starling.mqtt.Wire.CLEAN;
import static io.starling.mqtt.Wire.CONTENT_TYPE;
import static io.starling.mqtt.Wire.CORRELATION;
import static io.starling.mqtt.Wire.DUP;
import static io.starling.mqtt.Wire.EXPIRY;
import static io.starling.mqtt.Wire.PACKET_SIZE;
import static io.starling.mqtt.Wire.PAYLOAD_FORMAT;
import static io.starling.mqtt.Wire.PROBLEM_INFORMATION;
import static io.starling.mqtt.Wire.REASON;
import static io.starling.mqtt.Wire.RECEIVE_MAXIMUM;
import static io.starling.mqtt.Wire.RESPONSE_TOPIC;
import static io.starling.mqtt.Wire.RETAIN;
import static io.starling.mqtt.Wire.USER_PROPERTY;
import static io.starling.mqtt.Wire.bytes;
import static io.starling.mqtt.Wire.packet;
import static io.starling.mqtt.Wire.sized;
import static io.starling.mqtt.Wire.utf8;
import static io.starling.mqtt.packet.PacketType.PUBACK;
import static io.starling.mqtt.packet.PacketType.PUBCOMP;
import static io.starling.mqtt.packet.PacketType.PUBREC;
import static io.starling.mqtt.packet.PacketType.PUBREL;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.Wire.Reply;
import io.starling.router.port.Counter;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PublishTest {

  @AutoClose private final TestBroker broker = new TestBroker();

  @BothVersions
  @Must(
      v3 = "2.3.1-5 2.3.1-6 3.3.1-3 3.3.4-1 3.8.4-6 4.3.1-1 4.5.0-1",
      v5 =
          "2.2.1-2 2.2.1-5 3.3.1-3 3.3.4-1 3.8.4-8 4.3.1-1 4.3.2-2 4.3.2-4 4.3.3-2 4.3.3-8 4.5.0-1")
  void subscriberGetsTheLowerQos(int level) {
    List<TestClient> subscribers =
        IntStream.range(0, 3).mapToObj(qos -> broker.client(level).subscribe("t", qos)).toList();
    TestClient publisher = broker.client(level);

    publisher.publish("t", "a").publish(2 | DUP, 7, "t", "b").publish(4, 8, "t", "c");

    assertThat(publisher.received()).containsExactly("PUBACK 7", "PUBREC 8");
    assertThat(subscribers.get(0).received()).containsExactly("t q0: a", "t q0: b", "t q0: c");
    assertThat(subscribers.get(1).received()).containsExactly("t q0: a", "t q1: b", "t q1: c");
    assertThat(subscribers.get(2).received()).containsExactly("t q0: a", "t q1: b", "t q2: c");
  }

  @BothVersions
  @Must(v3 = "4.3.2-2", v5 = "4.3.2-5")
  void acknowledgedIdentifierStartsANewMessage(int level) {
    TestClient subscriber = broker.client(level).subscribe("t", 0);
    broker.client(level).publish(2, 7, "t", "a").publish(2 | DUP, 7, "t", "b");

    assertThat(subscriber.received()).containsExactly("t q0: a", "t q0: b");
  }

  @BothVersions
  @Must(v3 = "4.3.3-2", v5 = "4.3.3-10 4.3.3-11 4.3.3-12")
  void qos2IsPublishedOnceUntilItIsReleased(int level) {
    TestClient subscriber = broker.client(level).subscribe("t", 0);
    TestClient publisher = broker.client(level);

    publisher
        .publish(4, 7, "t", "a")
        .publish(4 | DUP, 7, "t", "a")
        .ack(PUBREL, 7)
        .publish(4, 7, "t", "b")
        .ack(PUBREL, 9);

    assertThat(publisher.received())
        .containsExactly(
            "PUBREC 7",
            "PUBREC 7",
            "PUBCOMP 7",
            "PUBREC 7",
            level == 5 ? "PUBCOMP 9 0x92" : "PUBCOMP 9");
    assertThat(subscriber.received()).containsExactly("t q0: a", "t q0: b");
  }

  @Test
  @Must(v3 = "3.3.5-2", v5 = "4.3.3-9")
  void forbiddenMessageIsRefusedOrDropped() {
    TestClient watcher = broker.client(5).subscribe("#", 0);
    TestClient old =
        broker.client(4).publish(2, 1, "denied", "x").publish(4, 2, "$SYS/broker/version", "x");
    TestClient modern =
        broker
            .client(5)
            .publish(2, 1, "denied", "x")
            .publish(4, 2, "denied", "x")
            .publish(4, 2, "t", "new");

    assertThat(old.received()).containsExactly("PUBACK 1", "PUBREC 2");
    assertThat(modern.received()).containsExactly("PUBACK 1 0x87", "PUBREC 2 0x87", "PUBREC 2");
    assertThat(watcher.received()).containsExactly("t q0: new");
  }

  @Test
  @Must(
      v3 = "2.3.1-4 4.3.2-1 4.3.3-1",
      v5 =
          "2.2.1-4 3.3.4-9 3.3.4-10 4.3.2-1 4.3.2-3 4.3.3-1 4.3.3-3 4.3.3-4 4.3.3-5 4.3.3-6 4.3.3-7"
              + " 4.3.3-13 4.9.0-1 4.9.0-2 4.9.0-3")
  void messagesHoldTheirSlotUntilTheLastAcknowledgement() {
    TestClient subscriber = broker.client(5, RECEIVE_MAXIMUM, (short) 2).subscribe("t", 2);
    broker
        .client(5)
        .publish(4, 1, "t", "a", EXPIRY, 1L)
        .publish(2, 2, "t", "b")
        .publish(2, 3, "t", "c")
        .publish(2, 4, "t", "d");
    assertThat(subscriber.replies()).extracting(Reply::packetId).containsExactly(1, 2);
    broker.advance(Duration.ofSeconds(2));

    assertThat(subscriber.send(packet(0xC0)).ack(PUBREC, 1).received())
        .containsExactly("PINGRESP", "PUBREL 1");
    assertThat(subscriber.ack(PUBCOMP, 1).reply().packetId()).isEqualTo(3);
    assertThat(subscriber.ack(PUBACK, 2).received()).containsExactly("t q1: d");
  }

  @Test
  void identifierInUseIsSkippedWhenIdentifiersWrap() {
    TestClient subscriber = broker.client(4).subscribe("t", 1);
    TestClient publisher = broker.client(4).publish(2, 1, "t", "never acknowledged");
    int held = subscriber.reply().packetId();
    byte[] burst =
        bytes(Collections.nCopies(1000, publisher.publishPacket("t", 2, 1, bytes())).toArray());

    for (int i = 0; i < 66; i++) {
      publisher.send(burst).output();
      List<Integer> ids = subscriber.replies().stream().map(Reply::packetId).toList();
      assertThat(ids).hasSize(1000).doesNotContain(held, 0);
      subscriber.send(bytes(ids.stream().map(id -> bytes(0x40, 2, id.shortValue())).toArray()));
    }
  }

  @Test
  @Must(v5 = "4.4.0-2")
  void refusalOfTheSubscriberEndsADelivery() {
    TestClient subscriber = broker.client(5, RECEIVE_MAXIMUM, (short) 1).subscribe("t", 2);
    broker.client(5).publish(4, 1, "t", "a").publish(4, 2, "t", "b");

    assertThat(subscriber.send(packet(0x50, (short) 1, 0x80)).received())
        .containsExactly("t q2: a", "t q2: b");
  }

  @Test
  @Must(v5 = "3.3.4-7")
  void exceedingTheReceiveMaximumClosesTheConnection() {
    TestClient client = broker.client(5);
    client.send(
        bytes(
            IntStream.rangeClosed(1, 1024)
                .mapToObj(id -> client.publishPacket("t", 4, id, bytes()))
                .toArray()));
    assertThat(client.replies()).hasSize(1024);

    client.publish(4, 1025, "t", "").expectClosed("DISCONNECT 0x93");
  }

  @BothVersions
  @Must(v3 = "4.6.0-5 4.6.0-6", v5 = "4.6.0-5 4.6.0-6")
  void messagesAndAcknowledgementsKeepTheirOrder(int level) {
    TestClient subscriber = broker.client(level).subscribe("t", 1);
    TestClient publisher = broker.client(level);
    List<Integer> numbers = IntStream.rangeClosed(1, 500).boxed().toList();

    publisher.send(
        bytes(
            numbers.stream().map(n -> publisher.publishPacket("t", 2, n, utf8("" + n))).toArray()));

    assertThat(publisher.replies()).extracting(Reply::packetId).isEqualTo(numbers);
    assertThat(subscriber.replies())
        .extracting(reply -> Integer.parseInt(reply.text()))
        .isEqualTo(numbers);
  }

  @Test
  @Must(v5 = "3.3.2-4 3.3.2-15 3.3.2-16 3.3.2-17 3.3.2-18 3.3.2-20")
  void propertiesAreForwardedLiveAndRetained() {
    TestClient live = broker.client(5).subscribe("t", 0);
    TestClient old = broker.client(4).subscribe("t", 0);
    broker
        .client(5)
        .publish(
            RETAIN,
            0,
            "t",
            "x",
            PAYLOAD_FORMAT,
            1,
            CONTENT_TYPE,
            "a/b",
            RESPONSE_TOPIC,
            "r",
            CORRELATION,
            "c",
            USER_PROPERTY,
            "z",
            "1",
            USER_PROPERTY,
            "a",
            "2",
            USER_PROPERTY,
            "z",
            "3");
    Map<Integer, List<?>> sent =
        Map.of(
            PAYLOAD_FORMAT,
            List.of(1),
            CONTENT_TYPE,
            List.of("a/b"),
            RESPONSE_TOPIC,
            List.of("r"),
            CORRELATION,
            List.of("c"),
            USER_PROPERTY,
            List.of("z=1", "a=2", "z=3"));

    assertThat(live.reply().properties()).isEqualTo(sent);
    assertThat(broker.client(5).request("t", 0).replies().getLast().properties()).isEqualTo(sent);
    assertThat(old.received()).containsExactly("t q0: x");
  }

  @Test
  @Must(v5 = "3.3.2-5 3.3.2-6")
  void expiryCountsDownInTheQueue() {
    TestClient subscriber = broker.client(5, RECEIVE_MAXIMUM, (short) 1).subscribe("t", 1);
    broker
        .client(5)
        .publish(2, 1, "t", "a")
        .publish(2, 2, "t", "b", EXPIRY, 4L)
        .publish(2, 3, "t", "c", EXPIRY, 60L);
    subscriber.received();
    broker.advance(Duration.ofSeconds(5));

    Reply next = subscriber.ack(PUBACK, 1).reply();

    assertThat(next.text()).isEqualTo("c");
    assertThat((int) next.property(EXPIRY).getFirst()).isBetween(45, 55);
  }

  @Test
  @Must(v5 = "3.3.2-7 3.3.2-12")
  void clientAliasesLastForOneConnection() {
    TestClient subscriber = broker.client(5).subscribe("#", 0);
    TestClient publisher = broker.open(5).connect(CLEAN, sized(), "id");
    publisher.publish("a", "1", ALIAS, (short) 64).publish("", "2", ALIAS, (short) 64);
    publisher.publish("b", "3", ALIAS, (short) 64).publish("", "4", ALIAS, (short) 64);

    broker
        .open(5)
        .connect(0, sized(), "id")
        .publish("", "5", ALIAS, (short) 64)
        .expectClosed("DISCONNECT 0x82");
    assertThat(subscriber.received()).containsExactly("a q0: 1", "a q0: 2", "b q0: 3", "b q0: 4");
  }

  @Test
  @Must(v5 = "3.1.2-26 3.1.2-27 3.3.2-11")
  void serverAliasesStayWithinTheClientsMaximum() {
    TestClient one = broker.client(5, ALIAS_MAXIMUM, (short) 1).subscribe("#", 0);
    TestClient none = broker.client(5).subscribe("#", 0);

    broker.client(5).publish("a", "").publish("b", "").publish("a", "");

    assertThat(one.replies())
        .extracting(reply -> reply.topic() + reply.property(ALIAS))
        .containsExactly("a[1]", "b[]", "[1]");
    assertThat(none.replies())
        .extracting(reply -> reply.topic() + reply.property(ALIAS))
        .containsExactly("a[]", "b[]", "a[]");
  }

  @Test
  @Must(v5 = "3.1.2-24 3.1.2-25")
  void messageThatIsTooLargeBlocksNothing() {
    TestClient subscriber =
        broker.client(5, PACKET_SIZE, 40L, RECEIVE_MAXIMUM, (short) 1).subscribe("t", 1);

    broker.client(5).publish(2, 1, "t", "x".repeat(33)).publish(2, 2, "t", "x".repeat(32));

    assertThat(subscriber.reply().size()).isEqualTo(40);
    assertThat(broker.count(Counter.EVENTS_DROPPED_TOO_LONG)).isOne();
  }

  @Test
  @Must(
      v5 =
          "3.1.2-29 3.2.2-19 3.4.2-2 3.4.2-3 3.5.2-2 3.5.2-3 3.6.2-2 3.6.2-3 3.7.2-2 3.7.2-3"
              + " 3.9.2-1 3.9.2-2 3.11.2-1 3.11.2-2 3.14.2-3 3.14.2-4")
  void reasonStringsAreOmittedIfUnwantedOrTooLarge() {
    Function<TestClient, List<Reply>> refusals =
        client ->
            client
                .publish(2, 1, "denied", "")
                .publish(4, 2, "denied", "")
                .request("denied", 0)
                .ack(PUBREC, 3)
                .ack(PUBREL, 4)
                .send(packet(0xA2, (short) 5, sized(), "t"))
                .replies();
    TestClient small = broker.client(5, PACKET_SIZE, 24L);
    TestClient refused = broker.open(5);

    assertThat(refusals.apply(broker.client(5)).getFirst().property(REASON))
        .containsExactly("may not publish to denied");
    assertThat(refusals.apply(broker.client(5, PROBLEM_INFORMATION, 0)))
        .hasSize(6)
        .allMatch(reply -> reply.properties().isEmpty());
    assertThat(refusals.apply(small)).hasSize(6).allMatch(reply -> reply.properties().isEmpty());
    assertThat(small.send(packet(0x00)).reply().properties()).isEmpty();
    assertThat(
            refused
                .send(refused.connectPacket(0, sized(PACKET_SIZE, 24L, AUTH_METHOD, "x"), "id"))
                .reply()
                .properties())
        .isEmpty();
  }

  @Test
  void largeMessageArrivesInPiecesAndIsSharedBySubscribers() {
    List<TestClient> subscribers =
        IntStream.range(0, 4)
            .mapToObj(i -> broker.client(4 + i / 2).subscribe("t", i % 2))
            .toList();
    byte[] payload = new byte[300_000];
    new SplittableRandom(1).nextBytes(payload);
    TestClient publisher = broker.client(4);
    byte[] packet = publisher.publishPacket("t", 2, 1, payload);

    for (int start = 0; start < packet.length; start += 1 + start) {
      publisher.send(Arrays.copyOfRange(packet, start, Math.min(packet.length, 2 * start + 1)));
    }

    assertThat(subscribers)
        .allSatisfy(subscriber -> assertThat(subscriber.reply().rest()).isEqualTo(payload));
  }
}
