package io.starling.events.consumer;

import io.starling.events.consumer.Acknowledgements.Gaps;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.memory.KeptEvent;
import io.starling.router.port.CallOutcome.Failure;
import io.starling.router.port.MemoryAccount;
import io.starling.wamp.message.WampUris;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Moves the events that a consumer reads into its {@link Window}: reserves their memory, computes
 * their keys, and counts the events that were missed.
 *
 * <p>If the memory budget is in use, the intake stalls. It drops the rest of the page, and the page
 * is read again when there is memory for it.
 *
 * <p>Threads: one at a time.
 */
final class Intake {

  /**
   * The memory that a stalled intake lacks.
   *
   * @param next for the next event
   * @param rest for the rest of the page
   */
  private record Shortage(long next, long rest) {}

  private final ConsumerDocument document;
  private final Predicate<KeptEvent> isExcluded;
  private final Traffic traffic;
  private final EventMemory memory;
  private final @Nullable EventKey key;
  private @Nullable Shortage shortage;
  private boolean isDraining;
  private Missed missed;

  /** Expired events before the current page. They count once the position has passed them. */
  private long expired;

  /**
   * Creates an intake.
   *
   * @param isExcluded whether an event's receiver lists exclude the consumer
   * @param missed the events that were missed before
   */
  Intake(
      ConsumerDocument document,
      Predicate<KeptEvent> isExcluded,
      Missed missed,
      Traffic traffic,
      MemoryAccount account) {
    this.document = document;
    this.isExcluded = isExcluded;
    this.missed = missed;
    this.traffic = traffic;
    this.memory = new EventMemory(account);
    this.key = document.key() == null ? null : new EventKey(document.key());
  }

  /** Puts a page of events into the window, or as many as there is memory for. */
  void take(Window window, List<PlacedEvent> page) {
    int taken = 0;
    while (taken < page.size() && tryTake(window, page.get(taken))) {
      taken++;
    }
    settle(window);
    if (taken > 0) {
      countMissed(window);
    }
    expired = 0;
    if (taken < page.size()) {
      KeptEvent next = page.get(taken).event();
      long first = memoryFor(next, parsedSize(next));
      long rest = page.stream().skip(taken).mapToLong(each -> each.event().bytes()).sum();
      shortage = new Shortage(first, Math.max(first, footprint(rest)));
    }
  }

  private boolean tryTake(Window window, PlacedEvent placed) {
    KeptEvent event = placed.event();
    long parsed = parsedSize(event);
    if (!memory.tryAdd(footprint(window.bytes()), memoryFor(event, parsed))) {
      return false;
    }
    if (!window.isNew(placed)) {
      return true;
    }
    if (isExcluded.test(event)) {
      traffic.skipped();
      window.skip(placed);
    } else if (parsed > memory.itemLimit()) {
      window.take(placed, null).reject(tooLarge(parsed));
    } else {
      window.take(placed, keyOf(event, parsed));
    }
    return true;
  }

  /** Without a key, a window of one keeps all events in order, and a larger window keeps none. */
  private @Nullable Object keyOf(KeptEvent event, long parsed) {
    if (key != null) {
      return key.of(event, parsed);
    }
    return document.window() == 1 ? "" : null;
  }

  private Failure tooLarge(long parsed) {
    return Failure.of(
        WampUris.PAYLOAD_SIZE_EXCEEDED,
        "computing the event's key needs "
            + parsed
            + " bytes of memory, but the limit is "
            + memory.itemLimit());
  }

  // ---------------------------------------------------------------------------- memory

  private long parsedSize(KeptEvent event) {
    return key == null ? 0 : key.parsedSize(event);
  }

  private long memoryFor(KeptEvent event, long parsed) {
    return footprint(event.bytes()) + (parsed > memory.itemLimit() ? 0 : parsed);
  }

  /** A call with {@code details_arg} holds a copy of its event. */
  private long footprint(long eventBytes) {
    return document.detailsArg() == null ? eventBytes : 2 * eventBytes;
  }

  /** Releases the memory of the events that have left the window. */
  void settle(Window window) {
    memory.settle(footprint(window.bytes()));
  }

  boolean isStalled() {
    return shortage != null || isDraining;
  }

  /** Stalls the intake until the window is empty. */
  void drain() {
    isDraining = true;
  }

  /**
   * Tries to end a stall, and returns whether reading can continue. With an empty window, the
   * consumer queues for the memory of one event.
   *
   * @param whenGranted runs on any thread when a queued request is granted
   */
  boolean tryResume(Window window, Runnable whenGranted) {
    Shortage lacking = shortage;
    if (lacking == null) {
      isDraining &= window.bytes() > 0;
      return !isDraining;
    }
    boolean hasMemory;
    if (window.bytes() == 0) {
      memory.request(lacking.next(), whenGranted);
      hasMemory = memory.collect();
    } else {
      hasMemory = window.hasRoom() && memory.tryAdd(footprint(window.bytes()), lacking.rest());
    }
    shortage = hasMemory ? null : lacking;
    return hasMemory;
  }

  /** Releases all memory. */
  void close() {
    memory.close();
  }

  // ---------------------------------------------------------------------------- missed events

  /** Notes that events expired before the page that comes next. */
  void expired(long events) {
    expired += events;
  }

  /** Notes that no more events come up to a position, and returns whether the position is new. */
  boolean passed(Window window, Place place) {
    boolean hasMoved = window.passed(place);
    countMissed(window);
    return hasMoved;
  }

  /**
   * Counts the events that the position has just passed without receiving them. Reading restarts at
   * the oldest open event, so the history's count can include events that were processed long ago.
   */
  private void countMissed(Window window) {
    Gaps gaps = window.takeGaps();
    String cause = expired > 0 ? Missed.EXPIRED : Missed.UNREADABLE;
    long events = Math.max(gaps.unprocessed(), expired - gaps.processed());
    expired = 0;
    if (events > 0) {
      missed = missed.plus(cause, events, System.currentTimeMillis());
      traffic.missed(cause, events);
    }
  }

  Missed missed() {
    return missed;
  }
}
