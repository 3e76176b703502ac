package io.starling.mqtt.persistent;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.store.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A queue survives damage to any segment of one node's journal. */
final class JournalDamageTest {

  private static final int MESSAGES = 40;

  private static final class Backlog {
    final Random random;
    final SimulatedCluster cluster;
    final SimulatedCluster.Node victim;
    final SimulatedDevice reader;
    final SimulatedDevice publisher;

    Backlog(int nodes, int seed, String filter) {
      random = new Random(seed);
      cluster = new SimulatedCluster(random, nodes, 2);
      victim = cluster.nodes().getFirst();
      reader = new SimulatedDevice(cluster, "reader", filter, 2);
      publisher = new SimulatedDevice(cluster, "publisher", "none", 1);
      reader.connect(victim);
      publisher.connect(victim);
      cluster.run(3000);
      reader.sleep(true);
      cluster.run(1000);
      while (publisher.acknowledged().size() < MESSAGES) {
        publisher.publish(1);
        cluster.run(500);
      }
      cluster.run(12_000); // Empties the cache.
    }

    void restart() {
      victim.kill();
      victim.start();
    }

    /** Overwrites the payloads of the messages whose number starts with 2. */
    void damageContents() throws IOException {
      for (String segment : Damage.segments(victim.disk())) {
        String text = text(segment);
        for (int at = text.indexOf("publisher 2");
            at >= 0;
            at = text.indexOf("publisher 2", at + 1)) {
          victim.disk().flipBit(segment, at, 0);
        }
      }
    }

    /** Overwrites the realm in the batch that follows a payload. */
    void damageBatchAfter(String payload) throws IOException {
      for (String segment : Damage.segments(victim.disk())) {
        String text = text(segment);
        if (text.contains(payload)) {
          victim.disk().flipBit(segment, text.indexOf("realm", text.indexOf(payload)), 0);
        }
      }
    }

    private String text(String segment) throws IOException {
      try (DiskFile file = victim.disk().open(segment)) {
        ByteBuffer bytes = ByteBuffer.allocate((int) file.size());
        file.read(0, bytes);
        return new String(bytes.array(), ISO_8859_1);
      }
    }

    List<String> read(SimulatedCluster.Node node) {
      reader.connect(node);
      cluster.run(15_000);
      return reader.received();
    }

