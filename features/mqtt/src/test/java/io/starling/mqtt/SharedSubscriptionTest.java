package io.starling.mqtt;

import static io.starling.mqtt.Wire.NO_LOCAL;
import static io.starling.mqtt.Wire.RETAIN;
import static io.starling.mqtt.Wire.bytes;
import static io.starling.mqtt.Wire.packet;
import static io.starling.mqtt.packet.PacketType.PUBACK;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.persistent.Loss;
import io.starling.router.port.IngressEvent;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SharedSubscriptionTest {

  private TestBroker broker = new TestBroker();

  @AfterEach
  void close() {
    broker.close();
  }

  private void publish(int qos, String... payloads) {
    TestClient publisher = broker.client(5);
    for (int i = 0; i < payloads.length; i++) {
      publisher.publish(qos << 1, i + 1, "jobs/1", payloads[i]);
    }
  }

  private TestClient persistent(String id) {
    TestClient client = broker.open(4);
    return client.send(client.connectPacket(0, bytes(), id));
  }

  @BothVersions
  @Must(v5 = "4.8.2-3")
  void eachGroupGetsEachMessageOnce(int level) {
    TestClient first = broker.client(level).subscribe("$share/g/jobs/+", 1);
    TestClient second = broker.client(level).subscribe("$share/g/jobs/+", 0);
    TestClient other = broker.client(level).subscribe("$share/h/jobs/+", 1).subscribe("jobs/1", 0);

    publish(1, "a", "b");

    assertThat(first.received()).containsExactly("jobs/1 q1: a");
    assertThat(second.received()).containsExactly("jobs/1 q0: b");
    assertThat(other.received())
        .containsExactlyInAnyOrder("jobs/1 q1: a", "jobs/1 q1: b", "jobs/1 q0: a", "jobs/1 q0: b");
  }

  @Test
  void idleMembersTakeTurns() {
    TestClient first = broker.client(5).subscribe("$share/g/jobs/+", 1);
    TestClient second = broker.client(5).subscribe("$share/g/jobs/+", 1);

    publish(0, "a", "b", "c");

    assertThat(first.received()).containsExactly("jobs/1 q0: a", "jobs/1 q0: c");
    assertThat(second.received()).containsExactly("jobs/1 q0: b");
  }

  @Test
  void unacknowledgedMessagesOfADeadMemberGoToAnother() {
    TestClient first = broker.client(5).subscribe("$share/g/jobs/+", 1);
    publish(1, "done", "open");
    TestClient second = broker.client(5).subscribe("$share/g/jobs/+", 1);

    first.ack(PUBACK, 1).drop();

    assertThat(second.received()).containsExactly("jobs/1 q1: open");
    assertThat(broker.discarded()).isZero();
  }

  @Test
  void queueOfSleepingMembersBelongsToTheGroupAndSurvivesARestart() {
    persistent("sleeper").request("$share/g/jobs/#", 1).drop();
    publish(0, "not queued");
    publish(1, "queued");
    broker = broker.afterPowerCut();

    TestClient worker = broker.client(5).request("$share/g/jobs/#", 1);
    publish(1, "live");

    assertThat(worker.received())
        .containsExactly("SUBACK 1 01", "jobs/1 q1: queued", "jobs/1 q1: live");
    assertThat(persistent("sleeper").received()).containsExactly("CONNACK 0x100");
  }

  @Test
  void returningMemberGetsTheQueueWithoutSubscribingAgain() {
    persistent("sleeper").request("$share/g/jobs/#", 1).drop();
    publish(1, "queued");

    TestClient sleeper = persistent("sleeper");

    assertThat(sleeper.received()).containsExactly("CONNACK 0x100", "jobs/1 q1: queued");
  }

  @Test
  @Must(v5 = "4.8.2-4 4.8.2-5")
  void sharedSubscriptionHasAtMostQos1AndNoRetainedMessages() {
    broker.client(5).publish(2 | RETAIN, 1, "jobs/1", "retained");

    assertThat(broker.client(5).request("$share/g/jobs/1", 2).received())
        .containsExactly("SUBACK 1 01");
  }

  @Test
  @Must(v5 = "4.8.2-6")
  void messageThatAMemberRefusesIsDiscarded() {
    TestClient first = broker.client(5).subscribe("$share/g/jobs/+", 1);
    publish(1, "bad");
    TestClient second = broker.client(5).subscribe("$share/g/jobs/+", 1);

    first.send(packet(PUBACK.firstByte(), (short) 1, 0x80)).drop();

    assertThat(second.received()).isEmpty();
  }

  @Test
  void messageThatIsTooLargeForOneMemberWaitsForAnother() {
    persistent("sleeper").request("$share/g/jobs/+", 1).drop();
    String large = "x".repeat(200);
    publish(1, large, "small");

    TestClient small = broker.client(5, Wire.PACKET_SIZE, 100L).request("$share/g/jobs/+", 1);

    assertThat(small.received()).containsExactly("SUBACK 1 01", "jobs/1 q1: small");
    assertThat(persistent("sleeper").received())
        .containsExactly("CONNACK 0x100", "jobs/1 q1: " + large);
    assertThat(broker.store().losses()).isEmpty();
  }

  @Test
  void messageThatIsTooLargeForAllMembersIsDiscarded() {
    TestClient small = broker.client(5, Wire.PACKET_SIZE, 100L).subscribe("$share/g/jobs/+", 1);

    publish(1, "x".repeat(200), "small");

    assertThat(small.received()).containsExactly("jobs/1 q1: small");
    assertThat(broker.store().losses()).isEqualTo(Map.of(Loss.TOO_LARGE, 1L));
    assertThat(broker.store().victims()).containsExactly("$share/g/jobs/+");
  }

  @Test
  void membersWithAndWithoutTheParentTopicFormOneGroup() {
    TestClient whole = broker.client(5).subscribe("$share/g/jobs/#", 1);
    broker.deny(uri -> uri.text().equals("jobs.#"));
    TestClient narrow = broker.client(5).subscribe("$share/g/jobs/#", 1);

    publish(1, "a", "b");
    broker.client(5).publish(2, 1, "jobs", "c").publish(2, 2, "jobs", "d");

    assertThat(whole.received()).containsExactly("jobs/1 q1: a", "jobs q1: c", "jobs q1: d");
    assertThat(narrow.received()).containsExactly("jobs/1 q1: b");
  }

  @Test
  void membershipOutlastsATemporaryDenial() {
    persistent("sleeper").request("$share/g/jobs/+", 1).drop();
    publish(1, "forbidden");
    broker.deny(uri -> uri.text().startsWith("jobs"));
    TestClient denied = persistent("sleeper");
    assertThat(denied.received()).containsExactly("CONNACK 0x100");
    denied.drop();
    broker.deny(_ -> false);

    publish(1, "allowed");

    assertThat(persistent("sleeper").received())
        .containsExactly("CONNACK 0x100", "jobs/1 q1: allowed");
    assertThat(broker.store().losses()).isEqualTo(Map.of(Loss.NOT_AUTHORIZED, 1L));
  }

  @Test
  void groupEndsWithItsLastMember() {
    TestClient member = broker.client(5).subscribe("$share/g/jobs/+", 1);
    publish(1, "open");
    member.output();

    assertThat(member.send(packet(0xA2, (short) 2, 0, "$share/g/jobs/+")).received())
        .containsExactly("UNSUBACK 2 00");
    publish(1, "unheard");
    assertThat(member.received()).isEmpty();
    for (int minute = 0; minute < 4; minute++) {
      broker.advance(Duration.ofMinutes(1));
    }

    assertThat(broker.store().losses()).isEqualTo(Map.of(Loss.SESSION_ENDED, 1L));
    assertThat(broker.store().store().table().mailboxes()).isEmpty();
  }

  @Test
  @Must(v5 = "4.8.2-1 4.8.2-2")
  void malformedAndForbiddenFiltersAreRefused() {
    TestClient client = broker.client(5);
    for (String filter : List.of("$share/g", "$share/g/", "$share//a", "$share/+/a")) {
      assertThat(client.request(filter, 1).received()).as(filter).containsExactly("SUBACK 1 8f");
    }
    assertThat(client.request("$share/g/denied/#", 1).received()).containsExactly("SUBACK 1 87");
    client.request("$share/g/a", 1 | NO_LOCAL).expectClosed("DISCONNECT 0x82");
  }

  @Test
  void memberThatLosesItsPermissionGetsNothing() {
    TestClient member = broker.client(5).subscribe("$share/g/jobs/+", 1);
    persistent("sleeper").request("$share/g/jobs/+", 1).drop();
    broker.deny(uri -> uri.text().startsWith("jobs"));
    PublishOptions options = PublishOptions.DEFAULT;
    IngressEvent event = new IngressEvent(Uri.of("jobs.1"), Payload.of("secret"), options);

    broker
        .router()
        .client()
        .publish(TestBroker.REALM, 0, List.of(event), Duration.ofSeconds(1), _ -> {});
    broker.settle();

    member.expectClosed("DISCONNECT 0x87");
    assertThat(broker.store().store().table().total().messages()).isOne();
  }
}
