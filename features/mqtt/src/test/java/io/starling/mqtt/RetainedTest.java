package io.starling.mqtt;

import static io.starling.mqtt.Wire.EXPIRY;
import static io.starling.mqtt.Wire.RECEIVE_MAXIMUM;
import static io.starling.mqtt.Wire.RETAIN;
import static io.starling.mqtt.Wire.RETAIN_AS_PUBLISHED;
import static io.starling.mqtt.Wire.bytes;
import static io.starling.mqtt.Wire.packet;
import static io.starling.mqtt.Wire.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.Wire.Reply;
import io.starling.mqtt.packet.PacketType;
import io.starling.mqtt.persistent.Loss;
import io.starling.mqtt.session.MqttSettings;
import io.starling.router.port.Limits;
import io.starling.router.port.SlowReceiverPolicy;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

@FullTier
class RetainedTest {

  @AutoClose private final TestBroker broker = new TestBroker();

  private List<String> retained(int level, String filter) {
    return broker.client(level).request(filter, 2).received().stream().skip(1).toList();
  }

  @BothVersions
  @Must(
      v3 = "3.1.2-7 3.3.1-5 3.3.1-6 3.3.1-7 3.3.1-8 3.3.1-9 3.3.1-12",
      v5 = "3.3.1-5 3.3.1-8 3.3.1-9 3.3.1-12")
  void latestRetainedMessageOutlivesItsPublisher(int level) {
    TestClient live = broker.client(level).subscribe("a/1", 0);

    broker
        .client(level)
        .publish(2 | RETAIN, 1, "a/1", "old")
        .publish(RETAIN, 0, "a/1", "new")
        .publish("a/1", "live")
        .publish(2 | RETAIN, 2, "a/2", "x")
        .drop();

    assertThat(live.received()).containsExactly("a/1 q0: old", "a/1 q0: new", "a/1 q0: live");
    assertThat(retained(level, "a/+"))
        .containsExactly("a/1 q0 retained: new", "a/2 q1 retained: x");
  }

  @BothVersions
  @Must(v3 = "3.3.1-10 3.3.1-11", v5 = "3.3.1-6 3.3.1-7")
  void emptyMessageIsDeliveredAndClearsOnlyItsTopic(int level) {
    TestClient publisher =
        broker.client(level).publish(RETAIN, 0, "a", "parent").publish(RETAIN, 0, "a/b", "child");
    TestClient live = broker.client(level).request("a/b", 0);

    publisher.publish(2 | RETAIN, 1, "a/b", "");

    assertThat(publisher.received()).containsExactly("PUBACK 1");
    assertThat(live.received()).endsWith("a/b q0: ");
    assertThat(retained(level, "#")).containsExactly("a q0 retained: parent");
  }

  @Test
  @Must(v5 = "3.3.1-10 3.3.1-11 3.3.1-13")
  void subscriptionOptionsControlRetainedMessages() {
    TestClient publisher = broker.client(5).publish(RETAIN, 0, "t", "x");
    TestClient never = broker.client(5).subscribe("t", 0x20 | RETAIN_AS_PUBLISHED);
    TestClient ifNew = broker.client(5).request("t", 0x10).request("t", 0x10);
    assertThat(ifNew.received()).containsExactly("SUBACK 1 00", "t q0 retained: x", "SUBACK 1 00");

    publisher.publish(RETAIN, 0, "t", "y").publish("t", "z");

    assertThat(never.received()).containsExactly("t q0 retained: y", "t q0: z");
  }

  @Test
  void expiryCountsDownWhileAMessageIsRetained() {
    broker
        .client(5)
        .publish(RETAIN, 0, "a", "x", EXPIRY, 100L)
        .publish(RETAIN, 0, "b", "x", EXPIRY, 30L);
    broker.advance(Duration.ofSeconds(40));
    broker.client(5).publish(RETAIN, 0, "c", "x", EXPIRY, 0L);

    List<Reply> replies = broker.client(5).request("#", 0).replies();

    assertThat(replies).extracting(Reply::topic).containsExactly("", "a");
    assertThat((int) replies.getLast().property(EXPIRY).getFirst()).isBetween(50, 60);
  }

  @Test
  void allRetainedMessagesArriveAtTheReadersPace() {
    Limits limits = Limits.DEFAULT.withOutbound(256 << 10, 512 << 10, SlowReceiverPolicy.DROP);
    try (TestBroker small = new TestBroker(limits, MqttSettings.DEFAULT)) {
      TestClient publisher = small.client(4);
      publisher.send(
          bytes(
              IntStream.range(0, 12_500)
                  .mapToObj(i -> publisher.publishPacket("d/" + i, 2 | RETAIN, 1, utf8("x")))
                  .toArray()));
      TestClient reader = small.client(5, RECEIVE_MAXIMUM, (short) 500).request("d/#", 1);
      Set<String> topics = new HashSet<>();

      for (int round = 0; round < 100 && topics.size() < 12_500; round++) {
        List<Reply> messages =
            reader.replies().stream().filter(reply -> reply.type() == PacketType.PUBLISH).toList();
        messages.forEach(message -> topics.add(message.topic()));
        reader.send(
            bytes(
                messages.stream()
                    .map(message -> packet(0x40, (short) message.packetId()))
                    .toArray()));
        small.advance(Duration.ofMillis(200));
      }

      assertThat(topics).hasSize(12_500);
    }
  }

  @Test
  void noLocalDoesNotHideOwnRetainedMessageFromALaterSubscription() {
    TestClient client = broker.client(5).subscribe("t", Wire.NO_LOCAL);
    assertThat(client.publish(RETAIN, 0, "t", "own").received()).isEmpty();

    assertThat(client.request("+", 0).received())
        .containsExactly("SUBACK 1 00", "t q0 retained: own");
  }

  @Test
  void messageThatCannotBeRetainedIsRefusedWhereMqttCanSaySo() {
    TestClient filler = broker.client(5);
    byte[] large = new byte[TestBroker.PACKET_SIZE_MAX - 100];
    for (int i = 0; i < 63; i++) {
      filler.send(filler.publishPacket("t/" + i, RETAIN, 0, large));
    }
    TestClient old = broker.client(4);

    assertThat(filler.send(filler.publishPacket("u", 2 | RETAIN, 1, large)).received())
        .containsExactly("PUBACK 1 0x97");
    assertThat(old.send(old.publishPacket("u", 2 | RETAIN, 1, large)).received())
        .containsExactly("PUBACK 1");
    assertThat(broker.store().losses()).isEqualTo(Map.of(Loss.NOT_RETAINED, 2L));
  }
}
