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
 * A call that is made again while no callee gets it, after pauses that grow: the service may be
 * about to come back. A call that a callee has got is never repeated, whatever it answers: it may
 * pass on the error of a call of its own, which nobody got.
 *
 * <p>Threads: one at a time.
 */
final class RetriedCall {

  /** The most retries, with pauses of half a minute in all. */
  private static final long RETRIES_MAX = 10;

  private static final Duration PAUSE_MIN = Duration.ofMillis(100);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(5);

  private final Supplier<CompletableFuture<CallOutcome>> call;
  private final Executor loop;
  private final Backoff.Retries pauses =
      Backoff.doubling(PAUSE_MIN, PAUSE_MAX).start(() -> ThreadLocalRandom.current().nextLong());
  private volatile boolean isAwaited = true;

  /**
   * Makes one.
   *
   * @param call makes the call once
   * @param loop on which it is made again
   */
  RetriedCall(Supplier<CompletableFuture<CallOutcome>> call, Executor loop) {
    this.call = call;
    this.loop = loop;
  }

  /** Nobody waits for the outcome any more: the call is not made again. */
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
