package io.starling.tasks.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.wamp.uri.Uri;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TaskPackerTest {

  private final long seed = Long.getLong("seed", 1);
  private final Random random = new Random(seed);
  private final Mandates mandates = new Mandates((_, _) -> {});
  private final TaskPacker packer = new TaskPacker(mandates);

  @Test
  void everyValueSurvives() throws ReflectiveOperationException {
    for (int i = 0; i < 500; i++) {
      TaskState state = anyState();
      List<Task.Part> parts =
          Stream.of(Slot.INPUT, new Slot(number(), count(), count()), state.outcomeSlot())
              .filter(_ -> random.nextBoolean())
              .map(slot -> new Task.Part(slot, number(), count(), anyAddress()))
              .toList();
      Task task = new Task(state, number(), anyAddress(), parts, random.nextBoolean());

      assertThat(valuesOf(packer.unpack(state.id(), packer.pack(task))))
          .as("replay with -Dseed=%d", seed)
          .isEqualTo(valuesOf(task));
      if (random.nextBoolean()) {
        mandates.release(state.mandate());
      }
    }
  }

  private static List<?> valuesOf(Task task) {
    return List.of(task.state(), task.revision(), task.address(), task.parts(), task.hasConflict());
  }

  /** Uses reflection, so that the test covers a new component. */
  private TaskState anyState() throws ReflectiveOperationException {
    Map<Class<?>, Supplier<?>> values =
        Map.of(
            UUID.class, () -> new UUID(number(), number()),
            Mandate.class, this::anyMandate,
            Phase.class, () -> Phase.values()[random.nextInt(Phase.values().length)],
            Lineage.class, this::anyLineage,
            long.class, this::number,
            int.class, this::count,
            boolean.class, random::nextBoolean);
    Class<?>[] types =
        Stream.of(TaskState.class.getRecordComponents())
            .map(RecordComponent::getType)
            .toArray(Class<?>[]::new);
    return TaskState.class
        .getConstructor(types)
        .newInstance(Stream.of(types).map(type -> values.get(type).get()).toArray());
  }

  private Mandate anyMandate() {
    return mandates.retain(new Mandate(Uri.of("p" + count()), Caller.OPERATOR, false, false));
  }

  private Lineage anyLineage() {
    return new Lineage(
        Stream.generate(() -> new Lineage.Segment(number(), count()))
            .limit(random.nextInt(3))
            .toList());
  }

  private Address anyAddress() {
    return new Address.Written(number(), number());
  }

  private long number() {
    return random.nextLong() >> random.nextInt(Long.SIZE);
  }

  private int count() {
    return random.nextInt(Integer.MAX_VALUE) >> random.nextInt(Integer.SIZE);
  }
}
