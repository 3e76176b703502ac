package io.starling.kit.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.starling.router.loop.SimilarLines;
import io.starling.store.log.JournalEntry;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

class LogWriterTest {

  private static final String DISK_ERROR =
      "durable events cannot be written to disk; new events are refused until writing works again";
  private static final LogPolicy POLICY =
      new LogPolicy(0, 1 << 20, Duration.ZERO, 1, false, ZoneRule.SYNC);

  private final RandomGenerator random = new SplittableRandom(1);
  private final VirtualTime time = new VirtualTime(random);
  private final SimulatedNode node =
      new SimulatedNode(0, "", new ArrayList<>(), time, POLICY, random);

  @Test
  void aFailedSyncIsLoggedAsADiskError() {
    write(1);
    node.folder().disks().forEach(disk -> disk.failSyncAfter(0));
    write(2);

    assertThat(logged(DISK_ERROR)).isOne();
  }

  @Test
  void filesThatADeletionHasClosedAreNotLoggedAsADiskError() {
    write(1);
    node.log().local().close();
    write(2);

    assertThat(node.log().failure()).contains("has been closed");
    assertThat(logged(DISK_ERROR)).isZero();
  }

  @Test
  void aBatchThatReachesAClosedLogIsRefusedWithoutAWarning() {
    write(1);
    node.log().close();
    time.advance(400);
    JournalEntry entry = new JournalEntry(2, time.millis(), new byte[1]);
    byte[] batch = ReplicationBatch.ofRepair(7, 1, List.of(entry)).encode();
    List<Long> answers = new ArrayList<>();

    node.log().receive("other", 0, ByteBuffer.wrap(batch), answers::add);
    time.advance(400);

    assertThat(answers).containsExactly(LogNetwork.REFUSED);
    assertThat(logged("cannot write replicas of another node's durable events")).isZero();
  }

  /** Each replica would otherwise be logged as one that cannot be opened. */
  @Test
  void aClosedLogDoesNotLookForItsReplicas() {
    write(1);
    LocalLogs local = node.log().local();
    local.close();

    assertThatIOException().isThrownBy(local::tidy).withMessageContaining("has been closed");
  }

  private void write(long id) {
    node.log().append(new JournalEntry(id, time.millis(), new byte[1]));
    node.log().flush();
    time.advance(400);
  }

  /** Each logged line uses up a part of the host's allowance for its message. */
  private long logged(String message) {
    return allowance(new SimilarLines(), message) - allowance(node.host().lines(), message);
  }

  private static long allowance(SimilarLines lines, String message) {
    return Stream.generate(() -> lines.levelFor(message, Level.ERROR))
        .takeWhile(Level.ERROR::equals)
        .count();
  }
}
