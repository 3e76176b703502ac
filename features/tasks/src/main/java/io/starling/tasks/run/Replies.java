package io.starling.tasks.run;

import io.starling.tasks.state.Address;
import io.starling.tasks.state.Task;
import io.starling.tasks.state.TaskState;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Holds each reply of a runner back until everything that it shows is replicated. */
record Replies(RealmContext context, BooleanSupplier isServing) {

  void send(Reply reply, Consumer<Reply> then) {
    context.log().afterCommit(() -> then.accept(reply));
  }

  /**
   * Marks outcomes as seen before a reply shows them. They are replicated first, so that no runner
   * can crash with a mark whose outcome its successor lacks.
   */
  void show(List<TaskState> outcomes, Reply reply, Consumer<Reply> then) {
    if (outcomes.isEmpty()) {
      send(reply, then);
      return;
    }
    for (TaskState outcome : outcomes) {
      // An entry on this disk can be from before a crash, and still be missing on the others.
      Task task = taskWith(outcome);
      if (task != null && task.address() instanceof Address.Written) {
        context.log().put(outcome);
      }
    }
    context.log().afterCommit(() -> send(markSeen(outcomes) ? reply : Reply.NO_RUNNER, then));
  }

  /** Returns false if the request must be repeated. */
  private boolean markSeen(List<TaskState> outcomes) {
    if (!isServing.getAsBoolean()
        || outcomes.stream().anyMatch(outcome -> taskWith(outcome) == null)) {
      return false;
    }
    for (TaskState outcome : outcomes) {
      Task task = taskWith(outcome);
      if (task != null && !task.state().isSeen()) {
        context.log().put(outcome.seen());
      }
    }
    return true;
  }

  /** Returns null if the task has lost this outcome. */
  private @Nullable Task taskWith(TaskState outcome) {
    Task task = context.table().find(outcome.id());
    return task != null && task.state().outcome() == outcome.outcome() ? task : null;
  }
}
