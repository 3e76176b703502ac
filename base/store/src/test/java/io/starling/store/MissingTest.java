package io.starling.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.store.disk.SimulatedDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MissingTest {

  private static final int PART_BYTES = 50_000;

  @Test
  void aPartIsNotMuchLargerThanAskedForThoughItsWritesKnowOfManyNodes() throws IOException {
    SimulatedStore store =
        SimulatedStore.open(
            new SimulatedDisk(new SplittableRandom(1)),
            StoreSettings.defaults().withShared(key -> true),
            new UUID(1, 1),
            0);
    List<Dot> starts = new ArrayList<>();
    for (int i = 0; i < 1000; i++) {
      starts.add(new Dot(new Actor(new UUID(2, i), 1), 1000));
    }
    Context context = new Context(starts);
    Actor author = new Actor(new UUID(3, 3), 1);
    for (int i = 1; i <= 100; i++) {
      Cell cell = new Cell(Cell.WHOLE, new Dot(author, i), i, context, new byte[10], 0);
      store.apply(List.of(new Write.OfCell(new Key("r", "user", "user" + i), 0, cell)), 0);
    }

    Delta part = store.missing(Clock.EMPTY, null, PART_BYTES);

    assertThat(part.writes()).isNotEmpty();
    assertThat(WireForm.of(part).length).isLessThan(2 * PART_BYTES);
  }
}
