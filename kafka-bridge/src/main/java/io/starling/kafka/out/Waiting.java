package io.starling.kafka.out;

import io.starling.kafka.rule.OutgoingRule;
import io.starling.router.port.Outlet;
import org.jspecify.annotations.Nullable;

/**
 * An event that one rule takes to Kafka.
 *
 * @param event with a payload that nobody needs to release
 * @param memory its charge, shared with the event's other rules
 * @param time when it was published, in milliseconds since 1970
 * @param receipt null when no publisher waits
 */
record Waiting(
    OutgoingRule rule,
    Outlet.Outgoing event,
    EventMemory memory,
    long time,
    @Nullable KafkaReceipt receipt) {

  /** About how much memory it takes. */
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
