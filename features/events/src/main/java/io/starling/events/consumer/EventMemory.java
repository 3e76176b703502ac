package io.starling.events.consumer;

import io.starling.router.port.MemoryAccount;
import io.starling.router.port.Reservation;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Charges the events that one consumer holds to the node's memory budget.
 *
 * <p>A consumer reads ahead only while half of the realm's memory for consumers stays free. So slow
 * consumers leave room for the next event of every other consumer.
 *
 * <p>Threads: one at a time.
 */
final class EventMemory {

  /** The reservation changes in steps of this size, so that few events take the budget's lock. */
  private static final long STEP = 64 << 10;

  static final String EXHAUSTED =
      "the realm's memory budget for consumers is in use; speed up or pause other consumers, or"
          + " raise limits.memory-budget";

  private final MemoryAccount account;
  private final Reservation bookkeeping;
  private Reservation reserved;
  private @Nullable CompletableFuture<Reservation> requested;

  private boolean mayTrackMore = true;

  EventMemory(MemoryAccount account) {
    this.account = account;
    this.reserved = account.open();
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
  boolean tryAdd(long held, long more) {
    long total = held == 0 ? Math.min(more, itemLimit()) : held + more;
    if (total <= reserved.bytes()) {
      return true;
    }
    if (reserved.tryResize(total + STEP + keptFree())) {
      reserved.resize(total + STEP);
      return true;
    }
    return (held == 0 || total <= STEP) && reserved.tryResize(total);
  }

  private long keptFree() {
    return account.budget().limit(account.holder()) / 2;
  }

  /**
   * Charges the memory that keeping track of waiting events takes, and returns whether it may grow.
   */
  boolean keepTrack(long bytes) {
    long rounded = bytes <= STEP ? bytes : Math.ceilDiv(bytes, STEP) * STEP;
    if (rounded != bookkeeping.bytes() || !mayTrackMore) {
      mayTrackMore = rounded <= STEP || bookkeeping.tryResize(rounded + keptFree());
      bookkeeping.resize(rounded);
    }
    return mayTrackMore;
  }

  /** Adjusts the reservation to what the consumer holds now. */
  void settle(long held) {
    long spare = reserved.bytes() - held;
    if (spare < 0 || spare > 2 * STEP || (held == 0 && spare > 0)) {
      reserved.resize(held);
    }
  }

  /**
   * Queues for memory, unless a request is already queued. The consumer must hold no events.
   *
   * @param whenAnswered runs on any thread, and should arrange a call of {@link #collect}
   */
  void request(long bytes, Runnable whenAnswered) {
    if (requested == null) {
      reserved.resize(0);
      requested = account.reserveWhenFree(Math.min(bytes, itemLimit()));
      CompletableFuture<?> _ = requested.thenRun(whenAnswered);
    }
  }

  /** Takes the requested memory if it was granted, and returns whether it was. */
  boolean collect() {
    CompletableFuture<Reservation> answer = requested;
    if (answer == null || !answer.isDone()) {
      return false;
    }
    requested = null;
    if (answer.isCompletedExceptionally()) {
      return false;
    }
    reserved.close();
    reserved = answer.join();
    return true;
  }

  /** Releases all memory and withdraws a queued request. */
  void close() {
    if (requested != null) {
      requested.cancel(false);
      collect();
    }
    reserved.close();
    bookkeeping.close();
  }
}
