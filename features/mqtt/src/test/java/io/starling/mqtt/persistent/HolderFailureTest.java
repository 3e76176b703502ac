package io.starling.mqtt.persistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.persistent.SimulatedCluster.Node;
import io.starling.testing.FullTier;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Nodes that hold messages restart, leave or lose their disks. */
final class HolderFailureTest extends EightNodes {

  @Test
  void messagesSurviveTheLossOfAllTheirHoldersInTurn() {
    startWithBacklog();

    for (Node holder : holders()) {
      holder.wipe();
      cluster.run(45_000);
      assertThat(holders()).hasSize(3);
    }

    assertReaderGetsAllOn(others().getFirst());
  }

  @Test
  void messagesSurviveWhenEachDiskIsReplacedAsSoonAsThePreviousNodeIsReady() {
    startWithBacklog();
    cluster.loseMember();
    long bytes = heldBytes(source);

    for (Node holder : holders()) {
      holder.wipe();
      cluster.run(6000);
      holder.start();
      cluster.run(300);
      for (int i = 0; i < 100 && holder.store().isRebuilding(); i++) {
        cluster.run(100);
      }
      assertThat(holder.store().isRebuilding()).isFalse();
      assertThat(heldBytes(holder)).isEqualTo(bytes);
    }

    assertReaderGetsAllOn(others().getFirst());
  }

  private List<SessionStore> stores() {
    return cluster.nodes().stream().filter(it -> it.process() != null).map(Node::store).toList();
  }

  @Test
  void newHolderReportsMissingCopiesUntilItHasThem() {
    startWithBacklog();
    assertThat(stores()).noneMatch(SessionStore::lacksCopies);

    holders().getLast().kill();
    cluster.run(10_000);
    assertThat(stores()).filteredOn(SessionStore::lacksCopies).hasSize(1);

    cluster.run(30_000);
    assertThat(holders()).hasSize(3);
    assertThat(stores()).noneMatch(SessionStore::lacksCopies);
    assertThat(stores()).noneMatch(SessionStore::hasUnreachableMessages);
  }

  @Test
  void failureOfAllHoldersIsReportedThoughNoClientWaits() {
    startWithBacklog();
    List<Node> failed = holders();

    failed.forEach(Node::kill);
    cluster.run(45_000);
    assertThat(stores()).anyMatch(SessionStore::hasUnreachableMessages);

    failed.getFirst().start();
    cluster.run(15_000);
    assertThat(stores()).noneMatch(SessionStore::hasUnreachableMessages);
    assertReaderGetsAllOn(others().getFirst());
  }

  @Test
  @FullTier
  void longRunOfLostMessagesCostsNoRoundTripsForEach() {
    int lost = 1000;
    start(Map.of());
    publish(publisher, lost, 0);
    cluster.run(20_000);
    holders().forEach(cluster::remove);
    cluster.run(10_000);

    reader.connect(cluster.anyNode());
    cluster.run(20_000);

    assertThat(cluster.losses()).isEqualTo(Map.of(Loss.DAMAGED, (long) lost));
  }

  @Test
  void copiedMessagesSurviveARestart() {
    startWithBacklog();
    List<Node> first = holders();
    first.subList(0, 2).forEach(cluster::remove);
    cluster.run(15_000);

    cluster.remove(first.getLast());
    cluster.nodes().forEach(Node::kill);
    cluster.nodes().forEach(Node::start);
    cluster.run(10_000);

    assertReaderGetsAllOn(cluster.anyNode());
  }

  @Test
  void restartOfAHolderMovesNothing() {
    startWithBacklog();
    List<Node> before = holders();

    for (Node holder : before) {
      holder.kill();
      cluster.run(15_000);
      holder.start();
      cluster.run(45_000);
    }

    assertThat(holders()).isEqualTo(before);
  }

  @Test
  void allHoldersCanLeaveAtOnce() {
    startWithBacklog();

    for (Node holder : holders()) {
      Consumer<Boolean> leave =
          hasMoved -> {
            assertThat(hasMoved).isTrue();
            cluster.after(0, () -> cluster.remove(holder));
          };
      holder.process().execute(store -> store.handOver(leave));
    }
    cluster.run(30_000);

    assertThat(cluster.nodes()).hasSize(5);
    assertReaderGetsAllOn(cluster.anyNode());
  }

  @Test
  void sideWithoutHoldersDeliversItsOwnMessagesFirst() {
    startWithBacklog();
    List<Node> side = others();
    cluster.partition(Set.copyOf(side));
    cluster.run(10_000);
    SimulatedDevice local = connected("local", "none", side.getFirst());
    publish(local, 3, 0);

    reader.connect(side.getLast());
    cluster.run(5000);
    assertThat(reader.received()).hasSize(3).isEqualTo(local.acknowledged());
    assertThat(side.getLast().store().hasUnreachableMessages()).isTrue();

    cluster.partition(Set.of());
    cluster.run(10_000);
    assertThat(reader.received()).containsSubsequence(publisher.acknowledged());
    assertThat(side.getLast().store().hasUnreachableMessages()).isFalse();
    assertThat(cluster.losses()).isEmpty();
  }

  @Test
  void lossOfAllHoldersAtOnceIsCounted() {
    startWithBacklog();
    holders().forEach(cluster::remove);
    cluster.run(10_000);

    reader.connect(cluster.anyNode());
    cluster.run(15_000);

    assertThat(cluster.losses()).isEqualTo(Map.of(Loss.DAMAGED, (long) MESSAGES));
    publish(connected("later", "none", cluster.anyNode()), 1, 0);
    cluster.run(PROMPT_MILLIS);
    assertThat(reader.received()).containsExactly("q1 later 1");
  }
}
