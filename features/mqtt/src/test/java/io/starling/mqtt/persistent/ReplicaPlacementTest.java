package io.starling.mqtt.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.packet.MessageProperties;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.persistent.SimulatedCluster.Node;
import io.starling.mqtt.persistent.replica.SessionBackup;
import io.starling.mqtt.topic.Topic;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Receivers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Which nodes store a message, and how the others deliver it. */
@FullTier
final class ReplicaPlacementTest extends EightNodes {

  @Test
  void threeNodesHoldAMessageAndAnyNodeDeliversIt() {
    startWithBacklog();

    assertThat(holders()).hasSize(3).contains(source);
    assertThat(cluster.nodes()).allMatch(it -> it.store().table().total().messages() == MESSAGES);
    assertReaderGetsAllOn(others().getFirst());
  }

  @Test
  void settingChangesTheNumberOfHolders() {
    start(Map.of("replicas", 5));
    publish(publisher, 1, 0);

    cluster.run(20_000);

    assertThat(holders()).hasSize(5);
  }

  @Test
  void returningClientDoesNotWaitForDelayedChanges() {
    start(Map.of());

    for (Node node : cluster.nodes()) {
      publish(publisher, 1, 0);
      reader.connect(node);
      cluster.run(PROMPT_MILLIS / 2);
      assertThat(reader.received()).as("on %s", node).isEqualTo(publisher.acknowledged());
      reader.sleep(true);
    }
  }

  private static void publishOn(Node node, String topic, int qos, Receivers receivers) {
    var message = new MqttMessage(Topic.of(topic), qos, false, MessageProperties.NONE, new byte[0]);
    var publication = new Publication("realm", 0, 0, message, receivers, 0, false, null);
    node.process().execute(store -> store.intake().publish(publication, _ -> {}));
  }

  private void assertNewConnectionGetsMessagesFromAllNodes(Supplier<Receivers> receivers) {
    start(Map.of());
    reader.connect(cluster.nodes().get(3));
    cluster.run(PROMPT_MILLIS);

    cluster.nodes().forEach(node -> publishOn(node, "t/1", 1, receivers.get()));
    cluster.run(PROMPT_MILLIS);

    assertThat(reader.received()).hasSameSizeAs(cluster.nodes());
  }

  @Test
  void newConnectionGetsMessagesFromNodesThatDoNotKnowIt() {
    assertNewConnectionGetsMessagesFromAllNodes(() -> Receivers.ALL);
  }

  @Test
  void receiverListCanNameANewConnection() {
    assertNewConnectionGetsMessagesFromAllNodes(
        () -> new Receivers(null, null, null, Set.of(reader.routerSession()), null, null));
  }

  @Test
  void frozenNodeDelaysNoMessageBetweenOtherNodes() {
    start(Map.of());
    Node destination = cluster.nodes().getLast();
    reader.connect(destination);
    cluster.run(40_000);

    for (Node frozen : cluster.nodes().subList(1, 7)) {
      frozen.stall(true);
      publisher.publish(1);
      cluster.run(PROMPT_MILLIS);
      assertThat(reader.received()).as("without %s", frozen).isEqualTo(publisher.acknowledged());
      frozen.stall(false);
      cluster.run(PROMPT_MILLIS);
    }

    assertThat(reader.received()).hasSize(6);
  }

  @Test
  void messageIsNotAcknowledgedByANodeThatGetsOnlyItsIndexEntry() {
    startWithBacklog();
    List<Node> frozen = holders().stream().filter(node -> !node.equals(source)).toList();
    frozen.forEach(node -> node.stall(true));

    publisher.publish(1);
    cluster.run(100);
    others().getFirst().process().execute(store -> store.whenCurrent(() -> {}));
    cluster.run(PROMPT_MILLIS);
    assertThat(publisher.acknowledged()).hasSize(MESSAGES);

    frozen.forEach(node -> node.freeze(true));
    cluster.run(8000);
    assertThat(publisher.acknowledged()).hasSize(MESSAGES + 1);
  }

  @Test
  void qos2MessagesAreNotRepeatedWhenMostNodesFail() {
    start(Map.of());
    SimulatedDevice exact = new SimulatedDevice(cluster, "exact", "q/#", 2);
    exact.connect(cluster.nodes().getLast());
    cluster.run(40_000);
    List<Node> survivors = cluster.nodes().subList(0, 2);
    publishOn(source, "q/1", 2, Receivers.ALL);
    cluster.run(PROMPT_MILLIS);
    assertThat(cluster.nodes()).allMatch(node -> node.store().table().total().messages() == 0);

    cluster.nodes().stream().filter(node -> !survivors.contains(node)).forEach(Node::kill);
    cluster.run(10_000);
    exact.connect(source);
    cluster.run(5000);

    assertThat(exact.isOnline()).isTrue();
    assertThat(exact.received()).hasSize(1);
  }

