package io.starling.events.consumer;

import io.starling.router.history.api.PlacedEvent;
import io.starling.router.port.CallOutcome.Failure;
import org.jspecify.annotations.Nullable;

/** An event that a consumer has to do, and how often it was tried. */
final class Delivery {

  private final PlacedEvent event;
  private final @Nullable Object key;

  /** Tells which of two came first. */
  private final long turn;

  private Retry retry;
  private @Nullable Failure defect;

  Delivery(PlacedEvent event, @Nullable Object key, long turn, Retry retry) {
    this.event = event;
    this.key = key;
    this.turn = turn;
    this.retry = retry;
  }

  PlacedEvent event() {
    return event;
  }

  /** Returns what events have in common that are done one after the other; null for none. */
  @Nullable Object key() {
    return key;
  }

  /** Returns why no worker can be called with this event; null for an ordinary event. */
  @Nullable Failure defect() {
    return defect;
  }

  void reject(Failure reason) {
    defect = reason;
  }

  long turn() {
    return turn;
  }

  /** Returns how often a callee has failed to do it. */
  int attempts() {
    return retry.attempts();
  }

  long due() {
    return retry.dueMillis();
  }

  /** Returns whether the next attempt must be the only call in flight. */
  boolean isIsolated() {
    return retry.isIsolated();
  }

  /** Counts a failed attempt and returns the new state. */
  Retry failed(long again, boolean isolate) {
    retry = new Retry(retry.attempts() + 1, again, isolate);
    return retry;
  }
}
