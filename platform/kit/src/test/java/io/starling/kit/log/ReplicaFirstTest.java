package io.starling.kit.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.store.log.JournalEntry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages that {@linkplain LogUser#goesToReplicaFirst go to their replica first}. */
class ReplicaFirstTest {

  private static final LogPolicy POLICY = new LogPolicy(0, 1 << 20, Duration.ZERO, 2, false);
  private static final long AHEAD = PlainEntries.REPLICA_FIRST_IDS;

  private final RandomGenerator random = new SplittableRandom(1);
  private final VirtualTime time = new VirtualTime(random);
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private final SimulatedNode origin = new SimulatedNode(0, "", nodes, time, POLICY, random);
  private final SimulatedNode replica = new SimulatedNode(1, "", nodes, time, POLICY, random);

  @BeforeEach
  void startReplica() {
    origin.connect(replica);
    write(1, 5_000);
  }

  @Test
  void theOriginNeverHasTheOnlyCopy() {
    write(AHEAD, 0);

    for (int millis = 0; millis < 900; millis++) {
      time.advance(1);
      assertThat(origin.hasOpen(AHEAD) && !replica.hasOpen(AHEAD)).isFalse();
    }
    assertThat(origin.hasOpen(AHEAD)).isTrue();
  }

  @Test
  void aReplicaDelaysTheWriteUntilTheNetworkGivesItUp() {
    replica.freeze(10_000);

    write(AHEAD, 1_900);
    assertThat(origin.hasOpen(AHEAD)).isFalse();

    time.advance(500);
    assertThat(origin.hasOpen(AHEAD)).isTrue();
  }

  @Test
  void aNodeThatReplacesTheReplicaDoesNotDelayTheWrite() {
    SimulatedNode third = addThirdNode();
    origin.connect(third);
    write(2, 5_000);
    assertThat(third.hasOpen(2)).isFalse();
    replica.cutPower();

    write(AHEAD, 900);

    assertThat(origin.hasOpen(AHEAD)).isTrue();
    assertThat(third.hasOpen(AHEAD)).isTrue();
  }

  @Test
  void aReplicaThatFailsAfterItsAnswerIsReplacedAtTheNextTick() {
    origin.setPolicy(new LogPolicy(0, 1 << 20, Duration.ZERO, 3, false));
    SimulatedNode lagging = addThirdNode();
    origin.connect(lagging);
    write(2, 5_000);
    origin.disconnect(lagging);
    SimulatedNode slow = new SimulatedNode(3, "", nodes, time, POLICY, random);
    origin.connect(slow);
    write(3, 5_000);
    origin.connect(lagging);
    write(4, 5_000);

    slow.freeze(900);
    write(AHEAD, 500);
    assertThat(replica.hasOpen(AHEAD)).isTrue();
    replica.cutPower();
    time.advance(2_000);

    assertThat(lagging.hasOpen(AHEAD)).isTrue();
    assertThat(origin.hasOpen(AHEAD)).isTrue();
  }

  @Test
  void aFailedWriteIsRetriedWithTheSameNumbers() throws IOException {
    failWrite();

    write(2, 5_000);

    assertThat(origin.log().local().own().page(1))
        .map(JournalEntry::id)
        .containsExactly(1L, AHEAD, 2L);
    assertThat(replica.log().local().replicas()).map(LocalLog::latest).containsExactly(3L);
  }

  @Test
  void theNumbersOfAClearedMessageAreNotReused() {
    failWrite();
    origin.log().clear();

    write(2, 5_000);

    assertThat(replica.hasOpen(2)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSoleCopyGoesToAThirdNode(boolean isOriginUp) {
    writeToFullDisk();
    if (!isOriginUp) {
      origin.cutPower();
    }
    SimulatedNode third = addThirdNode();

    third.host().setHasSpace(false);
    assertThat(copyIfSole()).isCompletedExceptionally();

    third.host().setHasSpace(true);
    assertThat(copyIfSole()).isCompleted();
    assertThat(third.hasOpen(AHEAD)).isTrue();
  }

  @Test
  void anEntryThatItsOriginHasIsNotCopied() {
    write(AHEAD, 900);
    SimulatedNode third = addThirdNode();

    assertThat(copyIfSole()).isCompleted();
    assertThat(third.hasOpen(AHEAD)).isFalse();
  }

  @Test
  void aSoleCopyIsEnoughUntilItsOriginReturns() {
    addThirdNode().cutPower();
    failWrite();
    origin.cutPower();
    assertThat(copyIfSole()).isCompleted();

    origin.start();
    origin.log().tidy();
    origin.connect(replica);
    time.advance(5_000);

    assertThat(copyIfSole()).isCompleted();
    assertThat(origin.hasOpen(AHEAD)).isTrue();
  }

  private SimulatedNode addThirdNode() {
    SimulatedNode third = new SimulatedNode(2, "", nodes, time, POLICY, random);
    third.connect(replica);
    return third;
  }

  private CompletableFuture<?> copyIfSole() {
    CompletableFuture<?> both =
        CompletableFuture.allOf(replica.log().copyIfSole(1), replica.log().copyIfSole(AHEAD));
    time.advance(900);
    return both;
  }

  private void failWrite() {
    writeToFullDisk();
    origin.folder().disks().forEach(disk -> disk.limit(Long.MAX_VALUE));
  }

  private void writeToFullDisk() {
    origin.folder().disks().forEach(disk -> disk.limit(disk.used()));
    write(AHEAD, 500);
    assertThat(origin.log().failure()).isNotNull();
    assertThat(replica.hasOpen(AHEAD)).isTrue();
  }

  private void write(long id, int millis) {
    origin.log().append(new JournalEntry(id, time.millis(), new byte[1]));
    origin.log().flush();
    time.advance(millis);
  }
}
