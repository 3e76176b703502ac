package io.starling.events.consumer;

import io.starling.events.consumer.Acknowledgements.Gaps;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides which events a consumer gets when: events of one key one after the other, and so many
 * side by side as it may have open. It has no threads and no clock.
 *
 * <pre>
 *   take -> behind others of its key -> ready -> next: open -> done
 *                                         ^                     |
 *                                         +---- paused <- failed
 * </pre>
 *
 * <p>Threads: one at a time.
 */
final class Window {

  /** How many events wait here at most, apart from the last ones that came together. */
  private static final int EVENTS_MAX = 1_000;

  private static final long BYTES_MAX = 4 << 20;

  private final int size;
  private final Acknowledgements acknowledgements;

  /** Every event that is not done, the oldest first. */
  private final SequencedSet<Delivery> left = new LinkedHashSet<>();

  /** The events behind the one whose turn it is, for each key that has one. */
  private final Map<Object, Deque<Delivery>> behind = new HashMap<>();

  private final PriorityQueue<Delivery> ready =
      new PriorityQueue<>(Comparator.comparingLong(Delivery::turn));
  private final PriorityQueue<Delivery> paused =
      new PriorityQueue<>((one, other) -> Long.signum(one.due() - other.due()));

  private long turns;
  private long bytes;
  private int open;

  /** How many may be open now: fewer than the size when callees are busy. */
  private int width;

  /** The last event that was opened, if no other event was open at that time. */
  private @Nullable Delivery alone;

  /**
   * Makes one without events.
   *
   * @param size how many events may be open at a time
   * @param before what was done before
   */
  Window(int size, Acknowledged before) {
    this.size = size;
    this.width = size;
    this.acknowledgements = new Acknowledgements(before);
  }

  /** Returns whether an event that has come is not done yet: then {@link #take} is to follow. */
  boolean isNew(PlacedEvent event) {
    return acknowledgements.isNew(event);
  }

  /** No more events come up to a place; returns whether that is new. */
  boolean passed(Place place) {
    return acknowledgements.passed(place);
  }

  /**
   * Takes an event.
   *
   * @param key events with an equal one keep their order; null for one that has none to keep
   */
  Delivery take(PlacedEvent event, @Nullable Object key) {
    Delivery delivery = new Delivery(event, key, turns++, acknowledgements.retryOf(event));
    left.add(delivery);
    bytes += event.event().bytes();
    Deque<Delivery> before = key == null ? null : behind.get(key);
    if (before != null) {
      before.add(delivery);
      return delivery;
    }
    if (key != null) {
      behind.put(key, new ArrayDeque<>(0));
    }
    enqueue(delivery);
    return delivery;
  }

  /** An event that failed before this window existed waits for the rest of its back-off. */
  private void enqueue(Delivery delivery) {
    (delivery.attempts() == 0 ? ready : paused).add(delivery);
  }

  /** Returns the next event to be done now, which is open then; null for none. */
  @Nullable Delivery next(long now) {
    while (!paused.isEmpty() && paused.element().due() - now <= 0) {
      ready.add(paused.remove());
    }
    if (open >= width || ready.isEmpty() || (open > 0 && needsIsolation())) {
      return null;
    }
    Delivery next = ready.remove();
    alone = open == 0 ? next : null;
    open++;
    return next;
  }

  private boolean needsIsolation() {
    return ready.element().isIsolated() || (alone != null && alone.isIsolated());
  }

  /** Returns whether no other event has been open at the same time as this open event. */
  boolean isAlone(Delivery delivery) {
    return delivery.equals(alone);
  }

  /** An open event is done. */
  void done(Delivery delivery) {
    open--;
    drop(delivery);
  }

  /** An event that has come, or was open, needs not be done. */
  void skip(PlacedEvent event) {
    acknowledgements.done(event);
  }

  private void drop(Delivery delivery) {
    acknowledgements.done(delivery.event());
    left.remove(delivery);
    if (isAlone(delivery)) {
      alone = null;
    }
    bytes -= delivery.event().event().bytes();
    Object key = delivery.key();
    if (key != null) {
      Deque<Delivery> others = behind.get(key);
      if (others == null || others.isEmpty()) {
        behind.remove(key);
      } else {
        enqueue(others.remove());
      }
    }
  }

  /** Nobody could take an open event: it is the next one again, and no more are open than now. */
  void refused(Delivery delivery) {
    open--;
    width = Math.max(1, open);
    ready.add(delivery);
  }

  /** Lets more events be open; returns whether that are still fewer than at first. */
  boolean widen() {
    width = Math.min(size, 2 * width);
    return width < size;
  }

  /**
   * Somebody has failed to do an open event.
   *
   * @param again when it is tried again
   */
  void failed(Delivery delivery, long again) {
    failed(delivery, again, false);
  }

  /**
   * Records a failed attempt.
   *
   * @param isolate whether the next attempt must be the only open event
   */
  void failed(Delivery delivery, long again, boolean isolate) {
    open--;
    acknowledgements.failed(delivery.event(), delivery.failed(again, isolate));
    paused.add(delivery);
  }

  /** Returns when an event that has failed is tried again; null when there is none. */
  @Nullable Long due() {
    return paused.isEmpty() ? null : paused.element().due();
  }

  /** Returns how many events are open. */
  int open() {
    return open;
  }

  /** Returns the size of the events that are not done. */
  long bytes() {
    return bytes;
  }

  /** Returns the position after the last event that has arrived. */
  Place received() {
    return acknowledgements.received();
  }

  /** See {@link Acknowledgements#takeGaps}. */
  Gaps takeGaps() {
    return acknowledgements.takeGaps();
  }

  /** Returns whether more events may come. */
  boolean hasRoom() {
    return left.size() < EVENTS_MAX && bytes < BYTES_MAX;
  }

  /** Returns the oldest event that is not done; null when all are. */
  @Nullable Delivery oldest() {
    return left.isEmpty() ? null : left.getFirst();
  }

  /** Returns what is done now. */
  Acknowledged acknowledged() {
    return acknowledgements.now();
  }
}
