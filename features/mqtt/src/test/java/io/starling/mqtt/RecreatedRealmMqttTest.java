package io.starling.mqtt;

import static io.starling.mqtt.Wire.CLEAN;
import static io.starling.mqtt.Wire.SESSION_EXPIRY;
import static io.starling.mqtt.Wire.WILL;
import static io.starling.mqtt.Wire.WILL_DELAY;
import static io.starling.mqtt.Wire.bytes;
import static io.starling.mqtt.Wire.packet;
import static io.starling.mqtt.Wire.sized;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A realm is deleted and created for another tenant, and one node learns of it late. */
class RecreatedRealmMqttTest {

  private static final String PRESENT = "CONNACK 0x100";

  /** Enough client ids that each node is the steward of some. */
  private static final List<String> DEVICES =
      IntStream.range(0, 12).mapToObj(i -> "d" + i).toList();

  @AutoClose private final TwoNodes nodes = new TwoNodes();

  private final TestBroker current = nodes.a();
  private final TestBroker stale = nodes.b();
  private int clients;

  @BeforeEach
  void joinSessionStores() {
    current.store().follow(Set.of("node2"), true);
    stale.store().follow(Set.of("node1"), true);
    nodes.settle();
  }

  @Test
  void liveMessagesStayWithTheirTenant() {
    TestClient oldTenant = subscriber(stale, "news");
    current.recreateRealm();
    TestClient newTenant = subscriber(current, "news");

    publish(stale, "news", "old");
    publish(current, "news", "new");

    assertThat(oldTenant.received()).containsExactly("news q1: old");
    assertThat(newTenant.received()).containsExactly("news q1: new");
  }

  @Test
  void newTenantsDelayedWillsWaitUntilTheirStewardHasCaughtUp() {
    TestClient oldTenant = subscriber(stale, "will");
    current.recreateRealm();
    TestClient newTenant = subscriber(current, "will");

    DEVICES.forEach(id -> leaveDelayedWill(current, id));
    passSeconds(10, current, stale);
    assertThat(oldTenant.received()).isEmpty();

    stale.recreateRealm();
    nodes.cut(); // Only a new link of TwoNodes repeats the routes.
    nodes.link();
    passSeconds(5, current, stale);
    assertThat(newTenant.replies())
        .extracting(Wire.Reply::text)
        .containsExactlyInAnyOrderElementsOf(DEVICES);
  }

  @Test
  void oldTenantsDelayedWillsAreDiscardedByANodeThatReplacesTheirSteward() {
    current.recreateRealm();
    TestClient newTenant = subscriber(current, "will");

    DEVICES.forEach(id -> leaveDelayedWill(stale, id));
    passSeconds(80, current);

    assertThat(newTenant.received()).isEmpty();
  }

  @Test
  void messageThatWaitsWhileItsNodeCatchesUpIsNotQueuedForTheNewTenant() {
    TestClient oldTenant = client(stale);
    current.recreateRealm();
    TestClient device = subscribed(connected(current.resume("device")), "orders");

    stale
        .store()
        .stallDuring(
            () -> {
              oldTenant.publish(2, 1, "orders", "old");
              stale.recreateRealm();
            });
    publish(stale, "orders", "new");

    assertThat(device.received()).containsExactly("orders q1: new");
  }

  @Test
  void clientThatConnectsJustBeforeItsRealmClosesGetsNoSessionOfTheNewTenant() {
    subscriber(stale, "news");
    current.recreateRealm();
    subscribed(connected(current.resume("device")), "orders").drop();
    publish(current, "orders", "new");

    stale.store().deleteRealm();
    TestClient oldTenant = stale.resume("device");
    nodes.settle();

    assertThat(oldTenant.received()).containsExactly("CONNACK");
  }

  @Test
  void deletingAUserOfTheOldTenantEndsNoSessionOfTheNewOne() {
    current.recreateRealm();
    DEVICES.forEach(id -> connected(resumeAsAnn(id)).drop());
    nodes.settle();

    stale.store().deleteUser("ann");
    passSeconds(3, current, stale);

    for (String id : DEVICES) {
      TestClient device = resumeAsAnn(id);
      nodes.settle();
      assertThat(device.received()).containsExactly(PRESENT);
    }
  }

  @Test
  void aNamesakeDoesNotPublishTheDelayedWillOfADeletedUser() {
    TestClient watcher = subscriber(current, "will");
    TestClient old = current.open(5);
    old.send(
        old.connectPacket(
            WILL | Wire.USER | Wire.PASSWORD,
            sized(SESSION_EXPIRY, 1000L),
            "d",
            sized(WILL_DELAY, 3L),
            "will",
            "gone",
            "ann",
            "secret"));
    connected(old).drop();
    nodes.settle();

    current.store().deleteUser("ann");
    stale.store().deleteUser("ann");
    connected(resumeAsAnn("d"));
    passSeconds(5, current, stale);

    assertThat(watcher.received()).isEmpty();
  }

  private TestClient resumeAsAnn(String id) {
    TestClient client = current.open(4);
    return client.send(
        client.connectPacket(Wire.USER | Wire.PASSWORD, bytes(), id, "ann", "secret"));
  }

  private void leaveDelayedWill(TestBroker node, String id) {
    TestClient client = node.open(5);
    client.send(
        client.connectPacket(
            WILL | 8, sized(SESSION_EXPIRY, 1000L), id, sized(WILL_DELAY, 3L), "will", id));
    connected(client).drop();
    nodes.settle();
  }

  /** Returns a client with a clean session, which has no keep-alive. */
  private TestClient client(TestBroker node) {
    byte[] connect = packet(0x10, "MQTT", 4, CLEAN, (short) 0, "client" + clients++);
    return connected(node.open(4).send(connect));
  }

  private TestClient connected(TestClient client) {
    nodes.settle();
    assertThat(client.received()).containsExactly("CONNACK");
    return client;
  }

  private TestClient subscriber(TestBroker node, String filter) {
    return subscribed(client(node), filter);
  }

  private TestClient subscribed(TestClient client, String filter) {
    client.request(filter, 1);
    nodes.settle();
    assertThat(client.received()).containsExactly("SUBACK 1 01");
    return client;
  }

  private void publish(TestBroker node, String topic, String payload) {
    client(node).publish(2, 1, topic, payload);
    nodes.settle();
  }

  private void passSeconds(int seconds, TestBroker... running) {
    for (int i = 0; i < seconds; i++) {
      for (TestBroker node : running) {
        node.advance(Duration.ofSeconds(1));
      }
      nodes.settle();
    }
  }
}
