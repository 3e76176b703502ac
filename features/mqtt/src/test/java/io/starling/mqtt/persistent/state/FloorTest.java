package io.starling.mqtt.persistent.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.testing.FullTier;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Compares the positions that share a floor with plain arrays, for random positions. */
@FullTier
final class FloorTest {

  private static final int ORIGINS = 6;
  private static final int CASES = 20_000;

  private final Random random = new Random(1);

  /** Has some of the origins, with few different numbers, so that many of them are equal. */
  private VersionVector anyVector() {
    VersionVector vector = VersionVector.EMPTY;
    for (int left = random.nextInt(2 * ORIGINS); left > 0; left--) {
      vector = vector.with(random.nextInt(ORIGINS), random.nextInt(4));
    }
    return vector;
  }

  private SessionTable anyTable() {
    SessionTable table = new SessionTable(_ -> {});
    table.apply(new Batch(List.of(), VersionVector.EMPTY, anyVector()));
    return table;
  }

  private static long[] maxOf(LongUnaryOperator... positions) {
    return LongStream.range(0, ORIGINS)
        .map(
            origin ->
                Arrays.stream(positions).mapToLong(it -> it.applyAsLong(origin)).max().orElse(0))
        .toArray();
  }

  @Test
  void aQueueAdvancesToTheHigherPosition() {
    for (int i = 0; i < CASES; i++) {
      SessionTable table = anyTable();
      Floor floor = new Floor(anyVector(), table);
      VersionVector exceptions = anyVector();
      DonePosition queue = new DonePosition(anyVector(), anyVector());
      long[] before = maxOf(table.seen()::get, queue::get);
      long[] after = maxOf(table.seen()::get, queue::get, floor.with(exceptions)::get);

      assertThat(maxOf(table.seen()::get, floor.max(exceptions, queue)::get)).isEqualTo(after);
      assertThat(floor.isAhead(exceptions, queue)).isEqualTo(!Arrays.equals(before, after));
    }
  }

  @Test
  void aSnapshotDescribesAQueueExactlyWithAnyFloor() {
    for (int i = 0; i < CASES; i++) {
      SessionTable table = anyTable();
      Floor floor = new Floor(anyVector(), table);
      DonePosition queue = new DonePosition(anyVector(), anyVector());

      assertThat(maxOf(floor.with(floor.exceptionsFor(queue))::get))
          .isEqualTo(maxOf(table.seen()::get, queue::get));
    }
  }

  @Test
  void vectorsCombineEntryByEntry() {
    for (int i = 0; i < CASES; i++) {
      VersionVector a = anyVector();
      VersionVector b = anyVector();

      assertThat(maxOf(a.max(b)::get)).isEqualTo(maxOf(a::get, b::get));
      assertThat(maxOf(a.withAll(b)::get)).isEqualTo(maxOf(new DonePosition(a, b)::get));
      assertThat(maxOf(a.beyond(b)::get))
          .isEqualTo(maxOf(origin -> a.get(origin) > b.get(origin) ? a.get(origin) : 0));
      assertThat(a.covers(b)).isEqualTo(Arrays.equals(maxOf(a::get), maxOf(a::get, b::get)));
    }
  }
}
