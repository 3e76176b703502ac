package io.starling.mqtt;

import static io.starling.mqtt.Wire.ALIAS_MAXIMUM;
import static io.starling.mqtt.Wire.ASSIGNED_ID;
import static io.starling.mqtt.Wire.AUTH_METHOD;
import static io.starling.mqtt.Wire.CLEAN;
import static io.starling.mqtt.Wire.PACKET_SIZE;
import static io.starling.mqtt.Wire.PASSWORD;
import static io.starling.mqtt.Wire.RECEIVE_MAXIMUM;
import static io.starling.mqtt.Wire.SERVER_KEEP_ALIVE;
import static io.starling.mqtt.Wire.SESSION_EXPIRY;
import static io.starling.mqtt.Wire.USER;
import static io.starling.mqtt.Wire.USER_PROPERTY;
import static io.starling.mqtt.Wire.WILL;
import static io.starling.mqtt.Wire.WILL_DELAY;
import static io.starling.mqtt.Wire.WILL_RETAIN;
import static io.starling.mqtt.Wire.bytes;
import static io.starling.mqtt.Wire.packet;
import static io.starling.mqtt.Wire.sized;
import static io.starling.mqtt.Wire.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.Wire.Reply;
import io.starling.mqtt.session.MqttSettings;
import io.starling.router.port.Limits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionTest {

  @AutoClose private final TestBroker broker = new TestBroker();

  private TestClient withWill(int level, int flags, String id) {
    TestClient client = broker.open(level);
    return client.connect(
        WILL | flags, client.properties(), id, client.properties(), "state", "offline");
  }

  private TestClient withDelayedWill(long sessionExpiry, long delay) {
    return broker
        .open(5)
        .connect(
            WILL,
            sized(SESSION_EXPIRY, sessionExpiry),
            "id",
            sized(WILL_DELAY, delay),
            "state",
            "offline");
  }

  @BothVersions
  @Must(v3 = "3.1.0-1 3.1.0-2", v5 = "3.1.0-1 3.1.0-2 3.2.0-2 3.14.0-1")
  void connectComesFirstAndOnlyOnce(int level) {
    TestClient early = broker.open(level).send(packet(0xC0));
    assertThat(early.received()).isEmpty();
    assertThat(early.isOpen()).isFalse();

    TestClient client = broker.client(level);
    client
        .send(client.connectPacket(CLEAN, client.properties(), "id"))
        .expectClosed("DISCONNECT 0x82");
  }

  @Test
  @Must(v3 = "3.1.2-1 3.1.2-2 3.2.2-4 3.2.2-5", v5 = "3.1.2-1 3.1.2-2")
  void otherProtocolsAreRefused() {
    TestClient other = broker.open(4).send(packet(0x10, "HTTP", 4, CLEAN, (short) 0, "id"));
    TestClient future = broker.open(4).send(packet(0x10, "MQTT", 6, CLEAN, (short) 0, "id"));

    assertThat(other.received()).isEmpty();
    assertThat(future.received()).containsExactly("CONNACK 0x1");
    assertThat(other.isOpen() || future.isOpen()).isFalse();
  }

  @Test
  void mqtt31ClientsCanHaveLongIds() {
    TestClient client = broker.open(3).connect(CLEAN, bytes(), "x".repeat(100)).subscribe("t", 0);

    assertThat(client.publish("t", "hi").received()).containsExactly("t q0: hi");
  }

  @BothVersions
  @Must(v3 = "3.1.3-5 3.1.4-4 3.2.0-1 3.12.4-1", v5 = "3.1.3-5 3.1.4-5 3.2.0-1 3.2.2-1 3.12.4-1")
  void packetsAfterConnectWaitForTheLogin(int level) {
    TestClient client = broker.open(level);
    byte[] connect =
        client.connectPacket(
            USER | PASSWORD, client.properties(), "0123456789abcdefghijXYZ", "ann", "secret");

    assertThat(client.send(bytes(connect, packet(0xC0))).received())
        .containsExactly("CONNACK", "PINGRESP");
  }

  @BothVersions
  @Must(v3 = "3.1.4-5", v5 = "3.1.4-2 3.1.4-6 3.2.2-6 3.2.2-7 3.2.2-8")
  void refusedClientPublishesNothing(int level) {
    TestClient watcher = broker.client(5).subscribe("#", 0);
    TestClient client = broker.open(level);
    byte[] connect =
        client.connectPacket(
            WILL | USER | PASSWORD,
            client.properties(),
            "id",
            client.properties(),
            "w",
            "",
            "ann",
            "wrong");

    client.send(bytes(connect, client.publishPacket("t", 0, 0, bytes())));

    assertThat(client.received()).containsExactly(level == 5 ? "CONNACK 0x86" : "CONNACK 0x4");
    assertThat(client.isOpen()).isFalse();
    assertThat(watcher.received()).isEmpty();
  }

  @Test
  @Must(v5 = "3.1.2-28 3.2.2-9 3.2.2-10 3.2.2-12 3.2.2-13 3.2.2-20 4.12.0-6")
  void connackAnnouncesTheLimits() {
    TestClient client = broker.open(5);
    Reply connack =
        client.send(client.connectPacket(0, sized(SESSION_EXPIRY, 3600L), "id")).reply();

    assertThat(connack.properties())
        .isEqualTo(
            Map.of(
                RECEIVE_MAXIMUM, List.of(1024),
                ALIAS_MAXIMUM, List.of(64),
                PACKET_SIZE, List.of(TestBroker.PACKET_SIZE_MAX)));
  }

  @BothVersions
  @Must(
      v3 = "3.1.2-6 3.1.4-3 3.2.2-1 3.2.2-3",
      v5 = "3.1.2-4 3.1.2-6 3.1.4-4 3.2.2-2 3.2.2-3 4.1.0-2")
  void cleanSessionEndsWithItsConnection(int level) {
    for (int flags : new int[] {CLEAN, CLEAN, 0}) {
      TestClient client = broker.open(level);
      client.connect(flags, client.properties(), "id");
      assertThat(client.publish("t", "unheard").received()).isEmpty();
      client.subscribe("t", 1).drop();
    }
  }

  @Test
  @Must(v3 = "3.1.3-6 3.1.3-7 3.1.3-8 3.1.3-9", v5 = "3.1.3-6 3.1.3-7 3.1.3-8 3.2.2-16")
  void emptyClientIdIsAssignedOrRefused() {
    TestClient first = broker.open(4).connect(CLEAN, bytes(), "");
    broker.open(4).connect(CLEAN, bytes(), "");
    TestClient persistent = broker.open(4);
    persistent.send(persistent.connectPacket(0, bytes(), ""));
    TestClient modern = broker.open(5);
    Object assigned =
        modern.send(modern.connectPacket(0, sized(), "")).reply().property(ASSIGNED_ID).getFirst();
    broker.open(5).connect(CLEAN, sized(), assigned);
    TestClient tooLong = broker.open(5);

    assertThat(first.isOpen()).isTrue();
    assertThat(persistent.received()).containsExactly("CONNACK 0x2");
    assertThat(persistent.isOpen()).isFalse();
    modern.expectClosed("DISCONNECT 0x8e");
    tooLong.send(tooLong.connectPacket(0, sized(), "x".repeat(1025))).expectClosed("CONNACK 0x85");
  }

  @Test
  @Must(v5 = "4.12.0-1 4.12.0-4")
  void enhancedAuthenticationIsRefused() {
    TestClient client = broker.open(5);

    client
        .send(client.connectPacket(0, sized(AUTH_METHOD, "SCRAM-SHA-1"), "id"))
        .expectClosed("CONNACK 0x8c");
  }

  @BothVersions
  @Must(v3 = "3.1.2-24", v5 = "3.1.2-22 3.2.2-22 4.1.0-1")
  void silenceOfOneAndAHalfIntervalsClosesTheConnection(int level) {
    TestClient client = withWill(level, CLEAN, "id");
    broker.advance(Duration.ofSeconds(9));
    client.send(packet(0xC0)).received();
    TestClient watcher = broker.client(5).subscribe("state", 0);
    broker.advance(Duration.ofSeconds(7));
    watcher.send(packet(0xC0)).received();
    assertThat(client.isOpen()).isTrue();

    broker.advance(Duration.ofMillis(8100));

    client.expectClosed("DISCONNECT 0x8d");
    assertThat(watcher.received()).containsExactly("state q0: offline");
  }

  @Test
  void serverCanShortenTheKeepAlive() {
    MqttSettings settings =
        TestSettings.mqtt(
            Map.of(
                "receiveMaximum",
                1,
                "sendMaximum",
                1,
                "topicAliases",
                0,
                "maxKeepAlive",
                Duration.ofSeconds(2)));
    try (TestBroker strict = new TestBroker(Limits.DEFAULT, settings)) {
      TestClient client = strict.open(5);
      Reply connack = client.send(client.connectPacket(0, sized(), "id")).reply();
      strict.advance(Duration.ofMillis(3100));

      assertThat(connack.property(SERVER_KEEP_ALIVE)).containsExactly(2);
      client.expectClosed("DISCONNECT 0x8d");
    }
  }

  @BothVersions
  @Must(v3 = "3.1.3-2 3.1.4-2", v5 = "3.1.3-2 3.1.4-3 3.14.2-2 3.14.4-1")
  void takeoverPublishesTheOldWillBeforeTheNewMessages(int level) {
    List<TestClient> watchers =
        List.of(broker.client(5).subscribe("state", 0), broker.client(5).subscribe("state", 0));
    TestClient old = withWill(level, CLEAN, "id");
    TestClient next = broker.open(level);

    next.send(
        bytes(
            next.connectPacket(CLEAN, next.properties(), "id"),
            next.publishPacket("state", 0, 0, utf8("online"))));

    assertThat(old.replies())
        .allMatch(last -> last.code() == 0x8E && last.property(SESSION_EXPIRY).isEmpty())
        .hasSize(level - 4);
    assertThat(old.isOpen()).isFalse();
    for (TestClient watcher : watchers) {
      assertThat(watcher.received()).containsExactly("state q0: offline", "state q0: online");
    }
  }

  @Test
  void anotherUserCannotTakeOverAClientId() {
    TestClient ann = broker.open(5).connect(USER | PASSWORD, sized(), "id", "ann", "secret");
    TestClient bob = broker.open(5).connect(USER | PASSWORD, sized(), "id", "bob", "secret");
    broker.open(5).connect(CLEAN, sized(), "id");
    assertThat(ann.isOpen() && bob.isOpen()).isTrue();

    broker.open(5).connect(USER | PASSWORD, sized(), "id", "ann", "secret");

    ann.expectClosed("DISCONNECT 0x8e");
    assertThat(bob.isOpen()).isTrue();
  }

  @BothVersions
  @Must(v3 = "3.1.2-8 3.1.2-16 3.1.2-17", v5 = "3.1.2-7 3.1.2-8 3.1.2-14 3.1.2-15")
  void willIsPublishedOnceWithItsFlags(int level) {
    TestClient watcher = broker.client(level).subscribe("state", 2);
    withWill(level, 0x08, "a").drop();
    broker.client(level).subscribe("state", 2);
    withWill(level, 0x10 | WILL_RETAIN, "b").send(packet(0x00));

    assertThat(watcher.received()).containsExactly("state q1: offline", "state q2: offline");
    assertThat(broker.client(level).request("state", 2).received())
        .containsExactly("SUBACK 1 02", "state q2 retained: offline");
  }

  @BothVersions
  @Must(v3 = "3.1.2-10 3.1.2-12 3.14.4-3", v5 = "3.1.2-10 3.14.4-3")
  void normalDisconnectDiscardsTheWill(int level) {
    TestClient watcher = broker.client(level).subscribe("#", 0);
    TestClient client = withWill(level, CLEAN, "id").send(packet(0xE0));
    broker.client(level).drop();

    assertThat(client.isOpen()).isFalse();
    assertThat(watcher.received()).isEmpty();
  }

  @Test
  @Must(v5 = "3.1.3-10")
  void disconnectCanAskForTheWillWithItsProperties() {
    TestClient watcher = broker.client(5).subscribe("state", 0);
    byte[] properties = sized(USER_PROPERTY, "b", "1", USER_PROPERTY, "a", "2");
    broker.open(5).connect(WILL, sized(), "id", properties, "state", "x").send(packet(0xE0, 0x04));

    assertThat(watcher.reply().property(USER_PROPERTY)).containsExactly("b=1", "a=2");
  }

  @Test
  void willOnAReservedTopicRefusesTheLoginAndTakesNothingOver() {
    TestClient old = broker.open(5).connect(CLEAN, sized(), "id");
    TestClient client = broker.open(5);

    client
        .send(client.connectPacket(WILL, sized(), "id", sized(), "$SYS/x", ""))
        .expectClosed("CONNACK 0x87");

    assertThat(old.isOpen()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"60, 3", "3, 60"})
  void willWaitsForItsDelayOrTheSessionExpiry(long sessionExpiry, long delay) {
    TestClient watcher = broker.client(5).subscribe("state", 0);
    withDelayedWill(sessionExpiry, delay).subscribe("$rpc/p", 0).drop();
    watcher.subscribe("$rpc/p", 0);
    broker.advance(Duration.ofSeconds(1));
    assertThat(watcher.received()).isEmpty();

    broker.advance(Duration.ofMillis(2100));

    assertThat(watcher.received()).containsExactly("state q0: offline");
    assertThat(broker.sessions()).isOne();
  }

  @ParameterizedTest
  @CsvSource({"60, 0, 0", "60, 2, 1", "0, 0, 1"})
  @Must(v5 = "3.1.3-9")
  void onlyAResumingClientCancelsADelayedWill(long sessionExpiry, int flags, int wills) {
    TestClient watcher = broker.client(5).subscribe("state", 0);
    withDelayedWill(sessionExpiry, 3).drop();
    TestClient next = broker.open(5);
    assertThat(next.send(next.connectPacket(flags, sized(), "id")).received())
        .containsExactly(wills == 0 ? "CONNACK 0x100" : "CONNACK");
    assertThat(watcher.received()).hasSize(wills);

    broker.advance(Duration.ofSeconds(4));

    assertThat(watcher.received()).isEmpty();
  }

  @Test
  void stoppingNodeSaysSo() {
    TestClient client = broker.client(5);
    withDelayedWill(60, 60).drop();

    broker.stop();

    client.expectClosed("DISCONNECT 0x8b");
    assertThat(broker.sessions()).isZero();
  }

  @Test
  void messagesThatAStoppingNodeHasSentAreNoLoss() {
    TestClient subscriber = broker.client(5).subscribe("jobs/+", 1);
    broker.client(5).publish(2, 1, "jobs/1", "open");

    broker.stop();

    assertThat(subscriber.received()).containsExactly("jobs/1 q1: open", "DISCONNECT 0x8b");
    assertThat(broker.discarded()).isZero();
  }
}
