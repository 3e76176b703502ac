package io.starling.tasks.state;

import io.starling.tasks.state.Address.Written;
import io.starling.tasks.state.LogEntry.Update;
import io.starling.tasks.state.PackedNumbers.Reader;
import io.starling.tasks.state.PackedNumbers.Writer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Converts a finished task to about 50 bytes and back, without loss. Most values are written as
 * their difference from a likely value. The format exists only in memory, so it can change freely.
 */
final class TaskPacker {

  private static final List<Phase> PHASES = List.of(Phase.values());

  // The kinds of slots. The first two need no further numbers.
  private static final int INPUT = 0;
  private static final int OUTCOME = 1;
  private static final int OTHER_SLOT = 2;

  private final Mandates mandates;
  private final List<Long> sequences = new ArrayList<>();
  private final Map<Long, Integer> sequenceIndexes = new HashMap<>();

  TaskPacker(Mandates mandates) {
    this.mandates = mandates;
  }

  /** Returns whether a task has finished, and all its entries are on disk. */
  static boolean canPack(Task task) {
    return task.state().phase().isFinal()
        && task.address() instanceof Written
        && task.parts().stream().allMatch(part -> part.address() instanceof Written);
  }

  byte[] pack(Task task) {
    Writer out = new Writer();
    Written address = (Written) task.address();
    int sequence = indexOf(address.sequence());
    write(task.state(), out);
    out.flag(task.hasConflict());
    out.number(sequence);
    out.number(address.number());
    out.number(task.revision() - revisionsIn(address.number()));
    out.number(task.parts().size());
    for (Task.Part part : task.parts()) {
      Written at = (Written) part.address();
      long distance = at.number() - address.number();
      write(part.slot(), task.state(), out);
      out.number(indexOf(at.sequence()) - sequence);
      out.number(distance);
      out.number(part.revision() - task.revision() - revisionsIn(distance));
      out.number(part.size());
    }
    return out.toBytes();
  }

  Task unpack(UUID id, byte[] packed) {
    Reader in = new Reader(packed);
    TaskState state = readState(id, in);
    boolean hasConflict = in.flag();
    int sequence = in.count();
    Written address = new Written(sequences.get(sequence), in.number());
    long revision = in.number() + revisionsIn(address.number());
    Task.Part[] parts = new Task.Part[in.count()];
    for (int i = 0; i < parts.length; i++) {
      Slot slot = readSlot(state, in);
      long partSequence = sequences.get(in.count() + sequence);
      long distance = in.number();
      Written at = new Written(partSequence, address.number() + distance);
      parts[i] =
          new Task.Part(slot, in.number() + revision + revisionsIn(distance), in.count(), at);
    }
    return new Task(state, revision, address, List.of(parts), hasConflict);
  }

  /** Reads only a packed task's mandate. */
  Mandate mandateOf(byte[] packed) {
    return mandates.get(new Reader(packed).count());
  }

  /** Returns about how much the revision rises in a number of entries. */
  private static long revisionsIn(long entries) {
    return entries << Update.WRITER_BITS;
  }

  private int indexOf(long sequence) {
    return sequenceIndexes.computeIfAbsent(
        sequence,
        _ -> {
          sequences.add(sequence);
          return sequences.size() - 1;
        });
  }

  private void write(TaskState state, Writer out) {
    out.number(mandates.indexOf(state.mandate()));
    out.number(state.updated());
    out.number(state.keep());
    out.number(state.round());
    out.number(state.createdMicros() - state.updated() * 1000);
    out.number(PHASES.indexOf(state.phase()));
    out.number(state.attempt() - 1L);
    out.number(state.failures());
    out.number(state.due());
    out.number(state.expires() - state.updated() - state.keep());
    write(state.output(), out);
    out.number(state.outcome());
    out.flag(state.isSeen());
    out.flag(state.isRead());
  }

  private TaskState readState(UUID id, Reader in) {
    Mandate mandate = mandates.get(in.count());
    long updated = in.number();
    long keep = in.number();
    return new TaskState(
        id,
        mandate,
        in.count(),
        in.number() + updated * 1000,
        PHASES.get(in.count()),
        in.count() + 1,
        in.count(),
        in.number(),
        in.number() + updated + keep,
        updated,
        readLineage(in),
        in.count(),
        in.flag(),
        in.flag(),
        keep);
  }

  private static void write(Lineage output, Writer out) {
    out.number(output.segments().size());
    for (Lineage.Segment segment : output.segments()) {
      out.number(segment.run());
      out.number(segment.end());
    }
  }

  private static Lineage readLineage(Reader in) {
    Lineage.Segment[] segments = new Lineage.Segment[in.count()];
    for (int i = 0; i < segments.length; i++) {
      segments[i] = new Lineage.Segment(in.number(), in.count());
    }
    return segments.length == 0 ? Lineage.EMPTY : new Lineage(List.of(segments));
  }

  private static void write(Slot slot, TaskState state, Writer out) {
    int kind =
        slot.equals(Slot.INPUT) ? INPUT : slot.equals(state.outcomeSlot()) ? OUTCOME : OTHER_SLOT;
    out.number(kind);
    if (kind == OTHER_SLOT) {
      out.number(slot.run() - lastRunOf(state));
      out.number(slot.first());
      out.number(slot.end());
    }
  }

  private static Slot readSlot(TaskState state, Reader in) {
    return switch (in.count()) {
      case INPUT -> Slot.INPUT;
      case OUTCOME -> state.outcomeSlot();
      default -> new Slot(in.number() + lastRunOf(state), in.count(), in.count());
    };
  }

  private static long lastRunOf(TaskState state) {
    List<Lineage.Segment> segments = state.output().segments();
    return segments.isEmpty() ? 0 : segments.getLast().run();
  }
}
