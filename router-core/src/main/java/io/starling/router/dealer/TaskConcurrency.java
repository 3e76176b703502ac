package io.starling.router.dealer;

import io.starling.wamp.message.RegisterOptions;
import org.jspecify.annotations.Nullable;

/**
 * The concurrency limit of a callee that queues ordinary calls itself. Tasks wait in the router
 * instead, where their timeout does not run and another worker can take them.
 */
final class TaskConcurrency {

  private static final String OPTION = "x_task_concurrency";

  private TaskConcurrency() {}

  /** Returns why the option is invalid, or null if it is valid or absent. */
  static @Nullable String problem(RegisterOptions options) {
    Object value = options.attributes().get(OPTION);
    return value == null || (value instanceof Long limit && limit > 0)
        ? null
        : OPTION + " must be a positive integer";
  }

  /** Returns whether a call is a task for which the callee has no free slot. */
  static boolean refuses(OfferedCall call, LocalCallee callee) {
    if (!call.isOfTask() || !(callee.options.attributes().get(OPTION) instanceof Long limit)) {
      return false;
    }
    InterruptedTasks interrupted = callee.participant.interruptedTasks;
    return callee.openInvocations()
            + (interrupted == null ? 0 : interrupted.count(callee.registration))
        >= limit;
  }

  /** Keeps the slot of a task that has ended before its callee has answered. */
  static void released(OfferedCall call, LocalCallee callee) {
    Participant worker = callee.participant;
    if (call.isOfTask() && callee.options.attributes().containsKey(OPTION)) {
      if (worker.interruptedTasks == null) {
        worker.interruptedTasks = new InterruptedTasks();
      }
      worker.interruptedTasks.add(call.invocation, callee.registration);
    }
  }

  /** Handles the final answer to an invocation that has already ended. */
  static void answeredLate(Participant worker, long invocation) {
    if (worker.interruptedTasks != null) {
      worker.interruptedTasks.remove(invocation);
    }
  }
}
