package io.starling.tasks.run;

import io.starling.router.policy.TaskPolicy;
import io.starling.router.port.TaskUris;
import io.starling.tasks.state.Mandate;
import io.starling.tasks.state.Slot;
import io.starling.tasks.state.Task;
import io.starling.tasks.state.TaskState;
import io.starling.wamp.message.WampUris;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/** Retries, cancels or deletes one task for an operator. */
record Repairs(RealmContext context, Dispatcher dispatcher, Replies replies) {

  /**
   * Applies a remedy, and returns the changed task.
   *
   * @throws TaskRefusal if the remedy does not apply to the task
   */
  Task apply(Remedy remedy, Task task) throws IOException {
    TaskState state = task.state();
    if (state.hasUnseenOutcome()) {
      // A new round replaces every outcome, so the next runner must not be able to store another.
      replies.show(List.of(state), Reply.NO_RUNNER, _ -> {});
      throw new TaskRefusal(Reply.NO_RUNNER);
    }
    String refusal = remedy.refusal(dispatcher.phaseOf(task));
    if (refusal != null) {
      throw new TaskRefusal(WampUris.INVALID_ARGUMENT, refusal);
    }
    switch (remedy) {
      case RETRY -> retry(task);
      case CANCEL -> dispatcher.cancel(task);
      case DELETE -> context.log().put(state.deleted());
    }
    return Objects.requireNonNull(context.table().find(state.id()));
  }

  private void retry(Task task) throws IOException {
    TaskState state = task.state();
    requireOwner(state.mandate());
    TaskPolicy policy = context.application().policy(task.procedure());
    if (policy == null) {
      throw new TaskRefusal(TaskUris.NOT_DURABLE, Obstacle.NO_POLICY.message);
    }
    if (task.isUnfinished()) {
      context.log().put(state.waiting(state.failures(), 0, context.now()));
      return;
    }
    if (!context.room().takesRetry(task)) {
      throw new TaskRefusal(
          WampUris.LIMIT_EXCEEDED,
          "there is no room to retry the task until other tasks finish; see limits.memory-budget");
    }
    TaskState restarted = state.restarted(context.after(policy.deadline()), context.now());
    context.log().put(restarted, Slot.INPUT, context.log().read(task.part(Slot.INPUT)));
  }

  private void requireOwner(Mandate mandate) {
    String cause =
        switch (context.application().standing(mandate)) {
          case USER_DELETED -> "the user who started the task was deleted";
          case REVOKED -> "the credential that started the task was revoked";
          case ALLOWED, UNCONFIRMED, FORBIDDEN -> null;
        };
    if (cause != null) {
      throw new TaskRefusal(
          WampUris.INVALID_ARGUMENT,
          cause + ", so it can never run; delete the task, and start a new one if you need it");
    }
  }
}
