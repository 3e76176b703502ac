package io.starling.events.consumer.window;

import io.starling.events.consumer.progress.EventSet;
import io.starling.events.consumer.progress.Retry;
import io.starling.kit.attempt.Isolation;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.port.CallOutcome.Failure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which event a consumer processes next. Events with the same key form a lane and run in
 * order. The window has no threads and no clock.
 *
 * <pre>
 *   take --+--------------> lane --> ready --> open --> done
 *          |                 ^ |       ^         |
 *          +--> delayed -----+ v       |         v
 *                           parked     +---- retrying
 * </pre>
 *
 * <p>Only events that can run soon are <em>held</em> in memory. Delayed events, and events that are
 * parked because an earlier event of their lane has failed, are references in a {@link
 * WaitingIndex}. {@link #recall} holds them again, and the caller then loads them from the history.
 * A suspect whose retry is due waits in {@link Isolation}, and blocks only its own lane.
 *
 * <p>Threads: one at a time.
 */
public final class Window {

  /** The limit for events that wait for a retry. Each is part of the consumer's saved progress. */
  static final int RETRYING_MAX = 10_000;

  /** Reading stops at this many held events, or at {@link #BYTES_MAX}. */
  private static final int EVENTS_MAX = 1_000;

  private static final long BYTES_MAX = 4 << 20;

  /** How many parked events of one lane are recalled together. */
  private static final int LANE_BATCH = 200;

  /** An estimate of the heap for a retrying event or a lane, including its saved copies. */
  private static final long BOOKKEEPING_BYTES = 400;

  /** The events of one key. Held events come before parked ones. */
  private final class Lane {

    private final long key;
    private final Deque<Delivery> queued = new ArrayDeque<>(0);
    private final WaitingIndex.Queue parked = index.byTurn();

    /** The event whose turn it is. */
    private @Nullable Delivery head;

    /** Calls that have timed out and are still running. */
    private int overdueCalls;

    Lane(long key) {
      this.key = key;
    }

    boolean isBlocked() {
      return overdueCalls > 0 || !parked.isEmpty() || (head != null && !held.contains(head));
    }
  }

  private final Isolation<Delivery> isolation = new Isolation<>();
  private final CallSlots slots;
  private final WaitingIndex index;
  private final Function<EventRef, Retry> retries;
  private final WaitingIndex.Queue delayed;
  private final Map<Long, Lane> lanes = new HashMap<>();
  private final Set<Delivery> held = new HashSet<>();

  private final List<Delivery> recalled = new ArrayList<>();

  /** The lanes that can continue with their parked events. */
  private final SequencedSet<Lane> unblocked = new LinkedHashSet<>();

  private final PriorityQueue<Delivery> ready =
      new PriorityQueue<>(Comparator.comparingLong(Delivery::turn));
  private final PriorityQueue<Delivery> retrying =
      new PriorityQueue<>(Comparator.comparingLong(delivery -> delivery.retry().dueMillis()));

  private long turns;
  private long bytes;

  /**
   * Creates an empty window.
   *
   * @param size how many events may be open at a time
   * @param retries returns an event's earlier failures
   */
  public Window(int size, WaitingIndex index, Function<EventRef, Retry> retries) {
    this.slots = new CallSlots(size, isolation);
    this.index = index;
    this.retries = retries;
    this.delayed = index.byDueTime();
  }

  // ---------------------------------------------------------------------------- arriving

  /** Adds an event. A due event does not overtake delayed events that were due before it. */
  void take(EventRef ref, PlacedEvent event, long wallMillis) {
    if (ref.dueMillis() > wallMillis || hasDelayedBy(ref.dueMillis())) {
      delayed.add(ref, turns++);
    } else {
      Delivery delivery = deliveryOf(ref, turns++);
      delivery.setEvent(event);
      enter(delivery);
    }
  }

  /** Adds an unordered event with which no worker can be called. */
  void takeDefective(EventRef ref, PlacedEvent event, Failure defect) {
    Delivery delivery = deliveryOf(ref, turns++);
    delivery.setEvent(event);
    delivery.setDefect(defect);
    start(delivery);
  }

  private Delivery deliveryOf(EventRef ref, long turn) {
    return new Delivery(ref, turn, retries.apply(ref));
  }

  private boolean hasDelayedBy(long wallMillis) {
    return !delayed.isEmpty() && delayed.first().dueMillis() <= wallMillis;
  }

  private void enter(Delivery delivery) {
    long key = delivery.ref().key();
    if (key == EventRef.UNORDERED) {
      start(delivery);
      return;
    }
    Lane lane = lanes.computeIfAbsent(key, Lane::new);
    if (lane.isBlocked()) {
      lane.parked.add(delivery.ref(), delivery.turn());
    } else {
      hold(delivery);
      lane.queued.add(delivery);
      advance(lane);
    }
  }

  /** Starts the turn of an event. One that failed earlier waits for the rest of its back-off. */
  private void start(Delivery delivery) {
    if (delivery.retry().attempts() > 0) {
      awaitRetry(delivery);
      return;
    }
    hold(delivery);
    if (delivery.isLoaded()) {
      ready.add(delivery);
    }
  }

  /** Gives the turn to a lane's next event, unless the lane is busy. */
  private void advance(Lane lane) {
    if (lane.head != null || lane.overdueCalls > 0) {
      return;
    }
    Delivery next = lane.queued.poll();
    lane.head = next;
    if (next != null) {
      start(next);
    } else if (lane.parked.isEmpty()) {
      lanes.remove(lane.key);
    } else {
      unblocked.add(lane);
    }
  }

  private @Nullable Lane laneOf(Delivery delivery) {
    return lanes.get(delivery.ref().key());
  }

  // ---------------------------------------------------------------------------- memory

  private void hold(Delivery delivery) {
    if (held.add(delivery)) {
      bytes += delivery.ref().bytes();
      if (!delivery.isLoaded()) {
        recalled.add(delivery);
      }
    }
  }

  private void release(Delivery delivery) {
    if (held.remove(delivery)) {
      bytes -= delivery.ref().bytes();
    }
    delivery.setEvent(null);
    isolation.remove(delivery);
  }

  private void awaitRetry(Delivery delivery) {
    release(delivery);
    retrying.add(delivery);
    Lane lane = laneOf(delivery);
    if (lane != null) {
      park(lane);
    }
  }

  private void park(Lane lane) {
    for (Delivery follower : lane.queued) {
      release(follower);
      lane.parked.add(follower.ref(), follower.turn());
    }
    lane.queued.clear();
  }

  /**
   * Holds the waiting events whose time has come, as far as there is room. {@link #takeRecalled}
   * returns them.
   *
   * @param now on the clock of retries
   * @param reserve reserves memory for a number of further bytes, and returns whether it could
   * @return whether it has stopped early, so that the caller's thread can do other work
   */
  public boolean recall(long now, long wallMillis, LongPredicate reserve) {
    recallRetries(now, reserve);
    if (!isBelow(0.5)) {
      return false; // Larger batches need fewer reads.
    }
    while (!unblocked.isEmpty() && fits(unblocked.getFirst().parked, reserve)) {
      refill(unblocked.removeFirst(), reserve);
    }
    int left = EVENTS_MAX;
    for (; left > 0 && canRecallDelayed(wallMillis) && fits(delayed, reserve); left--) {
      enter(deliveryOf(delayed.remove().ref(), turns++));
    }
    return left == 0;
  }

  private void recallRetries(long now, LongPredicate reserve) {
    while (!retrying.isEmpty() && retrying.element().retry().dueMillis() <= now) {
      Delivery due = retrying.element();
      if (!isolation.setAside(due, due.retry().tally()) && !tryHold(due, reserve)) {
        break;
      }
      retrying.remove();
    }
    Delivery suspect = isolation.nextSuspect(now);
    while (suspect != null && tryHold(suspect, reserve)) {
      isolation.admit(suspect);
      suspect = isolation.nextSuspect(now);
    }
  }

  private boolean tryHold(Delivery retry, LongPredicate reserve) {
    boolean fits = isBelow(2) && reserve.test(retry.ref().bytes());
    if (fits) {
      hold(retry);
    }
    return fits;
  }

  private void refill(Lane lane, LongPredicate reserve) {
    do {
      WaitingIndex.Entry next = lane.parked.remove();
      Delivery delivery = deliveryOf(next.ref(), next.turn());
      hold(delivery);
      lane.queued.add(delivery);
    } while (lane.queued.size() < LANE_BATCH && fits(lane.parked, reserve));
    advance(lane);
  }

  private boolean fits(WaitingIndex.Queue queue, LongPredicate reserve) {
    return !queue.isEmpty() && isBelow(1) && reserve.test(queue.first().bytes());
  }

  private boolean canRecallDelayed(long wallMillis) {
    return hasDelayedBy(wallMillis) && !isSaturated();
  }

  private boolean isBelow(double shareOfLimits) {
    return held.size() < shareOfLimits * EVENTS_MAX && bytes < shareOfLimits * BYTES_MAX;
  }

  /** Returns the events that were held since the last call, for {@link #load} or {@link #lose}. */
  public List<Delivery> takeRecalled() {
    List<Delivery> taken = List.copyOf(recalled);
    recalled.clear();
    return taken;
  }

  /** Supplies an event, which is ignored if it has been parked again. */
  public void load(Delivery delivery, PlacedEvent event) {
    if (isAwaited(delivery)) {
      delivery.setEvent(event);
      Lane lane = laneOf(delivery);
      if (lane == null || delivery.equals(lane.head)) {
        ready.add(delivery);
      }
    }
  }

  /** Removes an event that is no longer in its history; returns false if it was parked again. */
  public boolean lose(Delivery delivery) {
    boolean isAwaited = isAwaited(delivery);
    if (isAwaited) {
      remove(delivery);
    }
    return isAwaited;
  }

  private boolean isAwaited(Delivery delivery) {
    return held.contains(delivery) && !delivery.isLoaded();
  }

  // ---------------------------------------------------------------------------- calling

  /** Opens the next event and returns it; null if no event can start now. */
  public @Nullable Delivery next(long now) {
    return !ready.isEmpty() && slots.tryOpen(ready.element(), now) ? ready.remove() : null;
  }

  public boolean hasReady() {
    return !ready.isEmpty();
  }

  public CallSlots slots() {
    return slots;
  }

  /** Removes an open event that needs no further work. */
  public void done(Delivery delivery) {
    slots.close();
    remove(delivery);
  }

  private void remove(Delivery delivery) {
    release(delivery);
    Lane lane = laneOf(delivery);
    if (lane != null && delivery.equals(lane.head)) {
      lane.head = null;
      advance(lane);
    } else if (lane != null) {
      lane.queued.remove(delivery);
    }
  }

  /** Returns an open event that no worker has attempted. It stays first in its lane. */
  public void refused(Delivery delivery) {
    slots.closeAndNarrow();
    ready.add(delivery);
  }

  /** Closes an open event until its retry is due. */
  public void failed(Delivery delivery, Retry retry) {
    slots.close();
    delivery.setRetry(retry);
    awaitRetry(delivery);
  }

  /** Holds back a key's next events, while a call with that key is running after its timeout. */
  public void block(long key) {
    Lane lane = lanes.computeIfAbsent(key, Lane::new);
    lane.overdueCalls++;
    unblocked.remove(lane);
    park(lane);
  }

  /** Undoes one {@link #block}. */
  public void unblock(long key) {
    Lane lane = Objects.requireNonNull(lanes.get(key));
    lane.overdueCalls--;
    advance(lane);
  }

  // ---------------------------------------------------------------------------- status

  /** Returns whether more events should be read. Waiting events that are due come first. */
  boolean hasRoom(long wallMillis) {
    return isBelow(1) && unblocked.isEmpty() && !hasDelayedBy(wallMillis) && !isSaturated();
  }

  /** Returns whether so many events have failed that no further ones are started. */
  public boolean isSaturated() {
    return failedCount() >= RETRYING_MAX || lanes.size() >= RETRYING_MAX + 2 * EVENTS_MAX;
  }

  private int failedCount() {
    return retrying.size() + isolation.waitingCount();
  }

  public boolean isEmpty() {
    return held.isEmpty() && !hasWaiting();
  }

  /** Returns whether any event is delayed, parked or waiting for a retry. */
  public boolean hasWaiting() {
    return failedCount() > 0 || index.size() > 0;
  }

  /** Returns whether an event waits only for a call that has timed out. */
  public boolean awaitsOverdueCall() {
    return lanes.values().stream()
        .anyMatch(lane -> lane.overdueCalls > 0 && lane.head == null && !lane.parked.isEmpty());
  }

  /**
   * Returns the milliseconds until {@link #recall} has work, which is not positive if it has work
   * now; {@link Long#MAX_VALUE} if time alone brings none.
   */
  public long millisToRecall(long now, long wallMillis) {
    long retry = retrying.isEmpty() ? Long.MAX_VALUE : retrying.element().retry().dueMillis() - now;
    long delay =
        delayed.isEmpty() || isSaturated()
            ? Long.MAX_VALUE
            : delayed.first().dueMillis() - wallMillis;
    long suspect = isolation.millisToNextSuspect(now);
    return unblocked.isEmpty() ? Math.min(Math.min(retry, suspect), delay) : 0;
  }

  /** Returns the size of the held events. */
  public long bytes() {
    return bytes;
  }

  /** Returns the memory for keeping track of waiting events. */
  public long bookkeepingBytes() {
    return index.chargedBytes() + BOOKKEEPING_BYTES * failedCount();
  }

  /** Returns the number of events whose delay had not ended at the last {@link #recall}. */
  public int delayed() {
    return delayed.size();
  }

  /** Returns the events from an origin that are in memory. */
  public EventSet loaded(EventRef.Origin origin) {
    EventSet events = new EventSet();
    held.stream()
        .filter(delivery -> delivery.isLoaded() && delivery.ref().origin() == origin)
        .forEach(delivery -> events.add(delivery.ref().number()));
    return events;
  }

  /** Returns the earliest time at which an unprocessed event became due; 0 if none is due. */
  public long oldestDueMillis(long wallMillis) {
    Stream<Delivery> failed = Stream.concat(retrying.stream(), isolation.waiting());
    Stream<EventRef> inMemory = Stream.concat(held.stream(), failed).map(Delivery::ref);
    Stream<EventRef> inIndex =
        Stream.concat(Stream.of(delayed), lanes.values().stream().map(lane -> lane.parked))
            .filter(queue -> !queue.isEmpty())
            .map(WaitingIndex.Queue::first);
    return Stream.concat(inMemory, inIndex)
        .mapToLong(EventRef::dueMillis)
        .filter(due -> due <= wallMillis)
        .min()
        .orElse(0);
  }
}
