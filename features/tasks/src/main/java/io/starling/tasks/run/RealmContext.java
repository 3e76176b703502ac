package io.starling.tasks.run;

import io.starling.router.policy.TaskPolicy;
import io.starling.tasks.log.TaskLog;
import io.starling.tasks.state.Phase;
import io.starling.tasks.state.Task;
import io.starling.tasks.state.TaskState;
import io.starling.tasks.state.TaskTable;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The shared dependencies of one realm's tasks on a node.
 *
 * @param thread runs the realm's work in order, and none after the realm has closed
 */
record RealmContext(
    Uri realm,
    TaskSettings settings,
    Machine machine,
    Application application,
    TaskLog log,
    Room room,
    Counters counters,
    Executor thread,
    RandomGenerator random) {

  /** For a task that ends while it has no policy. */
  private static final Duration DEFAULT_KEEP = Duration.ofDays(1);

  TaskTable table() {
    return log.table();
  }

  long now() {
    return machine.now();
  }

  /** Returns the time by which deadlines and retention end, so that no fast clock shortens them. */
  long slowestNow() {
    return now() + machine.clockOffsets().getMin();
  }

  /**
   * Returns the end of a deadline or retention that starts now, so that no slow clock shortens it.
   */
  long after(Duration time) {
    return now() + machine.clockOffsets().getMax() + time.toMillis();
  }

  /**
   * A minority must not end or delete tasks by its own clock, which the other members still keep.
   */
  boolean isMinority() {
    return machine.peers().size() + 1 < machine.missingMembers();
  }

  boolean isOnlyMember() {
    return machine.peers().isEmpty() && !machine.mayMemberReturn();
  }

  /**
   * Stores a task's outcome. Without other members it has no rival, so clients can see it at once.
   */
  void end(Task task, Phase phase, @Nullable Uri error, byte[] payload) {
    TaskPolicy policy = application.policy(task.procedure());
    Duration keep = policy == null ? DEFAULT_KEEP : policy.keep();
    TaskState ended =
        task.state()
            .ended(
                phase, random.nextInt(1, Integer.MAX_VALUE), keep.toMillis(), after(keep), now());
    log.put(
        isOnlyMember() ? ended.seen() : ended,
        ended.outcomeSlot(),
        List.of(error == null ? "" : error.text(), payload));
    counters.ended().merge(phase, 1L, Long::sum);
  }
}
