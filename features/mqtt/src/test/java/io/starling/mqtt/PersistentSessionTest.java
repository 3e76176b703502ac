package io.starling.mqtt;

import static io.starling.mqtt.Wire.CLEAN;
import static io.starling.mqtt.Wire.DUP;
import static io.starling.mqtt.Wire.EXPIRY;
import static io.starling.mqtt.Wire.NO_LOCAL;
import static io.starling.mqtt.Wire.PACKET_SIZE;
import static io.starling.mqtt.Wire.RECEIVE_MAXIMUM;
import static io.starling.mqtt.Wire.RETAIN;
import static io.starling.mqtt.Wire.SESSION_EXPIRY;
import static io.starling.mqtt.Wire.SUBSCRIPTION_ID;
import static io.starling.mqtt.Wire.USER_PROPERTY;
import static io.starling.mqtt.Wire.WILL;
import static io.starling.mqtt.Wire.WILL_DELAY;
import static io.starling.mqtt.Wire.bytes;
import static io.starling.mqtt.Wire.packet;
import static io.starling.mqtt.Wire.sized;
import static io.starling.mqtt.packet.PacketType.PUBACK;
import static io.starling.mqtt.packet.PacketType.PUBCOMP;
import static io.starling.mqtt.packet.PacketType.PUBREC;
import static io.starling.mqtt.packet.PacketType.PUBREL;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.Wire.Reply;
import io.starling.mqtt.packet.PacketType;
import io.starling.mqtt.persistent.Loss;
import io.starling.mqtt.persistent.SessionSettings;
import io.starling.router.port.Limits;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Persistent sessions on one node. A restart is a power cut. */
class PersistentSessionTest {

  private static final String PRESENT = "CONNACK 0x100";

  private TestBroker broker = new TestBroker();

  @AfterEach
  void close() {
    broker.close();
  }

  /** Sends CONNECT for a session that lasts 100 seconds in MQTT 5. */
  private TestClient resume(int level, String id, Object... properties) {
    TestClient client = broker.open(level);
    byte[] all = client.properties(SESSION_EXPIRY, 100L, bytes(properties));
    return client.send(client.connectPacket(0, all, id));
  }

  private TestClient subscribed(int level, String filter, int options, Object... properties) {
    TestClient client = resume(level, "device");
    assertThat(client.received()).containsExactly("CONNACK");
    return client.subscribe(filter, options, properties);
  }

  private List<String> publish(int qos, String topic, String payload, Object... properties) {
    return broker.client(5).publish(qos << 1, 1, topic, payload, properties).received();
  }

  private void restart() {
    broker = broker.afterPowerCut();
  }

  private void limit(long queueSize, long realmSize, SessionSettings.Overflow overflow) {
    broker.close();
    broker =
        new TestBroker(
            Limits.DEFAULT,
            TestSettings.withSessions(
                Map.of(
                    "maxExpiry",
                    Duration.ofSeconds(50),
                    "queueSize",
                    queueSize,
                    "realmSize",
                    realmSize,
                    "nodeSize",
                    1L << 30,
                    "overflow",
                    overflow,
                    "minReplicas",
                    1)));
  }

  private Map<Loss, Long> losses() {
    return broker.store().losses();
  }

  @BothVersions
  @Must(v3 = "3.1.2-4 3.1.2-5 3.2.2-2 4.1.0-1 4.1.0-2", v5 = "3.1.2-5 3.1.2-23")
  void sleepingClientGetsItsMessagesAfterARestart(int level) {
    subscribed(level, "a/#", 2).drop();
    publish(0, "a/0", "not queued");
    assertThat(publish(1, "a/1", "one")).containsExactly("PUBACK 1");
    assertThat(publish(2, "a/2", "two")).containsExactly("PUBREC 1");
    broker.wamp().send("[16,1,{'acknowledge':true},'a.3',[{'x':1}]]");
    restart();

    TestClient device = resume(level, "device");

    assertThat(device.received())
        .containsExactly(PRESENT, "a/1 q1: one", "a/2 q2: two", "a/3 q1: {\"x\":1}");
    publish(0, "a/0", "live");
    publish(1, "a/1", "once");
    assertThat(device.received()).containsExactly("a/0 q0: live", "a/1 q1: once");
  }

