package io.starling.agents.offer;

import io.starling.agents.rpc.RpcException;
import io.starling.kit.schema.CheckBudget;
import io.starling.security.authentication.FairPool;
import io.starling.wamp.uri.Uri;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Does what takes as long as others choose: checks of schemas, and of values against them. Short
 * ones are done at once. For the others there is one thread, on which realms take turns, so that
 * nobody keeps the processors from all the rest.
 *
 * <p>Threads: safe for all; waits, so never on an event loop.
 */
public final class Checks {

  /** Of the checks that are done at once: more than nearly all take. */
  private static final long SHORT = 64 << 10;

  private static final int WAITING_MAX = 1_000;

  /** A check is not a short one. */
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
   * Makes it.
   *
   * @param sizeMax what a check may take, in bytes
   * @param reached is run when one takes more
   */
  public Checks(long sizeMax, Runnable reached) {
    this.sizeMax = sizeMax;
    this.reached = reached;
  }

  /** Returns what a check may take. */
  static CheckBudget effort(long sizeMax, Runnable reached) {
    return CheckBudget.of(sizeMax, "agents.check-size", reached);
  }

  /** Does a check for somebody in a realm. */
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
          } catch (Throwable failed) { // Somebody waits for it.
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

  /** Waits for what somebody else does. */
  static <T> T join(CompletableFuture<T> result) {
    try {
      return result.join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RuntimeException why ? why : failed;
    }
  }
}
