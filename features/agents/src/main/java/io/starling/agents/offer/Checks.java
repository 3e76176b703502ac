package io.starling.agents.offer;

import io.starling.agents.rpc.RpcException;
import io.starling.kit.schema.CheckBudget;
import io.starling.security.authentication.FairPool;
import io.starling.wamp.uri.Uri;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Runs validations of schemas and values, whose cost depends on untrusted input. Short ones run on
 * the calling thread. Longer ones share one thread on which realms take turns, so that no client
 * can monopolize the CPUs.
 *
 * <p>Threads: safe for all; blocks, so never on an event loop.
 */
public final class Checks {

  /** The budget in bytes on the calling thread. Nearly all validations need less. */
  private static final long SHORT = 64 << 10;

  private static final int WAITING_MAX = 1_000;

  /** Aborts a validation that exceeds the short budget. */
  private static final class Longer extends RuntimeException {
    private static final long serialVersionUID = 1;

    Longer() {
      super(null, null, false, false);
    }
  }

  private final FairPool pool = new FairPool("agent-check", 1, WAITING_MAX);
  private final long sizeMax;
  private final Runnable reached;

  /**
   * Sets the limit for validations.
   *
   * @param sizeMax the budget of one validation, in bytes
   * @param reached runs when a validation exceeds it
   */
  public Checks(long sizeMax, Runnable reached) {
    this.sizeMax = sizeMax;
    this.reached = reached;
  }

  static CheckBudget effort(long sizeMax, Runnable reached) {
    return CheckBudget.of(sizeMax, "agents.check-size", reached);
  }

  /** Runs a validation. If it exceeds the short budget, it is rerun in the realm's turn. */
  public <T> T run(Uri realm, Supplier<T> check) {
    try {
      return new CheckBudget(Math.min(SHORT, sizeMax), Longer::new).run(check);
    } catch (Longer longer) {
      return inTurn(realm, check);
    }
  }

  private <T> T inTurn(Uri realm, Supplier<T> check) {
    CompletableFuture<T> result = new CompletableFuture<>();
    pool.run(
        false,
        realm,
        () -> {
          try {
            result.complete(effort(sizeMax, reached).run(check));
          } catch (Throwable failed) { // The caller waits for the future.
            result.completeExceptionally(failed);
          }
        },
        () ->
            result.completeExceptionally(
                new RpcException(
                    RpcException.INTERNAL_ERROR,
                    503,
                    "too many schema validations are waiting; try again",
                    null)));
    return join(result);
  }

  /** Waits for a future, and rethrows a runtime exception unwrapped. */
  static <T> T join(CompletableFuture<T> result) {
    try {
      return result.join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RuntimeException why ? why : failed;
    }
  }
}
