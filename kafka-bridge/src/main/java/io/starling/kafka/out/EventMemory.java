package io.starling.kafka.out;

import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Outlet;
import io.starling.router.port.Reservation;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Charges a queued event to its realm until every rule has passed it to Kafka's producer or to a
 * spool. The rules share one payload, so it is charged once.
 *
 * <p>Threads: safe for all.
 */
final class EventMemory {

  /** The memory of the objects that one rule needs for an event. */
  static final int PER_RULE = 200;

  /** A queue up to this size may overdraw the budget, so that other holders cannot starve it. */
  private static final long OVERDRAFT_MAX = 1 << 20;

  private final Reservation reservation;
  private final AtomicInteger rules;

  private EventMemory(Reservation reservation, int rules) {
    this.reservation = reservation;
    this.rules = new AtomicInteger(rules);
  }

  /**
   * Charges an event for a number of rules; null if the realm's share is used up.
   *
   * @param queued the bytes in the longest queue that the event would join
   */
  static @Nullable EventMemory reserve(
      MemoryBudget budget, Outlet.Outgoing event, int rules, long queued) {
    Reservation reservation = budget.account(event.realm(), MemoryHolder.KAFKA_QUEUES).open();
    long bytes = event.payload().size() + (long) PER_RULE * rules;
    if (queued + bytes <= OVERDRAFT_MAX) {
      reservation.resize(bytes);
    } else if (!reservation.tryResize(bytes)) {
      return null;
    }
    return new EventMemory(reservation, rules);
  }

  /** Notes that one rule no longer needs the event. */
  void release() {
    if (rules.decrementAndGet() == 0) {
      reservation.close();
    }
  }
}
