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
    return call.isOfTask()
        && callee.options.attributes().get(OPTION) instanceof Long limit
        && callee.openInvocations() >= limit;
  }
}
