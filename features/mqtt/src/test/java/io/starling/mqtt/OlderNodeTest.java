package io.starling.mqtt;

import static io.starling.mqtt.Wire.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kit.assignment.LiveNodes;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The events of a node without a session store. {@code node2} is that node. */
class OlderNodeTest {

  private static final String PRESENT = "CONNACK 0x100";
  private static final Set<String> OLDER = Set.of("node2");

  /** This node, {@code node1}, is the collector. */
  private static final LiveNodes MIXED = new LiveNodes(Set.of("node1", "node2"), Set.of(), OLDER);

  private static final LiveNodes OTHER_COLLECTOR =
      new LiveNodes(Set.of("node0", "node1", "node2"), Set.of(), OLDER);

  private final TwoNodes nodes = TwoNodes.withOlderSecondNode();
  private final TestBroker broker = nodes.a();
  private final WampPeer publisher = nodes.b().wamp();
  private int request;

  @AfterEach
  void close() {
    nodes.close();
  }

  private TestClient resume(String id) {
    TestClient client = broker.open(4);
    client.send(client.connectPacket(0, bytes(), id));
    nodes.settle();
    return client;
  }

  private TestClient subscribed(String id, String filter) {
    TestClient client = resume(id).request(filter, 1);
    nodes.settle();
    client.received();
    return client;
  }

  private void follow(LiveNodes live) {
    broker.olderNodes().setNodes(live);
    pass(Duration.ZERO);
  }

  private boolean pass(Duration time) {
    broker.advance(time);
    boolean isActive = broker.olderNodes().update(broker.router(), broker.now());
    nodes.settle();
    return isActive;
  }

  private void publish(String text) {
    publisher.send("[16," + ++request + ",{'acknowledge':true},'a.b',['" + text + "']]");
    nodes.settle();
  }

  @Test
  void offlineSessionsGroupsAndConnectedClientsGetEachEventOnce() {
    subscribed("sleeper", "a/+").drop();
    subscribed("member", "$share/g/a/#").drop();
    TestClient connected = subscribed("connected", "a/b");
    follow(MIXED);

    publish("x");

    assertThat(connected.received()).containsExactly("a/b q1: x");
    assertThat(resume("sleeper").received()).containsExactly(PRESENT, "a/b q1: x");
    assertThat(resume("member").received()).containsExactly(PRESENT, "a/b q1: x");
  }

  @Test
  void routeOutlastsAClientsSubscriptionToAllTopics() {
    subscribed("sleeper", "a/b").drop();
    follow(MIXED);

    broker.wamp().send("[32,1,{'match':'prefix'},'']").send("[6,{},'wamp.close.normal']");
    nodes.settle();
    publish("x");

    assertThat(resume("sleeper").received()).containsExactly(PRESENT, "a/b q1: x");
  }

  @Test
  void previousCollectorOverlapsWithTheNextAndThenQueuesNothing() {
    subscribed("sleeper", "a/b").drop();
    broker.wamp().send("[32,1,{},'a.b']");
    follow(MIXED);

    follow(OTHER_COLLECTOR);
    publish("during the overlap");
    pass(Duration.ofSeconds(11));
    publish("for the next collector");

    assertThat(resume("sleeper").received()).containsExactly(PRESENT, "a/b q1: during the overlap");
  }

  @Test
  void otherNodesServeTheirConnectedClientsUntilTheCollectorHasStarted() {
    subscribed("sleeper", "a/b").drop();
    TestClient connected = subscribed("connected", "a/b");
    follow(OTHER_COLLECTOR);

    publish("x");

    assertThat(connected.received()).containsExactly("a/b q1: x");
    assertThat(resume("sleeper").received()).containsExactly(PRESENT);
  }

  @Test
  void routeAndAlarmEndWithTheUpgrade() {
    follow(MIXED);
    assertThat(broker.olderNodes().warnings()).isEmpty();
    assertThat(nodes.routesOfA()).isEmpty();
    subscribed("sleeper", "a/b").drop();
    pass(Duration.ZERO);
    assertThat(broker.olderNodes().warnings()).containsOnlyKeys("node2");
    assertThat(nodes.routesOfA()).hasSize(1);

    follow(LiveNodes.of(Set.of("node1", "node2")));

    assertThat(pass(Duration.ofSeconds(11))).isFalse();
    assertThat(broker.olderNodes().warnings()).isEmpty();
    assertThat(nodes.routesOfA()).isEmpty();
  }
}