  @BothVersions
  @Must(v3 = "3.3.1-1 4.4.0-1", v5 = "3.3.1-1 4.4.0-1")
  void unfinishedExchangesContinueWithTheirPacketIds(int level) {
    TestClient device = subscribed(level, "a", 2);
    publish(1, "a", "unacknowledged");
    publish(1, "a", "acknowledged");
    publish(2, "a", "received");
    publish(2, "a", "not received");
    assertThat(device.replies()).extracting(Reply::packetId).containsExactly(1, 2, 3, 4);
    assertThat(device.ack(PUBACK, 2).ack(PUBREC, 3).received()).containsExactly("PUBREL 3");
    restart();

    device = resume(level, "device");

    assertThat(device.replies())
        .map(
            reply ->
                reply.type() == PacketType.PUBLISH ? reply.packetId() + " " + reply : "" + reply)
        .containsExactly(
            PRESENT, "1 a q1 dup: unacknowledged", "PUBREL 3", "4 a q2 dup: not received");
    device.ack(PUBACK, 1).ack(PUBCOMP, 3).ack(PUBREC, 4).ack(PUBCOMP, 4).drop();
    assertThat(resume(level, "device").received()).containsExactly(PRESENT);
    assertThat(broker.store().store().table().total().bytes()).isZero();
  }

  @BothVersions
  void qos2MessageThatIsRepeatedAfterARestartIsPublishedOnce(int level) {
    subscribed(level, "a", 1).drop();
    assertThat(resume(level, "sensor").publish(4, 7, "a", "x").received())
        .containsExactly("CONNACK", "PUBREC 7");
    restart();

    TestClient sensor = resume(level, "sensor").publish(4 | DUP, 7, "a", "x").ack(PUBREL, 7);
    sensor.publish(4, 7, "a", "x");

    assertThat(sensor.received()).containsExactly(PRESENT, "PUBREC 7", "PUBCOMP 7", "PUBREC 7");
    assertThat(resume(level, "device").received()).containsExactly(PRESENT, "a q1: x", "a q1: x");
  }

  @BothVersions
  void cleanStartDiscardsTheSession(int level) {
    subscribed(level, "a", 1).drop();
    publish(1, "a", "x");
    TestClient clean = broker.open(level);
    clean.connect(CLEAN, clean.properties(), "device").drop();
    restart();

    assertThat(resume(level, "device").received()).containsExactly("CONNACK");
    assertThat(broker.store().store().table().total().messages()).isZero();
  }

  @Test
  void anotherUserWithTheSameClientIdGetsNothing() {
    subscribed(4, "a", 1).drop();
    publish(1, "a", "x");

    broker.open(4).connect(Wire.USER | Wire.PASSWORD, bytes(), "device", "eve", "secret");

    assertThat(resume(4, "device").received()).containsExactly(PRESENT, "a q1: x");
  }

  @Test
  void cleanSessionsTouchNoDisk() {
    broker.client(5).subscribe("a", 1);
    assertThat(publish(1, "a", "x")).containsExactly("PUBACK 1");

    assertThat(broker.store().disk().operations()).isZero();
  }

  @Test
  void sessionsAndMessagesExpireAcrossARestart() {
    subscribed(5, "a", 1, SUBSCRIPTION_ID, 9).drop();
    publish(1, "a", "short", EXPIRY, 10L);
    publish(1, "a", "long", EXPIRY, 500L, USER_PROPERTY, "k", "v");
    broker.advance(Duration.ofSeconds(60));
    restart();

    TestClient device = resume(5, "device");
    Reply kept = device.replies().getLast();
    assertThat(kept).hasToString("a q1: long");
    assertThat(kept.properties())
        .isEqualTo(
            Map.of(
                EXPIRY, List.of(440), SUBSCRIPTION_ID, List.of(9), USER_PROPERTY, List.of("k=v")));
    assertThat(losses()).isEqualTo(Map.of(Loss.MESSAGE_EXPIRED, 1L));

    device.drop();
    broker.advance(Duration.ofSeconds(60));
    restart();
    broker.advance(Duration.ofSeconds(41));
    assertThat(losses()).isEqualTo(Map.of(Loss.SESSION_ENDED, 1L));
    assertThat(resume(5, "device").received()).containsExactly("CONNACK");
  }

