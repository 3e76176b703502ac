package io.starling.kit.session;

import io.starling.router.port.CallOutcome;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A call that tells of its progress, and that can be cancelled.
 *
 * <p>Threads: safe for all.
 */
public final class RunningCall {

  private final CompletableFuture<CallOutcome> outcome = new CompletableFuture<>();

  /** Null until the call has been made. */
  private @Nullable Runnable interruption;

  private boolean isCancelled;

  RunningCall() {}

  /** Returns the outcome, or a failure as that of {@link ActingSession#call}. */
  public CompletableFuture<CallOutcome> outcome() {
    return outcome;
  }

  /** Called when the call has been made. */
  void begun(Runnable interruption) {
    synchronized (this) {
      this.interruption = interruption;
      if (!isCancelled) {
        return;
      }
    }
    interruption.run();
  }

  /** Interrupts the callee; the outcome is an error then. Without effect on one that has ended. */
  public void cancel() {
    Runnable present;
    synchronized (this) {
      isCancelled = true;
      present = interruption;
    }
    if (present != null) {
      present.run();
    }
  }
}
