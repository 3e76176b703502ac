package io.starling.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.CallOutcome;
import io.starling.wamp.message.WampUris;
import java.nio.ByteBuffer;
import java.util.List;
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

  @Test
  void aRevisionWaitsUntilAllNodesAreUpgraded() {
    Batch batch = new Batch(List.of(), 0, 0);
    Row row = new Row(1, "key", "set", "com.a", ByteBuffer.allocate(0), null, 1, null);

    RowPublisher.settle(
        row, CallOutcome.Failure.of(WampUris.FEATURE_NOT_SUPPORTED, "upgrade all nodes"), batch);

    assertThat(batch.hasProgress()).isFalse();
    assertThat(batch.refusal).contains("upgrade all nodes");
  }
}
