package io.starling.mqtt.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.persistent.state.VersionVector;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Three session stores in chosen sequences of failures. */
final class NodeFailureTest {

  private static final long HOUR_MILLIS = 3_600_000;

  private SimulatedCluster cluster;
  private SimulatedCluster.Node a;
  private SimulatedCluster.Node b;
  private SimulatedCluster.Node c;
  private SimulatedDevice reader;
  private SimulatedDevice publisher;

  private void start(int minReplicas) {
    cluster = new SimulatedCluster(new Random(1), 3, minReplicas);
    a = cluster.nodes().get(0);
    b = cluster.nodes().get(1);
    c = cluster.nodes().get(2);
    reader = new SimulatedDevice(cluster, "reader", "t/#", 2);
    publisher = new SimulatedDevice(cluster, "publisher", "none", 1);
    connect(reader, c);
    connect(publisher, a);
  }

  private void connect(SimulatedDevice device, SimulatedCluster.Node node) {
    device.connect(node);
    cluster.run(3000);
  }

  private void isolate(SimulatedCluster.@Nullable Node node) {
    cluster.isolate(node);
    cluster.run(8000);
  }

  private void publish(String topic) {
    publisher.publish(topic, 1);
    cluster.run(1000);
  }

  @Test
  void isolatedNodeAcknowledgesNothingByDefault() {
    start(SessionSettings.DEFAULT.minReplicas());
    isolate(a);

    publish("t/1");

    assertThat(publisher.acknowledged()).isEmpty();
    assertThat(cluster.nodes()).filteredOn(node -> node.store().isIsolated()).containsExactly(a);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void nodeThatIsLinkedButStillStartingDelaysNoPublication(boolean isOnlyPeer) {
    start(1);
    c.kill();
    if (isOnlyPeer) {
      b.kill();
    }
    cluster.run(8000);
    c.start();
    c.linkTo(a).hold();
    cluster.run(500);

    publish("t/1");
    assertThat(publisher.acknowledged()).hasSize(1);

    c.linkTo(a).release();
    connect(reader, c);
    assertThat(reader.received()).containsExactly("q1 publisher 1");
  }

  @Test
  void nodeThatLagsSoFarThatItNeedsASnapshotDelaysNoPublication() {
    start(2);
    a.linkTo(c).hold();

    for (int i = 0; i < 10; i++) {
      publisher.publish("t/1", 1, 4 << 20);
      cluster.run(500);
    }
    publish("t/1");
    assertThat(publisher.acknowledged()).hasSize(11);

    a.linkTo(c).release();
    cluster.run(10_000);
    assertThat(reader.received()).hasSize(11);
  }

  @Test
  void nodeThatLearnsOfALossBeforeItsClusterDoesAcknowledgesNothingAlone() {
    start(2);
    a.linkTo(b).hold();
    a.linkTo(c).hold();
    publish("t/1");

    a.process().execute(store -> store.setNodes(Set.of()));
    cluster.run(1000);

    assertThat(publisher.acknowledged()).isEmpty();
  }

  @Test
  void firstCopyThatAppearsWhileTheRepetitionIsReplicatedIsNotDeliveredToo() {
    start(2);
    a.linkTo(b).hold();
    a.linkTo(c).hold();
    publisher.publish(2);
    cluster.run(500);
    a.kill();
    cluster.run(8000);
    publisher.connect(b);
    while (!publisher.isOnline()) {
      cluster.run(1);
    }
    b.linkTo(c).hold();
    cluster.run(500);

    a.start();
    cluster.run(3000);
    b.linkTo(c).release();
    cluster.run(5000);

    assertThat(reader.received()).containsExactly("q2 publisher 1");
  }

  @Test
  void repetitionIsQueuedIfOnlyTheReceiptOfTheFirstCopyHasArrived() {
    sendOnlyTheReceiptToB();

    a.wipe();
    cluster.run(6000);
    connect(publisher, b);

    assertThat(publisher.acknowledged()).hasSize(1);
    assertThat(reader.received()).containsExactly("q2 publisher 1");
  }

  private enum Return {
    BEFORE_THE_REPETITION,
    WHILE_THE_REPETITION_IS_REPLICATED,
    AFTER_THE_REPETITION
  }

  @ParameterizedTest
  @EnumSource
  void firstCopyThatArrivesLaterThanItsReceiptIsDeliveredOnce(Return moment) {
    sendOnlyTheReceiptToB();
    a.kill();
    cluster.run(8000);
    VersionVector before = b.store().table().seen();
    publisher.connect(b);
    while (moment == Return.BEFORE_THE_REPETITION
        ? before.covers(b.store().table().seen())
        : !publisher.isOnline()) {
      cluster.run(1);
    }
    SimulatedCluster.Pipe slow =
        switch (moment) {
          case BEFORE_THE_REPETITION -> c.linkTo(b); // Delays the commit, and so CONNACK.
          case WHILE_THE_REPETITION_IS_REPLICATED -> b.linkTo(c);
          case AFTER_THE_REPETITION -> b.linkTo(a);
        };
    slow.hold();
    cluster.run(500);

    a.start();
    cluster.run(3000);
    slow.release();
    cluster.run(5000);

    assertThat(publisher.acknowledged()).hasSize(1);
    assertThat(reader.received()).containsExactly("q2 publisher 1");
  }

  /** Restarts node a with the only copy of a QoS 2 message, and interrupts its snapshot. */
  private void sendOnlyTheReceiptToB() {
    start(2);
    a.linkTo(b).hold();
    a.linkTo(c).hold();
    publisher.publish(2);
    cluster.run(500);
    a.kill();
    cluster.run(6000);
    a.linkTo(b).hold();
    a.linkTo(c).hold();
    a.start();
    cluster.run(1500);
    while (b.store().table().mailboxes().stream()
        .allMatch(mailbox -> mailbox.progress().receipts().count() == 0)) {
      a.linkTo(b).releaseFirst();
      cluster.run(250);
    }
    assertThat(b.store().table().total().messages()).isZero();
  }

  @Test
  void subscriptionChangesOfBothSidesSurviveAPartition() {
    start(1);
    isolate(a);
    connect(reader, a);
    reader.subscribe("left", () -> {});
    reader.unsubscribe("t/#");
    cluster.run(1000);
    reader.sleep(true);
    publish("left");
    connect(reader, b);
    reader.subscribe("right", () -> {});
    cluster.run(1000);
    reader.sleep(true);
    connect(publisher, b);
    publish("right");

    isolate(null);
    publish("left");
    publish("right");
    publish("t/1");
    connect(reader, c);

    assertThat(reader.filtersOn(a)).containsExactlyInAnyOrder("left", "right");
    assertThat(reader.received())
        .containsExactlyInAnyOrderElementsOf(publisher.acknowledged().subList(0, 4));
  }

  @Test
  void sessionsExpireOnceAMemberHasBeenMissingForAnHour() {
    start(2);
    reader.sleep(true);
    cluster.run(1000);
    publish("t/1");
    c.kill();

    cluster.run(HOUR_MILLIS - 60_000);
    assertThat(reader.filtersOn(a)).isNotNull();
    assertThat(a.store().lacksMember()).isTrue();
    cluster.run(300_000);

    assertThat(cluster.losses()).isEqualTo(Map.of(Loss.SESSION_ENDED, 1L));
    assertThat(a.store().table().mailboxes()).as("only the publisher is left").hasSize(1);
    c.start();
    cluster.run(80_000);
    assertThat(a.store().lacksMember()).isFalse();
    assertThat(cluster.nodes()).allSatisfy(node -> assertThat(reader.filtersOn(node)).isNull());
  }

  @Test
  void clientThatStayedConnectedKeepsTheSessionThatTheOtherSideHasExpired() {
    start(1);
    isolate(c);
    cluster.run(HOUR_MILLIS + 10_000);
    assertThat(reader.filtersOn(a)).isNull();
    assertThat(publisher.filtersOn(c)).as("one clock alone expires nothing").isNotNull();

    isolate(null);
    connect(publisher, a);
    publish("t/1");
    connect(reader, a);

    assertThat(reader.received()).containsExactly("q1 publisher 1");
  }

  @Test
  void idleStoresSendNothing() {
    start(2);
    publish("t/1");
    cluster.run(5000);
    long before = cluster.traffic();

    cluster.run(60_000);

    assertThat(cluster.traffic()).isEqualTo(before);
  }

  @Test
  void linkedNodeThatStopsAnsweringHoldsUpConnectionsForTenSecondsOnly() {
    start(2);
    cluster.run(60_000);
    c.linkTo(a).hold();

    reader.connect(a);
    cluster.run(9000);
    assertThat(reader.isOnline()).isFalse();
    cluster.run(4000);

    assertThat(reader.isOnline()).isTrue();
  }
}
