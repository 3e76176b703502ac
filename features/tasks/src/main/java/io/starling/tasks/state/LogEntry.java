package io.starling.tasks.state;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An entry of a realm's task log. Entries can be applied in any order, and more than once. */
public sealed interface LogEntry {

  List<?> toValues();

  /** Returns null for a kind of entry that a later version has added. */
  static @Nullable LogEntry from(Fields in) {
    return switch (in.count()) {
      case Update.KIND ->
          new Update(
              in.number(),
              TaskState.from(in.nested()),
              in.flag(),
              Slot.from(in.nested()),
              in.list());
      case Floor.KIND -> Floor.read(in.count(), in.nested());
      default -> null;
    };
  }

  /**
   * A task's whole state, with at most one of its parts.
   *
   * @param revision higher than every revision that the writer has seen in the realm
   */
  record Update(long revision, TaskState state, boolean hasConflict, Slot slot, List<?> body)
      implements LogEntry {

    /** A revision's low bits are random, so that two writers almost never use the same one. */
    public static final int WRITER_BITS = 20;

    private static final int KIND = 1;

    @Override
    public List<?> toValues() {
      return List.of(KIND, revision, state.toValues(), hasConflict, slot.toValues(), body);
    }
  }

  /**
   * Declares the start of the log obsolete.
   *
   * @param round the round of new tasks, higher than for any deleted task with the same key
   * @param numbers the last obsolete number of each sequence
   */
  record Floor(int round, Map<Long, Long> numbers) implements LogEntry {

    private static final int KIND = 2;

    public long of(long sequence) {
      return numbers.getOrDefault(sequence, 0L);
    }

    public boolean covers(Address address) {
      return address instanceof Address.Written(long sequence, long number)
          && number <= of(sequence);
    }

    Floor merge(Floor other) {
      Map<Long, Long> highest = new TreeMap<>(numbers);
      other.numbers.forEach((sequence, number) -> highest.merge(sequence, number, Math::max));
      return new Floor(Math.max(round, other.round), highest);
    }

    @Override
    public List<?> toValues() {
      return List.of(
          KIND,
          round,
          numbers.entrySet().stream()
              .flatMap(it -> Stream.of(it.getKey(), it.getValue()))
              .toList());
    }

    private static Floor read(int round, Fields pairs) {
      Map<Long, Long> numbers = new TreeMap<>();
      while (pairs.hasNext()) {
        numbers.put(pairs.number(), pairs.number());
      }
      return new Floor(round, numbers);
    }
  }
}
