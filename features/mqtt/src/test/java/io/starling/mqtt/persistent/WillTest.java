package io.starling.mqtt.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.SessionRecord;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which wills the other nodes would publish if a client's node died. */
final class WillTest {

  private final SimulatedCluster cluster = new SimulatedCluster(new Random(1), 4, 2);
  private final SimulatedCluster.Node a = cluster.nodes().get(0);
  private final SimulatedCluster.Node b = cluster.nodes().get(1);
  private final SimulatedCluster.Node c = cluster.nodes().get(2);
  private final SimulatedCluster.Node d = cluster.nodes().get(3);

  private SimulatedConnection connect(SimulatedCluster.Node node) {
    SimulatedConnection connection = new SimulatedConnection(cluster, node, "device");
    cluster.run(12_000);
    assertThat(connection.isOpen()).isTrue();
    return connection;
  }

  @Test
  void willThatWasPublishedWhileAMemberWasMissingDoesNotVoidALaterOne() {
    d.kill();
    connect(a).breakOff();
    cluster.run(1000);
    SimulatedConnection later = connect(b);
    cluster.run(200_000);

    a.process().execute(store -> store.setNodes(Set.of("b")));
    a.process().execute(store -> store.setNodes(Set.of("b", "c")));
    cluster.run(3000);

    assertThat(later.isOpen()).isTrue();
    assertThat(later.isWillVoidOn(c)).isFalse();
  }

  @Test
  void connectionIsClosedIfItsSuccessorHasComeAndGoneInAPartition() {
    SimulatedConnection older = connect(a);
    cluster.isolate(a);
    connect(b).close();

    cluster.isolate(null);
    cluster.run(3000);

    assertThat(older.isWillVoidOn(c)).isTrue();
    assertThat(older.isOpen()).isFalse();
  }

  @Test
  void successorWaitsForASlowWillEvenIfLinksBreak() {
    connect(a).delayWill(40_000);
    SimulatedConnection second = new SimulatedConnection(cluster, b, "device");
    cluster.run(5000);
    assertThat(second.isOpen()).isTrue();
    a.breakLinks();
    cluster.run(34_000);
    assertThat(second.mayPublish()).isFalse();

    cluster.run(2000);
    assertThat(second.mayPublish()).isTrue();
  }

  @Test
  void successorStopsWaitingForTheWillOfALostNode() {
    connect(a).delayWill(40_000);
    SimulatedConnection second = new SimulatedConnection(cluster, b, "device");
    cluster.run(5000);

    a.kill();
    cluster.run(12_000);

    assertThat(second.mayPublish()).isTrue();
  }

  @Test
  void fencedNodeLeavesTheSessionsOfLostNodesOnline() {
    SimulatedDevice device = new SimulatedDevice(cluster, "device", "t/#", 1);
    device.connect(a);
    cluster.run(30_000);
    Mailbox session = b.store().table().find(device.id());

    b.setFenced(true);
    cluster.isolate(b);
    cluster.run(30_000);
    assertThat(session.session().state()).isEqualTo(SessionRecord.State.ONLINE);

    b.setFenced(false);
    cluster.run(30_000);
    assertThat(session.session().state()).isEqualTo(SessionRecord.State.OFFLINE);
  }

  @Test
  void clientThatWaitsForItsDeadNodeVoidsItsWillAtOnce() {
    cluster.runUntilStable();
    SimulatedConnection first = connect(a);
    a.kill();

    SimulatedConnection second = new SimulatedConnection(cluster, b, "device");
    cluster.run(2000);

    assertThat(second.isOpen()).isFalse();
    assertThat(cluster.nodes().subList(1, 4)).allMatch(first::isWillVoidOn);
  }

  @Test
  void connectionThatAsksItsStewardIsNotVoidedByAnAnnouncedPredecessor() {
    cluster.run(100_000);
    connect(a);
    cluster.run(30_000);

    SimulatedConnection second = connect(b);

    assertThat(b.store().connections().router().agreement().isUnanimous()).isTrue();
    assertThat(cluster.nodes()).noneMatch(second::isWillVoidOn);
  }
}
