package io.starling.mqtt;

import static io.starling.mqtt.packet.PacketType.PUBACK;
import static io.starling.mqtt.packet.PacketType.PUBCOMP;
import static io.starling.mqtt.packet.PacketType.PUBREC;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.Wire.Reply;
import io.starling.mqtt.persistent.Loss;
import io.starling.mqtt.persistent.SessionSettings;
import io.starling.router.port.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A queue holds three of these messages, and a client can have two of them unacknowledged. */
class DropOldestTest {

  private static final String PADDING = "x".repeat(900);

  @AutoClose
  private final TestBroker broker =
      new TestBroker(
          Limits.DEFAULT,
          TestSettings.mqtt(
              Map.of(
                  "sendMaximum",
                  2,
                  "sessions",
                  TestSettings.sessions(
                      Map.of(
                          "queueSize",
                          3500L,
                          "groupWindow",
                          2,
                          "overflow",
                          SessionSettings.Overflow.DROP_OLDEST)))));

  private void publish(int qos, int first, int last) {
    TestClient publisher = broker.client(5);
    for (int i = first; i <= last; i++) {
      assertThat(publisher.publish(qos << 1, i, "t/" + i, PADDING).received())
          .containsExactly((qos == 1 ? "PUBACK " : "PUBREC ") + i);
    }
  }

  /** Acknowledges QoS 1 messages until none is left, and returns their topics. */
  private static List<String> drain(TestClient client) {
    List<String> topics = new ArrayList<>();
    for (List<Reply> next = client.replies(); !next.isEmpty(); next = client.replies()) {
      for (Reply packet : next) {
        if (packet.toString().startsWith("t/")) {
          topics.add(packet.toString().split(" ", 2)[0]);
          client.ack(PUBACK, packet.packetId());
        }
      }
    }
    return topics;
  }

  @ParameterizedTest
  @CsvSource({"t/+, device", "$share/g/t/+, $share/g/t/+"})
  void offlineClientGetsTheNewestMessages(String filter, String victim) {
    broker.resume("device").request(filter, 1).drop();

    publish(1, 1, 8);

    assertThat(drain(broker.resume("device"))).containsExactly("t/6", "t/7", "t/8");
    assertThat(broker.store().losses()).isEqualTo(Map.of(Loss.OLDEST_DROPPED, 5L));
    assertThat(broker.store().victims()).containsExactly(victim);
  }

  @ParameterizedTest
  @ValueSource(strings = {"t/+", "$share/g/t/+"})
  void messageInFlightIsNoLossIfItIsAcknowledged(String filter) {
    TestClient slow = broker.resume("device").request(filter, 1);

    publish(1, 1, 8);

    assertThat(drain(slow)).containsExactly("t/1", "t/2", "t/6", "t/7", "t/8");
    assertThat(broker.store().losses()).isEqualTo(Map.of(Loss.OLDEST_DROPPED, 3L));
    assertThat(broker.store().store().table().total().messages()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"t/+", "$share/g/t/+"})
  void messageInFlightIsALossIfItsConnectionEnds(String filter) {
    TestClient slow = broker.resume("device").request(filter, 1);
    publish(1, 1, 8);

    slow.drop();

    assertThat(drain(broker.resume("device"))).containsExactly("t/6", "t/7", "t/8");
    assertThat(broker.store().losses()).isEqualTo(Map.of(Loss.OLDEST_DROPPED, 5L));
  }

  @Test
  void qos2IdsOfDroppedMessagesAreReleasedBeforeTheyAreUsedAgain() {
    TestClient device = broker.resume("device").request("t/+", 2);
    publish(2, 1, 2);
    device.ack(PUBREC, 1).drop();
    publish(2, 3, 5);

    device = broker.resume("device");

    assertThat(device.received()).containsExactly("CONNACK 0x100", "PUBREL 1", "PUBREL 2");
    assertThat(device.ack(PUBCOMP, 1).ack(PUBCOMP, 2).replies())
        .map(Reply::packetId)
        .containsExactly(3, 4);
    assertThat(broker.store().losses()).isEqualTo(Map.of(Loss.OLDEST_DROPPED, 1L));
  }

  @Test
  void messageLargerThanTheQueuePushesNothingOut() {
    broker.resume("device").request("t/+", 1).drop();
    publish(1, 1, 2);

    broker.client(5).publish(2, 1, "t/large", PADDING.repeat(4));

    assertThat(drain(broker.resume("device"))).containsExactly("t/1", "t/2");
    assertThat(broker.store().losses()).isEqualTo(Map.of(Loss.QUEUE_FULL, 1L));
  }
}
