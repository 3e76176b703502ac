package io.starling.gateway.api;

import io.starling.router.port.CallOutcome;
import io.starling.wamp.retry.Backoff;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Retries a call with exponential backoff while it reaches no callee, because the service may be
 * restarting. A delivered call is never retried, whatever its error: the callee may be passing on
 * the error of an undelivered call of its own.
 *
 * <p>Threads: one at a time.
 */
final class RetriedCall {

  /** The pauses between this many retries add up to about half a minute. */
  private static final long RETRIES_MAX = 10;

  private static final Duration PAUSE_MIN = Duration.ofMillis(100);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(5);

  private final Supplier<CompletableFuture<CallOutcome>> call;
  private final Executor loop;
  private final Backoff.Retries pauses =
      Backoff.doubling(PAUSE_MIN, PAUSE_MAX).start(() -> ThreadLocalRandom.current().nextLong());
  private volatile boolean isAwaited = true;

  /**
   * Prepares a call.
   *
   * @param call makes one attempt
   * @param loop runs the retries
   */
  RetriedCall(Supplier<CompletableFuture<CallOutcome>> call, Executor loop) {
    this.call = call;
    this.loop = loop;
  }

  /** Stops retrying, because the client has disconnected. */
  void abandon() {
    isAwaited = false;
  }

  /** Returns the outcome of the last attempt. */
  CompletableFuture<CallOutcome> outcome(long retries) {
    return call.get()
        .thenCompose(
            outcome ->
                retries > 0 && isAwaited && isUndelivered(outcome)
                    ? later(Math.min(retries, RETRIES_MAX) - 1, outcome)
                    : CompletableFuture.completedFuture(outcome));
  }

  private CompletableFuture<CallOutcome> later(long retries, CallOutcome last) {
    long pause = pauses.next().toNanos();
    return CompletableFuture.completedFuture(retries)
        .thenComposeAsync(
            left -> isAwaited ? outcome(left) : CompletableFuture.completedFuture(last),
            CompletableFuture.delayedExecutor(pause, TimeUnit.NANOSECONDS, loop));
  }

  private static boolean isUndelivered(CallOutcome outcome) {
    return outcome instanceof CallOutcome.Failure failure && failure.isUndelivered();
  }
}
