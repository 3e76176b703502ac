package io.starling.kit.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.store.disk.SimulatedFolder;
import io.starling.store.log.JournalEntry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An origin that returns with an older copy of its disk hides no entry, and reuses no number. */
class RevertedDiskTest {
  private static final LogPolicy POLICY = new LogPolicy(0, 1 << 20, Duration.ZERO, 2, false);

  private final Random random = new Random(1);
  private final VirtualTime time = new VirtualTime(random);
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private final SimulatedNode origin = new SimulatedNode(0, "", nodes, time, POLICY, random);
  private final SimulatedNode other = new SimulatedNode(1, "", nodes, time, POLICY, random);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRepairedReplicaEndsTheSequence(boolean isStopped) throws IOException {
    revertAfterRepair(isStopped);
    origin.connect(other);
    append(5);

    assertBothHave(1L, 2L, 3L, 4L, 5L);
  }

  @Test
  void anIdleOriginGetsItsLostEntriesBack() throws IOException {
    revertAfterRepair(true);

    assertBothHave(1L, 2L, 3L, 4L);
  }

  @Test
  void anOriginThatStartsAloneContinuesInANewSequence() throws IOException {
    revertAfterRepair(true);
    append(5, 6, 7);

    assertBothHave(1L, 2L, 3L, 4L, 5L, 6L, 7L);
  }

  @Test
  void aCopyFromBeforeTheFirstEntryIsDetectedToo() throws IOException {
    SimulatedFolder snapshot = origin.folder().restart();
    origin.connect(other);
    append(1);
    replaceOther();
    restart(origin, snapshot);
    append(2);

    assertBothHave(1L, 2L);
  }

  /** The copy is so old that it lists no other member. Its entries get a second sequence. */
  @Test
  void numbersThatWereReusedUnknowinglyAreDetectedLater() throws IOException {
    revertAfterRepair(true);
    nodes.remove(other);
    append(5, 6, 7);
    nodes.add(other);

    assertBothHave(1L, 2L, 3L, 4L, 1L, 2L, 5L, 6L, 7L);
  }

  @Test
  void aRollingRestartKeepsTheSequence() throws IOException {
    origin.connect(other);
    append(1);
    origin.stop();
    origin.start();
    origin.connect(other);
    time.advance(3_000);
    other.stop();
    append(2);

    assertThat(origin.log().local().authored()).hasSize(1);
  }

  /** The origin loses the entries 3 and 4, which the other node has only from a repair. */
  private void revertAfterRepair(boolean isStopped) throws IOException {
    origin.connect(other);
    append(1, 2);
    if (isStopped) {
      origin.log().close();
      origin.folder().open().syncDirectory(); // As an orderly shutdown of the machine does.
      origin.cutPower();
    }
    SimulatedFolder snapshot = origin.folder().restart();
    origin.start();
    origin.connect(other);
    append(3, 4);
    replaceOther();
    restart(origin, snapshot);
  }

  private void replaceOther() {
    restart(other, new SimulatedFolder(random));
    origin.connect(other);
    time.advance(10_000);
  }

  private static void restart(SimulatedNode node, SimulatedFolder disk) {
    node.cutPower();
    node.replaceDisk(disk);
    node.start();
  }

  private void append(long... ids) {
    for (long id : ids) {
      origin.log().append(new JournalEntry(id, time.millis(), new byte[1]));
      origin.log().flush();
      time.advance(1_000);
    }
  }

  private void assertBothHave(Long... ids) throws IOException {
    origin.connect(other);
    time.advance(20_000);
    assertThat(entriesOn(origin).values()).containsExactlyInAnyOrder(ids);
    assertThat(entriesOn(other)).isEqualTo(entriesOn(origin));
  }

  private static Map<LogSimulation.Position, Long> entriesOn(SimulatedNode node)
      throws IOException {
    Map<LogSimulation.Position, Long> ids = new HashMap<>();
    for (LocalLog log : node.log().local().all()) {
      for (long number = log.oldest(); number <= log.latest(); number++) {
        long id = log.get(number).id();
        Long earlier = ids.putIfAbsent(new LogSimulation.Position(log.sequence(), number), id);
        assertThat(earlier).as("the entry %d", number).isIn(null, id);
      }
    }
    return ids;
  }
}
