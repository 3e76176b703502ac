package io.starling.events.consumer.window;

import io.starling.kit.attempt.Isolation;

/**
 * Limits a consumer's calls in flight. The limit drops while workers are busy.
 *
 * <p>Threads: one at a time.
 */
public final class CallSlots {

  private final int size;
  private int limit;
  private final Isolation<Delivery> isolation;

  CallSlots(int size, Isolation<Delivery> isolation) {
    this.isolation = isolation;
    this.size = size;
    this.limit = size;
  }

  /** Takes a slot for an event, and returns whether one was free. */
  boolean tryOpen(Delivery next, long now) {
    if (open() >= limit || !isolation.mayStart(next, now)) {
      return false;
    }
    isolation.started(next, now);
    return true;
  }

  /** Returns whether no other event has been open at the same time as this open event. */
  public boolean isAlone(Delivery delivery) {
    return isolation.isAlone(delivery);
  }

  /** Returns the time until which calls can be held back for a suspect. */
  public long quietUntil() {
    return isolation.quietUntil();
  }

  void close() {
    isolation.ended();
  }

  /** Frees a slot, and lowers the limit to the calls that the workers have accepted. */
  void closeAndNarrow() {
    close();
    limit = Math.max(1, open());
  }

  /** Doubles the limit, and returns whether it is still below the size. */
  public boolean widen() {
    limit = Math.min(size, 2 * limit);
    return limit < size;
  }

  public int open() {
    return isolation.running();
  }
}
