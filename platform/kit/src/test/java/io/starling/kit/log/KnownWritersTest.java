package io.starling.kit.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.store.log.JournalEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first node appends. The last one is in a distant zone, and is the last to hear of it. */
class KnownWritersTest {

  /** The cluster stays large when it loses a node. */
  private static final int LARGE = 19;

  private final RandomGenerator random = new SplittableRandom(1);
  private final VirtualTime time = new VirtualTime(random);
  private final List<SimulatedNode> nodes = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aLargeClusterKnowsAWriterWhenItsFirstEntryIsConfirmed(int copies) {
    start(LARGE, copies);
    KnownWriters before = nodes.getLast().log().writers();
    assertThat(before.names()).isEmpty();

    CompletableFuture<Long> informed = append();
    time.advance(5_000);

    assertThat(informed).isCompletedWithValue(LARGE - 1L);
    assertThat(before.next()).isCompleted();
  }

  @Test
  void aNodeThatFailsBeforeItIsToldDoesNotBlockTheFirstEntry() {
    start(LARGE, 2);

    CompletableFuture<Long> informed = append();
    time.advance(SimulatedNode.ZONE_MILLIS / 2);
    nodes.getLast().cutPower();
    time.advance(5_000);

    assertThat(informed).isCompletedWithValue(LARGE - 2L);
  }

  @Test
  void aSmallClusterDoesNotWaitForTheNotice() {
    start(3, 1);

    CompletableFuture<Long> informed = append();
    time.advance(5_000);

    assertThat(informed.resultNow()).isLessThan(2);
    assertThat(informedNodes()).isEqualTo(2);
  }

  private void start(int size, int copies) {
    LogPolicy policy =
        new LogPolicy(0, 1 << 20, Duration.ZERO, copies, /* isStrict= */ false, ZoneRule.ASYNC);
    for (int i = 0; i < size; i++) {
      new SimulatedNode(i, i == size - 1 ? "b" : "a", nodes, time, policy, random);
    }
    nodes.forEach(node -> nodes.forEach(node::connect));
    time.advance(5_000);
  }

  /** Completes at the confirmation, with the number of nodes that know the writer by then. */
  private CompletableFuture<Long> append() {
    CompletableFuture<Long> informed = new CompletableFuture<>();
    ReplicatedLog<JournalEntry> log = nodes.getFirst().log();
    log.append(new JournalEntry(1, time.millis(), new byte[1]));
    log.whenReplicated(_ -> informed.complete(informedNodes()));
    log.flush();
    return informed;
  }

  private long informedNodes() {
    return nodes.stream()
        .filter(node -> node.isUp() && node.log().writers().names().contains("node0"))
        .count();
  }
}
