package io.starling.tasks.run;

import io.starling.router.heap.Account;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Reservation;
import io.starling.tasks.state.Task;
import io.starling.tasks.state.TaskTable;
import io.starling.tasks.state.Usage;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * Charges a realm's tasks to the memory budget, and decides whether more of them fit.
 *
 * <p>New tasks leave a reserve of disk space and of memory, into which accepted tasks grow. As it
 * fills, new attempts stop first, then output, and large results last. On disk, a user's own bytes
 * count twice, so one user uses up their reserve before other users' tasks are refused. An accepted
 * task's arguments count only once, so that a backlog can run.
 */
final class Room {

  // Parts of tasks.realm-size.
  private static final double DISK_FOR_NEW_TASKS = 3.0 / 4;
  private static final double DISK_RESERVE = 5.0 / 16;

  /** The part of a user's memory that their new tasks leave free. */
  private static final double MEMORY_RESERVE = 1.0 / 16;

  // The parts of the reserve up to which accepted tasks can add something.
  private static final double FOR_ERRORS = 0;
  private static final double FOR_ATTEMPTS = 0.5;
  private static final double FOR_OUTPUT = 0.8;
  private static final double FOR_RESULTS = 1;

  /** Retried tasks stop before attempts do, so that they can run. */
  private static final double FOR_RETRIES = 0.25;

  /** A result of this size is always stored. The number of tasks bounds their sum. */
  static final int SMALL_RESULT_BYTES = 1 << 10;

  /** The bytes that an attempt can add to the table after its output was last checked. */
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
    Usage own = table.usageOf(user);
    if (machine.freeSpace() < settings.spaceLeft()) {
      return "tasks.space-left";
    }
    if (table.usage().disk() + own.disk() + bytes > settings.realmSize() * DISK_FOR_NEW_TASKS) {
      return "tasks.realm-size";
    }
    long expectedOutput = own.withOutput() == 0 ? 0 : (long) own.unfinished() * Task.OUTPUT_MEMORY;
    return hasMemory(own, 0, expectedOutput) ? null : "limits.memory-budget";
  }

  /** Returns whether a user who owns all of the realm's tasks has reached half of a limit. */
  boolean isCrowded() {
    Usage all = table.usage();
    return machine.freeSpace() / 2 < settings.spaceLeft()
        || 4 * all.disk() > settings.realmSize() * DISK_FOR_NEW_TASKS
        || !index.canGrow(all.memory());
  }

  /** Returns whether a finished task can start over, which unpacks it. */
  boolean takesRetry(Task task) {
    Usage own = table.usageOf(task.state().mandate().caller().user());
    return own.unfinished() == 0 || hasMemory(own, FOR_RETRIES, 0);
  }

  /** Returns whether a task can keep the error of a failed attempt. */
  boolean takesError(String user) {
    return mayGrow(user, FOR_ERRORS);
  }

  boolean takesAttempt(String user) {
    return mayGrow(user, FOR_ATTEMPTS);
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
    return mayGrow(user, FOR_OUTPUT);
  }

  boolean takesResult(String user, int bytes) {
    return bytes <= SMALL_RESULT_BYTES || hasDisk(table.usageOf(user), FOR_RESULTS);
  }

  /** Tasks with little or no output also run if other realms have shrunk this realm's share. */
  private boolean mayGrow(String user, double partOfReserve) {
    Usage own = table.usageOf(user);
    Usage.Bytes heap = own.heap();
    boolean hasLittleOutput = heap.growth() <= heap.total() * MEMORY_RESERVE * FOR_ATTEMPTS;
    return machine.freeSpace() >= settings.spaceLeft() / 2
        && hasDisk(own, partOfReserve)
        && (hasLittleOutput || hasMemory(own, partOfReserve, running * ATTEMPT_GROWTH));
  }

  private boolean hasDisk(Usage own, double partOfReserve) {
    return table.usage().disk() + own.files().growth()
        < settings.realmSize() * (DISK_FOR_NEW_TASKS + DISK_RESERVE * partOfReserve);
  }

  private boolean hasMemory(Usage own, double partOfReserve, long bytes) {
    long restOfReserve = (long) (own.heap().total() * MEMORY_RESERVE * (1 - partOfReserve));
    update();
    boolean fits = index.tryResize(table.usage().heap().total() + 1 + bytes + restOfReserve);
    update();
    return fits;
  }

  void close() {
    index.close();
    attempts.memory.close();
    output.memory.close();
  }
}
