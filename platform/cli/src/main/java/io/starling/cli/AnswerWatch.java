package io.starling.cli;

import io.starling.client.CallResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Ends the wait for an overdue answer if a disk has stalled. The timeout alone does not end it,
 * because scripts set it for connecting, and a backup or a hand-over can take much longer.
 *
 * @param alarms calls {@code starling.alarm.list}; if that fails, the wait has no limit
 */
record AnswerWatch(Duration timeout, Supplier<CompletableFuture<CallResult>> alarms) {

  private static final Duration PAUSE = Duration.ofSeconds(2);

  /** Returns a copy of the reply that can also end with a {@link CommandFailure}. */
  <T> CompletableFuture<T> watch(CompletableFuture<T> reply) {
    CompletableFuture<T> watched = reply.copy();
    checkAfter(timeout, watched);
    return watched;
  }

  private void checkAfter(Duration delay, CompletableFuture<?> reply) {
    CompletableFuture<Boolean> isOverdue =
        reply
            .handle((_, _) -> false)
            .completeOnTimeout(true, delay.toMillis(), TimeUnit.MILLISECONDS);
    CompletableFuture<?> _ =
        isOverdue.thenAccept(
            overdue -> {
              if (overdue) {
                CompletableFuture<?> _ = alarms.get().thenAccept(active -> check(active, reply));
              }
            });
  }

  private void check(CallResult active, CompletableFuture<?> reply) {
    for (Object each : active.value() instanceof List<?> all ? all : List.of()) {
      if (each instanceof Map<?, ?> alarm && "disk_stalled".equals(alarm.get("name"))) {
        reply.completeExceptionally(
            new CommandFailure(
                "starling: no answer within --timeout, but the command may still take effect; "
                    + alarm.get("text")));
        return;
      }
    }
    checkAfter(PAUSE, reply);
  }
}
