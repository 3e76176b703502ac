package io.starling.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Copies that were lost with a disk or a node are made again. */
@FullTier
class RepairTest {

  @TempDir Path folder;
  private final List<CopiedNode> cluster = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    cluster.forEach(CopiedNode::close);
  }

  private CopiedNode node(int copies) {
    Uri topic = Uri.of("com.shop.sold");
    return new CopiedNode(
        cluster,
        folder,
        new HistorySettings(
            MatchPolicy.EXACT, topic, 0, 0, Duration.ZERO, true, copies, MissingCopies.ACCEPT));
  }

  private static void publish(CopiedNode node, long from, long to) {
    node.publish(from, to);
    assertThat(node.published()).isEmpty();
  }

  private static List<Long> ids(long from, long to) {
    return LongStream.rangeClosed(from, to).boxed().toList();
  }

  private static ConditionFactory soon() {
    return await().atMost(Duration.ofMinutes(1));
  }

  /**
   * Waits until each of the first events is on so many nodes at least, and no node has an alarm.
   */
  private void awaitCopies(int events, int copies) {
    soon()
        .untilAsserted(
            () -> {
              int[] found = new int[events];
              cluster.forEach(node -> node.ids().forEach(id -> found[(int) (id - 1)]++));
              assertThat(Arrays.stream(found).min().orElseThrow()).isGreaterThanOrEqualTo(copies);
              cluster.forEach(node -> assertThat(node.storage().copiesMissing()).isEmpty());
            });
  }

  @Test
  @Execution(CONCURRENT)
  void twoDisksCanBeLostOneAfterTheOther() {
    CopiedNode publisher = node(2);
    CopiedNode other = node(2);
    publish(publisher, 1, 1_000);

    other.loseDisk();
    publish(publisher, 1_001, 1_100);
    awaitCopies(1_100, 2);
    publisher.loseDisk();
    awaitCopies(1_100, 2);
    other.remove();
    publisher.restart();

    assertThat(publisher.ids()).isEqualTo(ids(1, 1_100));
    assertThat(publisher.followed()).isEqualTo(ids(1, 1_100));
  }

  @Test
  @Execution(CONCURRENT)
  void allMachinesCanBeReplacedOneByOne() {
    List<CopiedNode> old = List.of(node(2), node(2), node(2));
    for (int i = 0; i < old.size(); i++) {
      publish(old.get(i), i * 100L + 1, i * 100L + 100);
    }

    for (CopiedNode leaving : old) {
      node(2);
      leaving.remove();
      awaitCopies(300, 2);
    }

    assertThat(cluster).doesNotContainAnyElementsOf(old);
    assertThat(cluster.stream().flatMap(node -> node.followed().stream()).distinct().sorted())
        .isEqualTo(ids(1, 300));
  }

  @Test
  @Execution(CONCURRENT)
  void whatSeveralNodesHaveInPartsIsRepairedInParts() {
    CopiedNode publisher = node(2);
    CopiedNode one = node(2);
    CopiedNode other = node(2);
    other.leave();
    publish(publisher, 1, 100);
    one.leave();
    other.comeBack();
    publish(publisher, 101, 200);
    publisher.remove();
    one.comeBack();

    awaitCopies(200, 2);

    assertThat(one.followed()).isEqualTo(ids(1, 200));
    assertThat(other.followed()).isEqualTo(ids(1, 200));
  }

  @Test
  @Execution(CONCURRENT)
  @LongTier
  void threeCopiesAreThreeAgainThoughTheyFillManyMessages() {
    CopiedNode publisher = node(3);
    node(3);
    node(3);
    publish(publisher, 1, 100_000);
    awaitCopies(100_000, 3);

    node(3);
    publisher.remove();

    awaitCopies(100_000, 3);
  }

  @Test
  @Execution(CONCURRENT)
  void nothingIsCopiedThatEnoughNodesHave() {
    CopiedNode publisher = node(2);
    CopiedNode holder = node(2);
    publish(publisher, 1, 100);
    CopiedNode third = node(2);
    publish(third, 101, 200);
    awaitCopies(200, 2);

    third.loseDisk();

    awaitCopies(200, 2);
    assertThat(holder.ids()).containsAll(ids(1, 100));
    assertThat(third.ids()).doesNotContain(1L);
  }

  @Test
  @Execution(CONCURRENT)
  void aFullNodeDoesNotBlockTheRepairOfAnEmptyOne() {
    CopiedNode publisher = node(2);
    CopiedNode emptied = node(2);
    publish(publisher, 1, 50);
    node(2).fillDisk();

    emptied.loseDisk();

    awaitCopies(50, 2);
    assertThat(emptied.followed()).isEqualTo(ids(1, 50));
  }

  @Test
  @Execution(CONCURRENT)
  void healthyNodesAreRepairedWhileAFullOneLeavesTooFewReplicas() {
    CopiedNode publisher = node(3);
    CopiedNode emptied = node(3);
    publish(publisher, 1, 50);
    node(3).fillDisk();
    publish(publisher, 51, 60);

    emptied.loseDisk();

    soon().untilAsserted(() -> assertThat(emptied.followed()).isEqualTo(ids(1, 60)));
    soon().untilAsserted(() -> assertThat(publisher.storage().copiesMissing()).hasSize(1));
  }

  @Test
  @Execution(CONCURRENT)
  void whatIsClearedGoesFromRepairedCopiesAsWell() {
    CopiedNode publisher = node(2);
    CopiedNode other = node(2);
    publish(publisher, 1, 100);
    other.loseDisk();
    awaitCopies(100, 2);

    publisher.history().clear();

    soon().until(() -> other.ids().isEmpty());
  }

  @Test
  @Execution(CONCURRENT)
  void checkAfterARestartAsksOnlyTheNodesThatHaveTheEvents() {
    IntStream.range(0, 6).forEach(_ -> node(2));
    cluster.getFirst().publish(1, 10);
    assertThat(cluster.getFirst().published()).isEmpty();
    List<CopiedNode> holders = cluster.stream().filter(node -> !node.ids().isEmpty()).toList();

    cluster.stream().filter(node -> !holders.contains(node)).findAny().get().restart();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> holders.stream().allMatch(node -> node.repairQuestions() > 0));

    // A page can still have been on its way to a third node when the publisher got its answer.
    List<CopiedNode> empty = cluster.stream().filter(node -> node.ids().isEmpty()).toList();
    assertThat(empty).isNotEmpty().allMatch(node -> node.repairQuestions() == 0);
  }
}
