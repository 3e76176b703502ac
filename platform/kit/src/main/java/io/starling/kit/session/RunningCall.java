package io.starling.kit.session;

import io.starling.router.policy.CallPolicy;
import io.starling.router.port.CallOutcome;
import io.starling.wamp.message.CallOptions;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A cancellable call in progress.
 *
 * <p>Threads: safe for all.
 */
public final class RunningCall {

  private final CompletableFuture<CallOutcome> outcome = new CompletableFuture<>();

  /** Null until the call is sent. */
  private @Nullable Runnable interruption;

  private boolean isCancelled;

  RunningCall() {}

  /**
   * Returns options with which {@link #cancel} only removes the call from a call policy's queue. A
   * callee that has the call finishes it. Use them if a client may leave and still expect the work.
   */
  public static CallOptions cancelableWhileWaiting(CallOptions options) {
    Map<String, Object> attributes = new HashMap<>(options.attributes());
    attributes.put(CallPolicy.CANCEL_WAITING_ONLY, true);
    return options.withAttributes(attributes);
  }

  /** Returns the outcome, which can fail as in {@link ActingSession#call}. */
  public CompletableFuture<CallOutcome> outcome() {
    return outcome;
  }

  /** Called when the call is sent. */
  void begun(Runnable interruption) {
    synchronized (this) {
      this.interruption = interruption;
      if (!isCancelled) {
        return;
      }
    }
    interruption.run();
  }

  /**
   * Interrupts the callee, which makes the outcome an error. Does nothing if the call has ended.
   */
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
