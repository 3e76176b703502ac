package io.starling.tasks.state;

import io.starling.tasks.state.LogEntry.Floor;
import io.starling.tasks.state.LogEntry.Update;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The merge of a task's updates: the winning state, and the addresses of its parts. */
public final class Task {

  /** The heap of an unpacked task with its input and outcome, in the table and in a queue. */
  static final int MEMORY = 336;

  /** The heap of each further part, and of each segment of the lineage. */
  private static final int PART_MEMORY = 104;

  /** The heap that a short output adds. */
  public static final int OUTPUT_MEMORY = 2 * PART_MEMORY;

  /** Another runner's later copy of an outcome must not undo its deletion, or that it was read. */
  private static final Comparator<TaskState> BY_MARKS =
      Comparator.comparing((TaskState state) -> state.expires() == 0)
          .thenComparing(state -> state.isSeen() && state.isRead());

  /** A payload on disk, with the size of its entry. */
  public record Part(Slot slot, long revision, int size, Address address) {}

  private TaskState state;
  private long revision;
  private Address address;
  private List<Part> parts;
  private boolean hasConflict;

  Task(TaskState state, long revision, Address address, List<Part> parts, boolean hasConflict) {
    this.state = state;
    this.revision = revision;
    this.address = address;
    this.parts = parts;
    this.hasConflict = hasConflict;
  }

  public TaskState state() {
    return state;
  }

  public Uri procedure() {
    return state.mandate().procedure();
  }

  long revision() {
    return revision;
  }

  /** Returns the address of the winning state. */
  public Address address() {
    return address;
  }

  public List<Part> parts() {
    return parts;
  }

  /** Returns whether clients on both sides of a network partition have seen an outcome. */
  public boolean hasConflict() {
    return hasConflict;
  }

  /** Returns false for the remains of a deleted task, and for one that has arrived only in part. */
  public boolean hasInput() {
    return part(Slot.INPUT) != null;
  }

  public boolean isUnfinished() {
    return !state.phase().isFinal() && hasInput();
  }

  /** Returns whether clients can see the task at a time. */
  public boolean isKept(long now) {
    return hasInput() && (!state.phase().isFinal() || now < state.keptUntil());
  }

  /** Returns whether the task holds its key and its room. An expired failure holds neither. */
  public boolean isCurrent(long now) {
    return hasInput() && !state.hasExpired(now);
  }

  /** Returns a part that covers a slot, or null. */
  public @Nullable Part part(Slot slot) {
    for (Part part : parts) {
      if (part.slot.covers(slot)) {
        return part;
      }
    }
    return null;
  }

  /** Returns the part with one item of an output, or null. */
  public @Nullable Part partOf(Lineage output, int index) {
    return part(new Slot(output.segmentOf(index).run(), index, index + 1));
  }

  /** Returns whether a floor covers the winning state or any part. */
  public boolean hasEntryBelow(Floor floor) {
    return floor.covers(address) || parts.stream().anyMatch(part -> floor.covers(part.address));
  }

  /** Returns the size of a part on disk; 0 if it is missing. */
  public long sizeOf(Slot slot) {
    Part part = part(slot);
    return part == null ? 0 : part.size;
  }

  /** Returns the size of the parts on disk. */
  public long bytes() {
    long bytes = 0;
    for (Part part : parts) {
      bytes += part.size;
    }
    return bytes;
  }

  /** Returns the heap that the task takes while it is not packed. */
  long memory() {
    return MEMORY
        + (long) PART_MEMORY * (Math.max(0, parts.size() - 2) + state.output().segments().size());
  }

  /** A losing outcome keeps its part, because a later update can mark it as seen. */
  void merge(Update update, Address at, int size) {
    TaskState other = update.state();
    if (other.round() < state.round()) {
      return;
    }
    int precedence = TaskState.PRECEDENCE.compare(other, state);
    if (other.round() > state.round()) {
      parts = List.of();
      hasConflict = false;
    } else if (precedence != 0 && other.isSeen() && state.isSeen()) {
      hasConflict = true;
    }
    hasConflict |= update.hasConflict();
    int order = precedence == 0 ? BY_MARKS.compare(other, state) : precedence;
    if (order > 0 || (order == 0 && update.revision() >= revision)) {
      state = other;
      revision = update.revision();
      address = at;
    }
    if (!update.slot().equals(Slot.NONE)) {
      add(new Part(update.slot(), update.revision(), size, at));
    }
    if (state.phase().isFinal()) {
      // An unseen result can still lose to a failure, which needs its last error.
      boolean isCompleted = state.phase() == Phase.COMPLETED && state.isSeen();
      removeParts(
          part ->
              part.slot.equals(Slot.CHECKPOINT)
                  || (isCompleted && part.slot.equals(Slot.LAST_ERROR)));
    }
  }

  private void add(Part added) {
    List<Part> next = new ArrayList<>(parts.size() + 1);
    for (Part part : parts) {
      boolean isNewer = part.revision > added.revision;
      if (isNewer && part.slot.covers(added.slot)) {
        return;
      }
      if (isNewer || !added.slot.covers(part.slot)) {
        next.add(part);
      }
    }
    next.add(added);
    parts = List.copyOf(next);
  }

  void share(UUID id, Mandate mandate) {
    state = state.sharing(id, mandate);
  }

  /** Removes the parts that a floor covers, and returns whether anything of the task is left. */
  boolean trim(Floor floor) {
    removeParts(part -> floor.covers(part.address));
    return !parts.isEmpty() || !floor.covers(address);
  }

  private void removeParts(Predicate<Part> which) {
    List<Part> next = new ArrayList<>(parts);
    if (next.removeIf(which)) {
      parts = List.copyOf(next);
    }
  }
}
