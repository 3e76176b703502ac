package io.starling.tasks.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.tasks.state.LogEntry.Update;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

@FullTier
class TaskMergeTest {

  private static final TaskState FIRST =
      new TaskState(
          new UUID(1, 1),
          new Mandate(Uri.of("a"), Caller.OPERATOR, false, false),
          0,
          1,
          Phase.WAITING,
          0,
          0,
          0,
          9,
          1,
          Lineage.EMPTY);

  private final long seed = Long.getLong("seed", 1);
  private final Random random = new Random(seed);
  private final List<Update> updates = new ArrayList<>();

  @Test
  void theOrderAndRepetitionOfUpdatesChangeNothing() {
    for (int i = 0; i < 300; i++) {
      updates.clear();
      for (int runner = 1; runner <= 3; runner++) {
        writeAsRunner(runner);
      }
      List<?> expected = merge();
      for (int order = 0; order < 10; order++) {
        updates.add(updates.get(random.nextInt(updates.size())));
        Collections.shuffle(updates, random);
        assertThat(merge()).as("replay with -Dseed=%d", seed).isEqualTo(expected);
      }
    }
  }

  private void writeAsRunner(int runner) {
    TaskState state = random.nextInt(5) == 0 ? FIRST.restarted(9, 1) : FIRST;
    write(state, Slot.INPUT);
    write(state, Slot.LAST_ERROR);
    write(
        (random.nextBoolean() ? state : state.reserved()).running(Lineage.EMPTY, 2),
        Slot.CHECKPOINT);
    if (random.nextInt(4) > 0) {
      Phase end = List.of(Phase.FAILED, Phase.CANCELED, Phase.COMPLETED).get(random.nextInt(3));
      TaskState ended = state.ended(end, runner, 8, 9, random.nextInt(2));
      write(ended, ended.outcomeSlot());
      if (random.nextBoolean()) {
        write(ended.seen(), Slot.NONE);
        write(random.nextBoolean() ? ended.read(0) : ended.deleted(), Slot.NONE);
      }
    }
  }

  private void write(TaskState state, Slot slot) {
    updates.add(new Update(random.nextLong(1, Long.MAX_VALUE), state, false, slot, List.of()));
  }

  private List<?> merge() {
    TaskTable table = new TaskTable();
    updates.forEach(update -> table.apply(update, new Address.Written(1, update.revision()), 10));
    Task task = table.find(FIRST.id());
    if (task.state().phase().isFinal()) {
      assertThat(task.part(task.state().outcomeSlot())).isNotNull();
    }
    return List.of(
        task.state(), task.address(), task.hasConflict(), Set.copyOf(task.parts()), table.usage());
  }
}