    void assertIsWholeOn(SimulatedCluster.Node node) {
      assertThat(read(node)).isEqualTo(publisher.acknowledged());
      assertThat(cluster.losses()).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource
  void restartedNodeRepairsAnySegmentFromAReplica(Damage damage) {
    for (int segment = 0; segment < 3; segment++) {
      Backlog backlog = new Backlog(2, segment, "t/#");
      List<String> segments = Damage.segments(backlog.victim.disk());
      assertThat(segments).hasSizeGreaterThan(2);
      damage.inflict(
          backlog.victim.disk(), segments.get(segment * (segments.size() - 1) / 2), backlog.random);

      backlog.restart();

      backlog.assertIsWholeOn(backlog.victim);
    }
  }

  @ParameterizedTest
  @EnumSource
  void repairedNodeRestoresAWipedOne(Damage damage) {
    Backlog backlog = new Backlog(2, 1, "t/#");
    damage.inflict(
        backlog.victim.disk(), Damage.segments(backlog.victim.disk()).getFirst(), backlog.random);
    backlog.restart();
    backlog.cluster.run(5000);
    SimulatedCluster.Node other = backlog.cluster.nodes().getLast();

    other.wipe();
    backlog.restart();
    other.start();

    backlog.assertIsWholeOn(other);
  }

  @ParameterizedTest
  @ValueSource(strings = {"t/#", "$share/g/t/#"})
  void runningNodeFetchesDamagedContent(String filter) throws IOException {
    for (int seed = 0; seed < 3; seed++) {
      Backlog backlog = new Backlog(2, seed, filter);

      backlog.damageContents();

      backlog.assertIsWholeOn(backlog.victim);
    }
  }

  @Test
  void damagedContentIsNotLeftOutOfASnapshot() throws IOException {
    Backlog backlog = new Backlog(3, 1, "t/#");
    SimulatedCluster.Node wiped = backlog.cluster.nodes().getLast();
    SimulatedCluster.Pipe fromIntactNode = backlog.cluster.nodes().get(1).linkTo(wiped);
    backlog.damageContents();

    wiped.wipe();
    wiped.start();
    fromIntactNode.hold();
    backlog.cluster.after(2000, fromIntactNode::release);

    backlog.assertIsWholeOn(wiped);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void twoDamagedNodesWaitForTheThirdAndReportIfItIsEmpty(boolean isWiped) throws IOException {
    Backlog backlog = new Backlog(3, 1, "t/#");
    List<SimulatedCluster.Node> damaged = backlog.cluster.nodes().subList(0, 2);
    SimulatedCluster.Node third = backlog.cluster.nodes().getLast();
    third.kill();
    for (SimulatedCluster.Node node : damaged) {
      node.store().close();
      node.kill();
      Damage.MISSING_SEGMENT.inflict(
          node.disk(), Damage.segments(node.disk()).getLast(), backlog.random);
    }
    for (int starts = 0; starts < 2; starts++) {
      damaged.forEach(SimulatedCluster.Node::start);
      backlog.cluster.run(15_000);
      assertThat(damaged)
          .allSatisfy(node -> assertThat(node.store().failure()).contains("damaged"));
    }

    if (isWiped) {
      third.wipe();
    }
    third.start();
    backlog.cluster.run(5000);

    if (isWiped) {
      assertThat(backlog.read(backlog.victim)).isNotEmpty();
      assertThat(backlog.cluster.losses()).containsKey(Loss.DAMAGED);
    } else {
      backlog.assertIsWholeOn(backlog.victim);
    }
  }

  @Test
  void singleNodeCountsDamagedContentAndDeliversTheRest() throws IOException {
    Backlog backlog = new Backlog(1, 1, "t/#");

    backlog.damageContents();

    assertThat(backlog.read(backlog.victim)).hasSize(MESSAGES - 11);
    assertThat(backlog.cluster.losses()).isEqualTo(Map.of(Loss.DAMAGED, 11L));
  }

  @Test
  void contentThatIsDamagedAtStartIsCountedOnce() throws IOException {
    Backlog backlog = new Backlog(1, 1, "t/#");
    backlog.damageContents();

    backlog.restart();

    assertThat(backlog.read(backlog.victim)).hasSize(MESSAGES - 11);
    assertThat(backlog.cluster.losses()).isEqualTo(Map.of(Loss.DAMAGED, 11L));
  }

  @Test
  void damageToDeliveredContentIsNoLoss() throws IOException {
    Backlog backlog = new Backlog(1, 1, "t/#");
    assertThat(backlog.read(backlog.victim)).hasSize(MESSAGES);
    backlog.damageContents();

    backlog.restart();
    backlog.cluster.run(2000);

    assertThat(backlog.cluster.losses()).isEmpty();
  }

  @Test
  void damagedBatchCountsAllItsMessages() throws IOException {
    Backlog backlog = new Backlog(1, 1, "t/#");
    for (int i = 0; i < MESSAGES; i++) {
      IntStream.range(0, i == 0 ? 4 : 1).forEach(_ -> backlog.publisher.publish(1));
      backlog.cluster.run(500);
    }
    backlog.damageBatchAfter("publisher 44");

    backlog.restart();

    long lost = backlog.publisher.acknowledged().size() - backlog.read(backlog.victim).size();
    assertThat(lost).isGreaterThan(1);
    assertThat(backlog.cluster.losses()).isEqualTo(Map.of(Loss.DAMAGED, lost));
  }

  @ParameterizedTest
  @EnumSource
  void singleNodeReportsDamageOnceAndKeepsTheOtherSegments(Damage damage) throws IOException {
    for (int fromEnd = 1; fromEnd <= 2; fromEnd++) {
      Backlog backlog = new Backlog(1, 1, "t/#");
      List<String> segments = Damage.segments(backlog.victim.disk());
      backlog.victim.store().close(); // After a power cut, a damaged last write counts as torn.
      damage.inflict(
          backlog.victim.disk(), segments.get(segments.size() - fromEnd), backlog.random);
      backlog.restart();
      backlog.cluster.run(2000);
      Map<Loss, Long> counted = Map.copyOf(backlog.cluster.losses());

      backlog.restart();

      List<String> received = backlog.read(backlog.victim);
      assertThat(received).hasSizeGreaterThan(MESSAGES / 3);
      assertThat(counted.get(Loss.DAMAGED)).isGreaterThanOrEqualTo(MESSAGES - received.size());
      assertThat(backlog.cluster.losses()).containsKey(Loss.DAMAGED).isEqualTo(counted);
    }
  }
}
