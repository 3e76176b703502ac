package io.starling.postgres;

import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.CallOutcome;
import io.starling.wamp.message.WampUris;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BatchTest {

  @Test
  void endsAtTheFirstRowThatDoesNotFitAndSetsAsideRowsThatNeverFit() {
    List<Table.Size> rows =
        List.of(
            new Table.Size(1, 1L << 30, 0),
            new Table.Size(2, 1 << 20, 1 << 20),
            new Table.Size(3, 1 << 20, 0),
            new Table.Size(4, 3 << 20, 0),
            new Table.Size(5, 1, 0));

    Batch batch = new Batch(rows, 4 << 20, 16 << 20);

    assertThat(batch.errors).containsOnlyKeys(1L, 2L);
    assertThat(batch.ids).containsExactly(3L);
    assertThat(new Batch(rows.subList(3, 5), 4 << 20, 16 << 20).ids).containsExactly(4L);
  }

  /** Returns how many rows each of ten batches locks, in a backlog of equal rows. */
  private static List<Integer> lockedRows(int first, long rowBytes) {
    return Stream.iterate(
            first,
            rowsMax ->
                new Batch(nCopies(rowsMax, new Table.Size(1, rowBytes, 0)), 4 << 20, 16 << 20)
                    .nextRowsMax(rowsMax))
        .limit(10)
        .toList();
  }

  @Test
  void locksAboutAsManyRowsAsFitInMemory() {
    assertThat(lockedRows(1000, 200_000)).startsWith(1000, 500, 250).endsWith(11, 11);
    assertThat(lockedRows(11, 200)).startsWith(11, 22, 44).endsWith(1000, 1000);
  }

  @Test
  void aRefusalLeavesHalfOfTheAcceptedRows() {
    Batch batch = new Batch(List.of(), 0, 0);
    batch.refusal = "rate limit";
    assertThat(batch.nextRowsMax(1000)).isOne();
    batch.done.addAll(nCopies(100, 1L));
    assertThat(batch.nextRowsMax(1000)).isEqualTo(50);
  }

  @Test
  void aRevisionWaitsUntilAllNodesAreUpgraded() {
    Batch batch = new Batch(List.of(), 0, 0);
    Row row = new Row(1, "key", "set", "com.a", null, null, null, 1, null);

    RowPublisher.settle(
        row, CallOutcome.Failure.of(WampUris.FEATURE_NOT_SUPPORTED, "upgrade all nodes"), batch);

    assertThat(batch.hasProgress()).isFalse();
    assertThat(batch.refusal).contains("upgrade all nodes");
  }
}
