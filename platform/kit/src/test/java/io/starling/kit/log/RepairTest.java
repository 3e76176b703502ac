package io.starling.kit.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.store.log.JournalEntry;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Entries that a failing disk has left on one node get their replicas without any restart. */
class RepairTest {

  private static final LogPolicy POLICY = new LogPolicy(0, 1 << 20, Duration.ZERO, 2, false);

  private final Random random = new Random(1);
  private final VirtualTime time = new VirtualTime(random);
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private final SimulatedNode origin = new SimulatedNode(0, "", nodes, time, POLICY, random);
  private final SimulatedNode other = new SimulatedNode(1, "", nodes, time, POLICY, random);

  @Test
  void aSequenceThatEndsDuringAPartitionIsRepaired() throws IOException {
    origin.connect(other);
    append(1);
    append(2);
    long ended = origin.log().local().own().sequence();
    origin.disconnect(other);
    append(3);
    origin.folder().open().failSyncAfter(0);
    append(4);
    append(5);
    assertThat(origin.log().local().own().sequence()).isNotEqualTo(ended);

    origin.connect(other);
    time.advance(10_000);

    assertThat(idsOn(other)).contains(1L, 2L, 3L, 4L, 5L);
  }

  @Test
  void aRequestedRepairIgnoresAMissingMemberAndIsUndoneWhenItReturns() throws IOException {
    origin.connect(other);
    append(1);
    other.stop();
    SimulatedNode third = new SimulatedNode(2, "", nodes, time, POLICY, random);
    origin.connect(third);
    time.advance(120_000);
    assertThat(idsOn(third)).isEmpty();

    origin.log().repair();
    time.advance(120_000);
    assertThat(idsOn(third)).containsExactly(1L);

    other.start();
    nodes.forEach(other::connect);
    time.advance(120_000);
    assertThat(idsOn(third)).isEmpty();
    assertThat(idsOn(other)).containsExactly(1L);
  }

  @Test
  void twoSurplusReplicasAreNotBothDeleted() throws IOException {
    origin.connect(other);
    append(1);
    other.stop();
    List<SimulatedNode> spares =
        List.of(
            new SimulatedNode(2, "a", nodes, time, POLICY, random),
            new SimulatedNode(3, "b", nodes, time, POLICY, random));
    for (SimulatedNode spare : spares) {
      origin.connect(spare);
      origin.log().repair();
      time.advance(10_000);
      origin.disconnect(spare);
      assertThat(idsOn(spare)).containsExactly(1L);
    }

    spares.forEach(spare -> nodes.forEach(spare::connect));
    time.advance(300_000); // Both check at the same instants.

    assertThat(idsOn(spares.getFirst()).size() + idsOn(spares.getLast()).size()).isPositive();
  }

  @Test
  @FullTier
  void aRepairKeepsToItsRate() throws IOException {
    List<SimulatedNode> pair = new ArrayList<>();
    LogPolicy large = new LogPolicy(0, 1 << 30, Duration.ZERO, 2, false);
    SimulatedNode full = new SimulatedNode(0, "", pair, time, large, random);
    for (int id = 1; id <= 20; id++) {
      full.log().append(new JournalEntry(id, time.millis(), new byte[SimulatedNode.REPAIR_RATE]));
      full.log().flush();
      time.advance(1_000);
    }
    SimulatedNode first = new SimulatedNode(1, "", pair, time, large, random);
    full.connect(first);
    time.advance(60_000);
    full.stop();
    SimulatedNode empty = new SimulatedNode(2, "", pair, time, large, random);
    first.connect(empty);

    first.log().repair();
    time.advance(10_000);
    assertThat(empty.log().local().replicas().getFirst().latest()).isBetween(4L, 14L);
    time.advance(20_000);
    assertThat(empty.log().local().replicas().getFirst().latest()).isEqualTo(20);
  }

  @Test
  void anAsynchronousLogDeletesItsSurplusToo() throws IOException {
    List<SimulatedNode> all = new ArrayList<>();
    LogPolicy async = new LogPolicy(0, 1 << 20, Duration.ZERO, 2, false, ZoneRule.ASYNC);
    SimulatedNode writer = new SimulatedNode(0, "a", all, time, async, random);
    writer.connect(new SimulatedNode(1, "a", all, time, async, random));
    SimulatedNode distant = new SimulatedNode(2, "b", all, time, async, random);
    all.forEach(distant::connect);
    writer.log().append(new JournalEntry(1, time.millis(), new byte[1]));
    writer.log().flush();
    time.advance(10_000);
    distant.stop();
    SimulatedNode spare = new SimulatedNode(3, "b", all, time, async, random);
    all.subList(0, 2).forEach(spare::connect);
    time.advance(10_000);
    writer.log().repair();
    time.advance(120_000);
    assertThat(idsOn(spare)).containsExactly(1L);

    distant.start();
    all.forEach(distant::connect);
    time.advance(120_000);

    assertThat(idsOn(spare)).isEmpty();
    assertThat(idsOn(distant)).containsExactly(1L);
  }

  private void append(long id) {
    origin.log().append(new JournalEntry(id, time.millis(), new byte[1]));
    origin.log().flush();
    time.advance(10_000);
  }

  private static List<Long> idsOn(SimulatedNode node) throws IOException {
    List<Long> ids = new ArrayList<>();
    for (LocalLog log : node.log().local().all()) {
      log.page(log.oldest()).forEach(entry -> ids.add(entry.id()));
    }
    return ids;
  }
}
