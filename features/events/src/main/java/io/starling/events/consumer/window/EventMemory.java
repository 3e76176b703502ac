package io.starling.events.consumer.window;

import io.starling.kit.delivery.DeliveryWindow;
import io.starling.router.port.MemoryAccount;
import io.starling.router.port.Reservation;

/**
 * Charges the events that one consumer holds to the node's memory budget.
 *
 * <p>The events are in a {@link DeliveryWindow}. The index of waiting events is charged separately.
 *
 * <p>Threads: one at a time.
 */
public final class EventMemory {

  /** The index is charged in steps of this size, so that few events take the budget's lock. */
  private static final long STEP = 64 << 10;

  public static final String EXHAUSTED =
      "the realm's memory budget for consumers is used up; speed up or pause other consumers, or"
          + " raise limits.memory-budget";

  private final MemoryAccount account;
  private final Reservation bookkeeping;
  private final DeliveryWindow events;

  private boolean mayTrackMore = true;

  public EventMemory(MemoryAccount account) {
    this.account = account;
    this.events = new DeliveryWindow(account);
    this.bookkeeping = account.open();
  }

  /** Returns the most memory that one parsed payload may take. */
  long itemLimit() {
    return account.itemLimit();
  }

  /**
   * Tries to reserve memory for more events.
   *
   * @param held the bytes of the events that the consumer already holds
   */
  public boolean tryAdd(long held, long more) {
    if (held != events.held()) {
      events.settle(held);
    }
    return events.tryLease(more);
  }

  private long keptFree() {
    return account.budget().limit(account.holder()) / 2;
  }

  /**
   * Charges the memory that keeping track of waiting events takes, and returns whether it may grow.
   */
  public boolean keepTrack(long bytes) {
    long rounded = bytes <= STEP ? bytes : Math.ceilDiv(bytes, STEP) * STEP;
    if (rounded != bookkeeping.bytes() || !mayTrackMore) {
      mayTrackMore = rounded <= STEP || bookkeeping.tryResize(rounded + keptFree());
      bookkeeping.resize(rounded);
    }
    return mayTrackMore;
  }

  /** Adjusts the reservation to what the consumer holds now. */
  public void settle(long held) {
    events.settle(held);
  }

  /**
   * Queues for memory, unless a request is already queued. The consumer must hold no events.
   *
   * @param whenAnswered runs on any thread, and should arrange a call of {@link #collect}
   */
  public void request(long bytes, Runnable whenAnswered) {
    events.request(bytes, whenAnswered);
  }

  /** Takes the requested memory if it was granted, and returns whether it was. */
  public boolean collect() {
    return events.collect();
  }

  /** Releases all memory and withdraws a queued request. */
  public void close() {
    events.close();
    bookkeeping.close();
  }
}