  @Test
  void disconnectCanEndTheSession() {
    subscribed(5, "a", 1).send(packet(0xE0, 0, sized(SESSION_EXPIRY, 0L)));

    assertThat(resume(5, "device").received()).containsExactly("CONNACK");
  }

  @Test
  void delayedWillSurvivesARestart() {
    broker
        .open(5)
        .connect(
            WILL | 8, sized(SESSION_EXPIRY, 100L), "device", sized(WILL_DELAY, 8L), "state", "off")
        .drop();
    broker.advance(Duration.ofSeconds(4));
    restart();
    TestClient watcher = broker.client(5).subscribe("state", 1);

    broker.advance(Duration.ofSeconds(3));
    assertThat(watcher.received()).isEmpty();
    broker.advance(Duration.ofSeconds(1));
    assertThat(watcher.received()).containsExactly("state q1: off");
    broker.advance(Duration.ofSeconds(2));
    assertThat(watcher.received()).isEmpty();
  }

  @Test
  void permissionsAreCheckedWhenAQueuedMessageIsSent() {
    TestClient device = subscribed(5, "a", 1).subscribe("b", 1);
    publish(1, "a", "in flight");
    device.drop();
    publish(1, "a", "queued");
    publish(1, "b", "allowed");
    broker.deny(uri -> uri.text().equals("a"));

    device = resume(5, "device");

    assertThat(device.received()).containsExactly(PRESENT, "b q1: allowed");
    assertThat(losses()).isEqualTo(Map.of(Loss.NOT_AUTHORIZED, 2L));
    broker.deny(_ -> false);
    device.ack(PUBACK, 3).drop();
    publish(1, "a", "allowed again");
    assertThat(resume(5, "device").received()).containsExactly(PRESENT, "a q1: allowed again");
  }

  @Test
  void receiverListsAndNoLocalApplyToQueues() {
    TestClient device = subscribed(5, "a", 1 | NO_LOCAL);
    assertThat(device.publish(2, 1, "a", "own").received()).containsExactly("PUBACK 1");
    device.drop();
    broker.wamp().send("[16,1,{'eligible_authid':['alice']},'a',['private']]");

    assertThat(resume(5, "device").received()).containsExactly(PRESENT);
  }

  @Test
  void eventsFromBridgesAreQueued() {
    subscribed(5, "a", 1).drop();

    assertThat(broker.bringIn("a", "x")).isCompletedWithValue(null);

    assertThat(resume(5, "device").received()).containsExactly(PRESENT, "a q1: x");
  }

  @Test
  void bridgeIsConfirmedOnceAFailedDiskHasItsEvents() {
    subscribed(5, "+", 1).drop();
    broker.store().disk().limit(broker.store().disk().used());

    var beforeFailure = broker.bringIn("a", "1");
    var afterFailure = broker.bringIn("b", "2");
    broker.advance(Duration.ofSeconds(25));
    broker.advance(Duration.ofSeconds(25));
    assertThat(beforeFailure).isNotDone();
    assertThat(afterFailure).isNotDone();
    broker.store().disk().limit(Long.MAX_VALUE);
    broker.advance(Duration.ofSeconds(2));
    broker.advance(Duration.ofSeconds(2));

    assertThat(beforeFailure).isCompletedWithValue(null);
    assertThat(afterFailure).isCompletedWithValue(null);
    restart();
    assertThat(resume(5, "device").received()).containsExactly(PRESENT, "a q1: 1", "b q1: 2");
  }

  @Test
  void retainedMessageIsRepeatedUntilItIsAcknowledged() {
    broker.client(5).publish(2 | RETAIN, 1, "a", "x");
    TestClient device = resume(5, "device").request("a", 1);
    assertThat(device.received()).containsExactly("CONNACK", "SUBACK 1 01", "a q1 retained: x");
    device.drop();

    assertThat(resume(5, "device").received()).containsExactly(PRESENT, "a q1 retained dup: x");
  }

  @Test
  void noLocalKeepsTheClientsOwnWillOutOfItsQueue() {
    TestClient device = broker.open(5);
    byte[] lasting = device.properties(SESSION_EXPIRY, 100L);
    device.connect(Wire.WILL | 1 << 3, lasting, "device", device.properties(), "state", "lost");
    device.subscribe("state", 1 | Wire.NO_LOCAL).drop();

    assertThat(resume(5, "device").received()).containsExactly(PRESENT);
  }

