package io.starling.tasks.run;

import io.starling.router.heap.Account;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Reservation;
import io.starling.tasks.state.Task;
import io.starling.tasks.state.TaskTable;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * Charges a realm's tasks to the memory budget, and decides whether more of them fit.
 *
 * <p>A task grows when it runs. As the room fills, new tasks stop first, then new attempts, then
 * output, and large results last. On disk, a user's own bytes count twice, so one user reaches all
 * these limits before the others reach the first. An accepted task's arguments count only once, so
 * that a backlog can run.
 */
final class Room {

  /** New tasks leave this fraction of their user's memory free. Output can take half of that. */
  private static final int HEADROOM = 16;

  /** A result of this size is always stored. The number of tasks bounds their sum. */
  static final int SMALL_RESULT_BYTES = 1 << 10;

  /** What an attempt can add to the table after its output was last checked. */
  private static final int ATTEMPT_GROWTH = 2 * Task.OUTPUT_MEMORY;

  private final TaskSettings settings;
  private final Machine machine;
  private final TaskTable table;
  private final Reservation index;

  /** Attempts, with their latest output. */
  final Meter attempts;

  /** Output and results until they are replicated. */
  final Meter output;

  /** Followers that wait for news. */
  final MemoryAccount followers;

  private long running;

  /** One reservation for many items. Safe for all threads. */
  static final class Meter implements Account {

    private final Reservation memory;

    private Meter(MemoryAccount account) {
      this.memory = account.open();
    }

    @Override
    public synchronized boolean keep(long bytes) {
      return memory.tryResize(memory.bytes() + bytes);
    }

    @Override
    public synchronized void letGo(long bytes) {
      memory.resize(memory.bytes() - bytes);
    }
  }

  Room(Uri realm, TaskSettings settings, Machine machine, TaskTable table, MemoryBudget budget) {
    this.settings = settings;
    this.machine = machine;
    this.table = table;
    this.index = budget.account(realm, MemoryHolder.TASKS).open();
    this.attempts = new Meter(budget.account(realm, MemoryHolder.TASK_ATTEMPTS));
    this.output = new Meter(budget.account(realm, MemoryHolder.TASK_OUTPUT));
    this.followers = budget.account(realm, MemoryHolder.FOLLOWERS);
  }

  /** Charges the table as it is. Stored tasks are never refused. */
  void update() {
    index.resize(table.usage().memory());
  }

  /** Returns the setting that leaves no room for a user's new task, or null if the task fits. */
  @Nullable String limitFor(String user, int bytes) {
    TaskTable.Usage own = table.usageOf(user);
    if (machine.freeSpace() < settings.spaceLeft()) {
      return "tasks.space-left";
    }
    if (table.usage().disk() + own.disk() + bytes > settings.realmSize() / 4 * 3) {
      return "tasks.realm-size";
    }
    long expectedOutput =
        own.outputMemory() == 0 ? 0 : (long) own.unfinished() * Task.OUTPUT_MEMORY;
    return hasMemory(own.memory() / HEADROOM + expectedOutput) ? null : "limits.memory-budget";
  }

  boolean takesAttempt(String user) {
    return hasFreeSpace()
        && weightedDisk(user) <= settings.realmSize() / 8 * 7
        && mayGrow(user, 2 * HEADROOM);
  }

  /** Charges a new attempt, if a quarter of the attempts' memory then remains for their output. */
  boolean startAttempt(long bytes) {
    long headroom = attempts.memory.bytes() / 3;
    if (!attempts.keep(bytes + headroom)) {
      return false;
    }
    attempts.letGo(headroom);
    running++;
    return true;
  }

  void endAttempt(long bytes) {
    attempts.letGo(bytes);
    running--;
  }

  boolean takesOutput(String user) {
    return hasFreeSpace()
        && weightedDisk(user) < settings.realmSize()
        && mayGrow(user, 4 * HEADROOM);
  }

  /**
   * Returns whether the table leaves a fraction of a user's memory free. Tasks with little or no
   * output also run if other realms have shrunk this realm's share.
   */
  private boolean mayGrow(String user, int fraction) {
    TaskTable.Usage own = table.usageOf(user);
    return own.outputMemory() <= own.memory() / HEADROOM / 2
        || hasMemory(own.memory() / fraction + running * ATTEMPT_GROWTH);
  }

  boolean takesResult(String user, int bytes) {
    return bytes <= SMALL_RESULT_BYTES || weightedDisk(user) < settings.realmSize() / 16 * 17;
  }

  private long weightedDisk(String user) {
    return table.usage().disk() + table.usageOf(user).outputDisk();
  }

  private boolean hasMemory(long bytes) {
    update();
    boolean fits = index.tryResize(table.usage().memory() + 1 + bytes);
    update();
    return fits;
  }

  private boolean hasFreeSpace() {
    return machine.freeSpace() >= settings.spaceLeft() / 2;
  }

  void close() {
    index.close();
    attempts.memory.close();
    output.memory.close();
  }
}
