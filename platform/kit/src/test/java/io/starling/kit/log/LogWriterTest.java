package io.starling.kit.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.loop.SimilarLines;
import io.starling.store.log.JournalEntry;
import java.time.Duration;
import java.util.ArrayList;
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

    assertThat(loggedDiskErrors()).isOne();
  }

  @Test
  void filesThatADeletionHasClosedAreNotLoggedAsADiskError() {
    write(1);
    node.log().local().close();
    write(2);

    assertThat(node.log().failure()).contains("has been closed");
    assertThat(loggedDiskErrors()).isZero();
  }

  private void write(long id) {
    node.log().append(new JournalEntry(id, time.millis(), new byte[1]));
    node.log().flush();
    time.advance(400);
  }

  /** Each logged line uses up a part of the host's allowance for its message. */
  private long loggedDiskErrors() {
    return allowance(new SimilarLines()) - allowance(node.host().lines());
  }

  private static long allowance(SimilarLines lines) {
    return Stream.generate(() -> lines.levelFor(DISK_ERROR, Level.ERROR))
        .takeWhile(Level.ERROR::equals)
        .count();
  }
}
