package io.starling.events.consumer;

import io.starling.router.history.api.PlacedEvent;

/** Identifies an event within a history: the sequence that holds it, and its number there. */
record EventNumber(long sequence, long number) {

  static EventNumber of(PlacedEvent event) {
    return new EventNumber(event.sequence(), event.number());
  }
}
