package io.starling.gateway.api;

import io.starling.router.port.ValueMemory;
import java.util.function.LongConsumer;

/**
 * Charges a request's memory, and uses the amount as an estimate of CPU time. An event loop does
 * only short work, and leaves the rest to worker threads.
 *
 * <p>Threads: one at a time.
 */
final class WorkBudget implements LongConsumer {

  /** Building this many bytes of values takes about a millisecond. */
  private static final long SHORT = 1 << 20;

  /** Aborts a step on an event loop, so that it can restart on a worker thread. */
  static final class TakesLong extends RuntimeException {

    private static final long serialVersionUID = 1;

    private TakesLong() {
      super("takes long", null, false, false);
    }
  }

  private final ValueMemory.Share memory;
  private long left;
  private boolean isShort;

  WorkBudget(ValueMemory.Share memory) {
    this.memory = memory;
  }

  /** Starts a step on an event loop, with a limit. */
  void beginShort() {
    left = SHORT;
    isShort = true;
  }

  /** Starts a step on a worker thread, without a limit. */
  void beginLong() {
    left = Long.MAX_VALUE;
    isShort = false;
  }

  /** Returns whether the current step runs on an event loop. */
  boolean isShort() {
    return isShort;
  }

  /**
   * Charges memory.
   *
   * @throws TakesLong if the step exceeds the limit for an event loop
   * @throws ValueMemory.Refusal if the node's memory limit is reached
   */
  @Override
  public void accept(long bytes) {
    left -= bytes;
    if (left < 0) {
      throw new TakesLong();
    }
    memory.accept(bytes);
  }

  /** Returns the memory account without the work limit, for values that other code builds. */
  ValueMemory.Share memory() {
    return memory;
  }

  /** Releases the memory after the response. */
  void end() {
    memory.close();
  }
}