  @Test
  void newStewardDoesNotRepeatAGroupsFinishedMessages() {
    start(Map.of());
    SimulatedDevice member = connected("member", "$share/g/t/#", source);

    long group = source.store().table().groups().getFirst().id();

    for (int i = 0; i < 7; i++) {
      member.sleep(true);
      cluster.run(PROMPT_MILLIS);
      publish(publisher, 3, 0);
      cluster.run(20_000);
      String name = source.store().connections().router().stewardOf(group);
      Node steward =
          cluster.nodes().stream().filter(it -> it.toString().equals(name)).findAny().orElseThrow();
      List<Node> rest = cluster.nodes().stream().filter(it -> !it.equals(steward)).toList();
      member.connect(rest.getLast());
      cluster.run(PROMPT_MILLIS);
      steward.kill();
      cluster.run(8000);
      steward.start();
      cluster.run(5000);
      publisher.connect(source);
    }

    assertThat(member.received()).hasSize(21).doesNotHaveDuplicates();
  }

  @Test
  void groupsQueueIsDeletedAtOnceOnAnyNode() {
    start(Map.of());
    String filter = "$share/g/jobs";

    for (Node node : cluster.nodes()) {
      SimulatedDevice member = connected("member on " + node, "none", node);
      member.subscribe(filter, () -> {});
      cluster.run(PROMPT_MILLIS);
      member.sleep(true);
      cluster.run(PROMPT_MILLIS);
      publishOn(source, "jobs", 1, Receivers.ALL);
      cluster.run(PROMPT_MILLIS);
      node.process().execute(store -> store.delete(member.id(), _ -> {}));
      cluster.run(PROMPT_MILLIS);
      assertThat(source.store().table().total().messages()).as("on %s", node).isZero();
    }

    assertThat(cluster.losses()).isEqualTo(Map.of(Loss.SESSION_ENDED, 8L));
  }

  @Test
  void crashSendsOnlyTheRecentlyChangedSessions() {
    start(Map.of());
    for (int i = 0; i < 2000; i++) {
      new SimulatedDevice(cluster, "idle" + i, "none/" + i, 1).connect(cluster.nodes().get(1));
    }
    cluster.run(30_000);
    publish(publisher, 1, 0);
    cluster.run(PROMPT_MILLIS);
    long before = cluster.trafficBytes();

    source.kill();
    cluster.run(8000);

    assertThat(cluster.trafficBytes() - before).isLessThan(100_000);
    assertThat(holders()).hasSize(2);
    assertThat(others()).allMatch(node -> node.store().table().total().messages() == 1);
  }

  @Test
  void laterMessageDoesNotOvertakeAnUnreachableOneOfItsNode() {
    start(Map.of());
    publish(publisher, 1, 0);
    cluster.run(20_000);
    List<Node> side = others();
    Node node = side.getFirst();
    reader.withholdNextAcknowledgement();
    reader.connect(node);
    cluster.run(20_000);
    reader.withholdNextAcknowledgement();
    publish(publisher, 1, 0);
    cluster.run(20_000);
    reader.sleep(true);
    cluster.partition(Set.copyOf(side));
    cluster.run(10_000);

    reader.connect(node);
    cluster.run(5000);
    cluster.partition(Set.of());
    cluster.run(10_000);

    assertThat(reader.received())
        .containsExactly("q1 publisher 1", "q1 publisher 2", "q1 publisher 1", "q1 publisher 2");
  }

  @Test
  void capacityGrowsWithTheCluster() {
    long nodeSize = 200_000;
    start(Map.of("nodeSize", nodeSize, "realmSize", 100 * nodeSize));
    List<SimulatedDevice> publishers =
        cluster.nodes().stream().map(node -> connected("on " + node, "none", node)).toList();

    for (int round = 0; round < 10; round++) {
      publishers.forEach(device -> publish(device, 1, 10_000));
      cluster.run(1000);
    }

    assertThat(source.store().table().total().bytes()).isGreaterThan(2 * nodeSize);
    assertThat(cluster.nodes()).allMatch(node -> heldBytes(node) <= nodeSize);
    assertThat(cluster.losses()).containsOnlyKeys(Loss.QUEUE_FULL);
  }

  @Test
  void readerThatKeepsUpNeverFindsItsQueueFull() {
    start(Map.of("queueSize", 64_000L));
    reader.connect(others().get(4));
    cluster.run(40_000);

    for (int i = 0; i < 300; i++) {
      publish(publisher, 1, 1000);
      cluster.run(20);
    }
    cluster.run(PROMPT_MILLIS);

    assertThat(reader.received()).hasSize(300);
  }

  @Test
  void backupOnAnyNodeHasAllMessagesAndStoresNone() {
    start(Map.of());
    publish(publisher, MESSAGES, 0);
    Node node = others().getFirst();
    List<SessionBackup> started = new ArrayList<>();
    node.process().execute(store -> store.backUp(_ -> true, started::add));
    cluster.run(PROMPT_MILLIS);

    SessionBackup backup = started.getFirst();
    for (int i = 0; i < 5 && !backup.isFinished(); i++) {
      node.process().execute(_ -> backup.next());
      cluster.run(500);
    }

    assertThat(backup.messages()).isEqualTo(MESSAGES);
    assertThat(heldBytes(node)).isZero();
  }
}
