package io.starling.tasks.state;

import io.starling.tasks.state.LogEntry.Floor;
import io.starling.tasks.state.LogEntry.Update;
import java.util.AbstractCollection;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The index of a realm's tasks. It depends only on the entries that were applied, and not on any
 * clock.
 *
 * <p>Finished tasks are packed as soon as their entries are on disk. The table returns a copy of
 * such a task, which does not follow later updates. An unfinished task is always the same object.
 */
public final class TaskTable {

  /** Keeps sorted collections of unfinished tasks up to date. */
  public interface Listener {

    /** Ignores all changes. */
    Listener NONE = new Listener() {};

    default void beforeChange(Task task) {}

    default void afterChange(Task task) {}
  }

  private final Map<UUID, Task> unpacked = new HashMap<>();
  private final PackedMap packed = new PackedMap();
  private final Mandates mandates =
      new Mandates((mandate, bytes) -> charge(mandate, 1, Usage.ofMandate(bytes)));
  private final TaskPacker packer = new TaskPacker(mandates);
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
    Task task = unpacked.get(id);
    byte[] row = task == null ? packed.get(id) : null;
    return row == null ? task : packer.unpack(id, row);
  }

  /**
   * Returns a view, which includes expired tasks until a floor removes them. This node can update
   * the task that an iteration has just reached.
   */
  public Collection<Task> all() {
    return new AbstractCollection<>() {
      @Override
      public Iterator<Task> iterator() {
        return stream().iterator();
      }

      @Override
      public Stream<Task> stream() {
        return matching(_ -> true);
      }

      @Override
      public int size() {
        return unpacked.size() + packed.size();
      }
    };
  }

  /** Returns the tasks of some mandates. It is faster than a filter on {@link #all}. */
  public Stream<Task> matching(Predicate<Mandate> which) {
    return Stream.concat(
        unpacked.values().stream()
            .filter(task -> which.test(task.state().mandate()))
            .toList()
            .stream(),
        packed
            .rows()
            .filter(row -> which.test(packer.mandateOf(row.value())))
            .map(row -> packer.unpack(row.id(), row.value())));
  }

  /** Returns the unfinished tasks, at no cost for the packed ones. */
  public List<Task> unfinished() {
    return unpacked.values().stream().filter(Task::isUnfinished).toList();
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
    Task task = open(update.state(), address);
    TaskState before = task.state();
    listener.beforeChange(task);
    task.merge(update, address, size);
    task.share(before.id(), mandates.retain(task.state().mandate()));
    mandates.release(before.mandate());
    store(task);
    listener.afterChange(task);
  }

  /** Finds, unpacks or creates a task. It is not charged until it is stored again. */
  private Task open(TaskState state, Address address) {
    Task task = unpacked.get(state.id());
    if (task != null) {
      charge(task, -1, task.memory());
      return task;
    }
    byte[] row = packed.remove(state.id());
    if (row == null) {
      mandates.retain(state.mandate());
      return new Task(state, 0, address, List.of(), false);
    }
    task = packer.unpack(state.id(), row);
    charge(task, -1, PackedMap.memoryOf(row));
    return task;
  }

  private void store(Task task) {
    UUID id = task.state().id();
    if (TaskPacker.canPack(task)) {
      unpacked.remove(id);
      packed.add(new PackedMap.Row(id, packAndCharge(task)));
    } else {
      unpacked.put(id, task);
      charge(task, 1, task.memory());
    }
  }

  private byte[] packAndCharge(Task task) {
    byte[] row = packer.pack(task);
    charge(task, 1, PackedMap.memoryOf(row));
    return row;
  }

  /** Removes everything that a floor covers. */
  public void apply(Floor raised) {
    Floor merged = floor.merge(raised);
    floor = merged;
    unpacked.values().removeIf(task -> task.hasEntryBelow(merged) && !trimUnpacked(task));
    packed.replaceAll(this::trimPacked);
  }

  private boolean trimUnpacked(Task task) {
    listener.beforeChange(task);
    boolean remains = trim(task, task.memory());
    if (remains) {
      charge(task, 1, task.memory());
    }
    listener.afterChange(task);
    return remains;
  }

  private byte @Nullable [] trimPacked(PackedMap.Row row) {
    Task task = packer.unpack(row.id(), row.value());
    if (!task.hasEntryBelow(floor)) {
      return row.value();
    }
    return trim(task, PackedMap.memoryOf(row.value())) ? packAndCharge(task) : null;
  }

  /** Ends a task's charge and applies the floor. Returns whether the task remains. */
  private boolean trim(Task task, long memory) {
    charge(task, -1, memory);
    boolean remains = task.trim(floor);
    if (!remains) {
      mandates.release(task.state().mandate());
    }
    return remains;
  }

  private void charge(Task task, int sign, long memory) {
    charge(task.state().mandate(), sign, Usage.of(task, memory));
  }

  private void charge(Mandate mandate, int sign, Usage change) {
    String user = mandate.caller().user();
    Usage own = usageOf(user).plus(sign, change);
    total = total.plus(sign, change);
    if (own.memory() == 0) {
      byUser.remove(user);
    } else {
      byUser.put(user, own);
    }
  }
}
