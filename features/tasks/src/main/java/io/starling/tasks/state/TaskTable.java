package io.starling.tasks.state;

import io.starling.router.heap.HeapSize;
import io.starling.tasks.state.LogEntry.Floor;
import io.starling.tasks.state.LogEntry.Update;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The index of a realm's tasks. It depends only on the entries that were applied, and not on any
 * clock.
 */
public final class TaskTable {

  /** The heap for a mandate's bookkeeping and queue, in addition to its own size. */
  private static final int MANDATE_MEMORY = 768;

  /** Keeps sorted collections of tasks up to date. */
  public interface Listener {

    /** Ignores all changes. */
    Listener NONE = new Listener() {};

    default void beforeChange(Task task) {}

    default void afterChange(Task task) {}
  }

  /**
   * Bytes of heap and of disk space.
   *
   * @param outputMemory the part of {@code memory} that attempts have added
   * @param outputDisk the part of {@code disk} that attempts have added
   * @param unfinished the number of tasks that can still grow
   */
  public record Usage(long memory, long outputMemory, long disk, long outputDisk, int unfinished) {

    private static final Usage NONE = new Usage(0, 0, 0, 0, 0);

    private Usage plus(Usage more) {
      return new Usage(
          memory + more.memory,
          outputMemory + more.outputMemory,
          disk + more.disk,
          outputDisk + more.outputDisk,
          unfinished + more.unfinished);
    }
  }

  private static final class Shared {
    final Mandate mandate;
    final long memory;
    int tasks;

    Shared(Mandate mandate) {
      this.mandate = mandate;
      this.memory = MANDATE_MEMORY + HeapSize.of(mandate);
    }
  }

  private final Map<UUID, Task> tasks = new HashMap<>();
  private final Map<Mandate, Shared> mandates = new HashMap<>();
  private final Map<String, Usage> byUser = new HashMap<>();
  private Usage total = Usage.NONE;
  private Listener listener = Listener.NONE;
  private long revision;
  private int round;
  private volatile Floor floor = new Floor(0, Map.of());

  public void setListener(Listener next) {
    listener = next;
  }

  public @Nullable Task find(UUID id) {
    return tasks.get(id);
  }

  /** Returns a view, which includes expired tasks until a floor removes them. */
  public Collection<Task> all() {
    return tasks.values();
  }

  /** Returns the merge of all floors. Any thread can call it. */
  public Floor floor() {
    return floor;
  }

  public long highestRevision() {
    return revision;
  }

  public int highestRound() {
    return round;
  }

  public Usage usage() {
    return total;
  }

  public Usage usageOf(String user) {
    return byUser.getOrDefault(user, Usage.NONE);
  }

  /** Applies an update whose entry has a size. */
  public void apply(Update update, Address address, int size) {
    revision = Math.max(revision, update.revision());
    round = Math.max(round, update.state().round());
    Task task = tasks.get(update.state().id());
    if (task == null) {
      task = new Task(update.state(), address);
      tasks.put(task.state().id(), task);
      charge(task, 1);
    }
    change(task, it -> it.merge(update, address, size));
  }

  /** Removes everything that a floor covers. */
  public void apply(Floor raised) {
    Floor merged = floor.merge(raised);
    floor = merged;
    for (Iterator<Task> each = tasks.values().iterator(); each.hasNext(); ) {
      Task task = each.next();
      if (task.parts().stream().anyMatch(part -> merged.covers(part.address()))) {
        change(task, it -> it.trim(merged));
      }
      if (task.parts().isEmpty() && merged.covers(task.address())) {
        releaseIfUnused(charge(task, -1));
        each.remove();
      }
    }
  }

  private void change(Task task, Consumer<Task> change) {
    listener.beforeChange(task);
    UUID id = task.state().id();
    Shared before = charge(task, -1);
    change.accept(task);
    task.share(id, charge(task, 1).mandate);
    releaseIfUnused(before);
    listener.afterChange(task);
  }

  /** Adds a task to the usage, or subtracts it. A mandate's first task pays for the mandate. */
  private Shared charge(Task task, int sign) {
    Shared shared = mandates.computeIfAbsent(task.state().mandate(), Shared::new);
    boolean isOnlyTask = shared.tasks == 0 || shared.tasks + sign == 0;
    shared.tasks += sign;
    Usage change =
        new Usage(
            sign * (task.memory() + (isOnlyTask ? shared.memory : 0)),
            sign * (task.memory() - Task.MEMORY),
            sign * task.bytes(),
            sign * (task.bytes() - task.sizeOf(Slot.INPUT)),
            task.isUnfinished() ? sign : 0);
    total = total.plus(change);
    byUser.merge(shared.mandate.caller().user(), change, Usage::plus);
    return shared;
  }

  private void releaseIfUnused(Shared shared) {
    if (shared.tasks == 0) {
      mandates.remove(shared.mandate);
      byUser.remove(shared.mandate.caller().user(), Usage.NONE);
    }
  }
}