  @Test
  void messageThatIsTooLargeDoesNotBlockTheQueue() {
    subscribed(5, "a", 1).drop();
    publish(1, "a", "x".repeat(200));
    publish(1, "a", "small");

    TestClient device = resume(5, "device", PACKET_SIZE, 100L, RECEIVE_MAXIMUM, (short) 1);

    assertThat(device.received()).containsExactly(PRESENT, "a q1: small");
    assertThat(losses()).isEqualTo(Map.of(Loss.TOO_LARGE, 1L));
  }

  @Test
  void fullQueueMissesNewMessagesAndOthersDoNot() {
    limit(1024, 1 << 20, SessionSettings.Overflow.DROP);
    subscribed(5, "a/#", 1).drop();
    resume(5, "other").request("a/2", 1).drop();
    publish(1, "a/1", "x".repeat(800));

    assertThat(publish(1, "a/2", "y".repeat(200))).containsExactly("PUBACK 1");

    assertThat(losses()).isEqualTo(Map.of(Loss.QUEUE_FULL, 1L));
    assertThat(broker.store().victims()).containsExactly("device");
    assertThat(resume(5, "device").replies()).extracting(Reply::topic).containsExactly("", "a/1");
    assertThat(resume(5, "other").replies()).extracting(Reply::topic).containsExactly("", "a/2");
  }

  @Test
  void fullRealmRefusesPublishersIfConfigured() {
    limit(1 << 20, 1024, SessionSettings.Overflow.REFUSE);
    subscribed(5, "a", 1).drop();
    resume(5, "other").request("a", 1).drop();

    assertThat(publish(1, "a", "x".repeat(800))).as("stored once").containsExactly("PUBACK 1");
    assertThat(publish(1, "a", "y".repeat(200))).containsExactly("PUBACK 1 0x97");

    assertThat(losses()).isEqualTo(Map.of(Loss.REFUSED, 1L));
    assertThat(resume(5, "other").replies().getFirst().property(SESSION_EXPIRY))
        .containsExactly(50);
  }

  @Test
  void messageThatIsNotCommittedInTimeIsCountedAndItsErrorNamesTheCause() {
    subscribed(5, "a", 1).drop();
    WampPeer publisher = broker.wamp();
    broker.store().disk().limit(broker.store().disk().used());

    publisher.send("[16,1,{'acknowledge':true},'a',['x']]");
    broker.advance(Duration.ofSeconds(25));

    assertThat(publisher.received()).singleElement().asString().contains("second node");
    assertThat(losses()).isEqualTo(Map.of(Loss.UNCONFIRMED, 1L));
  }

  @Test
  void fullDiskAcknowledgesNothingAndRecovers() {
    subscribed(5, "a", 1).drop();
    TestClient publisher = broker.client(5);
    broker.store().disk().limit(broker.store().disk().used());

    assertThat(publisher.publish(2, 1, "a", "waits").publish(2, 2, "a", "refused").received())
        .isEmpty();
    broker.client(5);
    broker.store().disk().limit(Long.MAX_VALUE);
    broker.advance(Duration.ofSeconds(2));

    assertThat(publisher.received()).containsExactly("PUBACK 1", "PUBACK 2 0x80");
    restart();
    assertThat(resume(5, "device").received()).containsExactly(PRESENT, "a q1: waits");
  }

  @Test
  @FullTier
  void oneOldMessageDoesNotKeepTheJournalFromShrinking() {
    subscribed(5, "a", 1).drop();
    publish(1, "a", "old");
    TestClient busy = resume(5, "busy").request("b", 1);
    TestClient publisher = broker.client(5);
    for (int i = 1; i <= 100; i++) {
      publisher.publish(2, i, "b", "x".repeat(50_000));
      busy.ack(PUBACK, i).output();
    }

    assertThat(broker.store().disk().used()).isLessThan(2 << 20);
    restart();
    assertThat(resume(5, "device").received()).containsExactly(PRESENT, "a q1: old");
    assertThat(resume(5, "busy").received()).containsExactly(PRESENT);
  }
}
