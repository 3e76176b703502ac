package io.starling.gateway.api;

import io.starling.router.port.ValueMemory;
import java.util.function.LongConsumer;

/**
 * What a request has taken of memory, and by that how long it takes: an event loop does a little
 * and leaves the rest to other threads.
 *
 * <p>Threads: one at a time.
 */
final class WorkBudget implements LongConsumer {

  /** What is made in about a millisecond. */
  private static final long SHORT = 1 << 20;

  /** An event loop has other clients: what it was doing is to begin anew elsewhere. */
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

  /** What follows is done by an event loop. */
  void beginShort() {
    left = SHORT;
    isShort = true;
  }

  /** What follows is done by a thread that may take its time. */
  void beginLong() {
    left = Long.MAX_VALUE;
    isShort = false;
  }

  /** Returns whether an event loop is at it. */
  boolean isShort() {
    return isShort;
  }

  /**
   * Takes memory.
   *
   * @throws TakesLong when that is too much for an event loop
   * @throws ValueMemory.Refusal when that is too much for the node
   */
  @Override
  public void accept(long bytes) {
    left -= bytes;
    if (left < 0) {
      throw new TakesLong();
    }
    memory.accept(bytes);
  }

  /** Returns the memory alone, for what others make for the request. */
  ValueMemory.Share memory() {
    return memory;
  }

  /** The request is answered. */
  void end() {
    memory.close();
  }
}
