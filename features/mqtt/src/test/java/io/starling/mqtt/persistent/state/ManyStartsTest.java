package io.starling.mqtt.persistent.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.mqtt.Allocation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The version vector of an old cluster has an entry for each start of each node. A node that
 * catches up must not pay for these entries once per queue.
 */
final class ManyStartsTest {

  private static final int QUEUES = 5000;
  private static final int STARTS = 1000;

  /** Returns a table whose queues each have one message of the latest start. */
  private static SessionTable tableAfter(int starts) {
    SessionTable table = new SessionTable(_ -> {});
    for (int origin = 1; origin < starts; origin++) {
      table.apply(new Change.Advance(1, VersionVector.EMPTY, Progress.NONE), origin, 1);
    }
    for (int queue = 1; queue <= QUEUES; queue++) {
      StoredMessage message = new StoredMessage("realm1", starts, queue, 0, 0, 100);
      table.apply(new Change.Enqueue(message, new long[] {queue}), starts, queue);
    }
    return table;
  }

  private static List<Batch> sessionPagesOf(SessionTable table) {
    Snapshot snapshot = new Snapshot(table, VersionVector.EMPTY);
    List<Batch> pages = new ArrayList<>();
    while (!snapshot.isPastSessions()) {
      pages.add(snapshot.next((_, _) -> true));
    }
    return pages;
  }

  private static long allocatedToCatchUpWithTwoNodes(int starts) {
    List<Batch> first = sessionPagesOf(tableAfter(starts));
    List<Batch> second = sessionPagesOf(tableAfter(starts));
    SessionTable empty = new SessionTable(_ -> {});
    return Allocation.bytesOf(
        () -> Stream.concat(first.stream(), second.stream()).forEach(empty::apply));
  }

  @Test
  void aNewNodeNeedsHardlyMoreMemoryInAnOldCluster() {
    long young = allocatedToCatchUpWithTwoNodes(3);

    assertThat(allocatedToCatchUpWithTwoNodes(STARTS)).isLessThan(2 * young);
  }

  @Test
  void aNodeThatIsCatchingUpDoesNotRepeatTheVectorForEachQueue() {
    SessionTable joining = new SessionTable(_ -> {});
    joining.apply(new Change.Advance(1, VersionVector.EMPTY, Progress.NONE), STARTS + 1, 1);
    sessionPagesOf(tableAfter(STARTS)).forEach(joining::apply);

    assertThat(sessionPagesOf(joining).stream().flatMap(page -> page.changes().stream()))
        .hasSize(QUEUES)
        .allMatch(change -> ((Change.Advance) change).done().size() <= 1);
  }
}
