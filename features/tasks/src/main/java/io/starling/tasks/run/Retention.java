package io.starling.tasks.run;

import io.starling.tasks.state.Task;
import io.starling.tasks.state.TaskState;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Compares finished tasks with their policies' present {@code keep}. The {@link Compactor} stores
 * the result, so every node agrees on it, and no later change brings an expired task back.
 */
final class Retention {

  private final RealmContext context;

  /** The first {@code keep} that this runner has seen, for tasks that have stored none. */
  private final Map<Uri, Duration> firstKeeps = new HashMap<>();

  private boolean isFull;

  Retention(RealmContext context) {
    this.context = context;
  }

  /** Returns whether any kept task needs another expiry. */
  boolean review(boolean isRealmFull) {
    isFull = isRealmFull;
    long now = context.slowestNow();
    return context.table().all().stream()
        .anyMatch(task -> task.isKept(now) && applyTo(task).expires() != task.state().expires());
  }

  /** Returns the state that a kept task should have. */
  TaskState applyTo(Task task) {
    TaskState state = task.state();
    Duration keep = state.phase().isFinal() ? context.application().keep(task.procedure()) : null;
    if (keep == null || keep.toMillis() == state.keep()) {
      return state;
    }
    return state.keep() > 0 || appliesToTasksWithoutKeep(task.procedure(), keep)
        ? state.keptFor(keep.toMillis())
        : state;
  }

  /**
   * Without a stored retention, a slow clock on the task's runner looks like a longer {@code keep}.
   * Such a task therefore keeps its expiry until the policy changes or the realm is full.
   */
  private boolean appliesToTasksWithoutKeep(Uri procedure, Duration keep) {
    return !firstKeeps.computeIfAbsent(procedure, _ -> keep).equals(keep) || isFull;
  }
}
