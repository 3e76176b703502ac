package io.starling.kafka.out;

import io.starling.kafka.rule.OutgoingRule;
import io.starling.router.port.Outlet;
import org.jspecify.annotations.Nullable;

/**
 * An event that is queued for one rule.
 *
 * @param event the event, with a heap payload that needs no release
 * @param memory its charge, shared with the event's other rules
 * @param time the publication time, in epoch milliseconds
 * @param receipt null if no publisher waits
 */
record Waiting(
    OutgoingRule rule,
    Outlet.Outgoing event,
    EventMemory memory,
    long time,
    @Nullable KafkaReceipt receipt) {

  /** Returns the estimated memory use. */
  int bytes() {
    return EventMemory.PER_RULE + event.payload().size();
  }

  /** Tells the publisher, if one waits, why Kafka will never have the event. */
  void fail(String reason) {
    if (receipt != null) {
      receipt.settle(reason);
    }
  }
}
