package io.starling.bridge.crossing;

import io.starling.kit.outbox.ForbiddenTopics;
import io.starling.kit.outbox.Outbox;
import io.starling.kit.outbox.Outbox.Blocker;
import io.starling.kit.outbox.Outbox.Entry;
import io.starling.kit.outbox.Pacing;
import io.starling.kit.outbox.TopicDetour;
import io.starling.router.port.RefusalKind;
import io.starling.wamp.retry.Backoff;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the events in the {@link Outbox} of one entry over one connection.
 *
 * <p>Many events are in flight at once. They share a chain id, so a router that refuses one also
 * refuses those after it. The retry starts a new chain.
 *
 * <p>Threads: safe for all. Only {@link #add} blocks.
 */
final class EventSender {

  /** An event to send. The sender calls at most one method at a time. */
  interface Item {

    /** Publishes the event; the future completes when the receiver has answered. */
    CompletableFuture<?> publish(long chain);

    /** Returns the topic on the side that the event comes from. */
    String topic();

    /** Returns whether {@link #publish} goes to a dead-letter topic instead of the receiver. */
    default boolean isDeadLetter() {
      return false;
    }

    /** Returns the size of the payload in bytes. */
    int size();

    /** Returns whether no other event may be in flight with it, because it may be too large. */
    boolean travelsAlone();

    /** The receiver has accepted the event. */
    void accepted();

    /** Returns whether to retry after a refusal. */
    boolean retries(Refusal refusal);

    /** Counts the loss of the event after a refusal that is not retried. */
    void lost(Refusal refusal);

    /** Counts the loss of an event that an operator has given up. */
    void skipped(String refusal);

    /** The connection has ended before the event was accepted. */
    void abandoned();

    /** Names the event for operators. */
    String describe();
  }

  /** Maximum number of events held; a large one counts once more for each {@link #UNIT}. */
  private static final int CAPACITY = 1000;

  private static final int UNIT = 4096;

  /** The first window is small, because a router closes a session far above its rate limit. */
  static final Pacing PACING = new Pacing(8, 1, Duration.ofMinutes(1));

  private static final Duration SHORTEST_PAUSE = Duration.ofMillis(20);
  private static final Backoff BACKOFF =
      Backoff.doubling(Duration.ofMillis(200), Duration.ofSeconds(5));
  private static final AtomicLong CHAINS = new AtomicLong();

  private final Outbox<Item, String> outbox;
  private final ForbiddenTopics forbidden;
  private final TopicDetour<Item> detour;
  private final Semaphore room = new Semaphore(CAPACITY);
  private volatile Runnable onRelease = () -> {};

  /** The id of the current chain; 0 if the next event starts a new one. */
  private long chain;

  private boolean isAloneInFlight;
  private boolean isClosed;

  /** The event that an operator has given up while its retry was in flight. */
  private @Nullable Entry<Item> skipped;

  EventSender(Outbox<Item, String> outbox, ForbiddenTopics forbidden) {
    this.outbox = outbox;
    this.forbidden = forbidden;
    this.detour = new TopicDetour<>(outbox, forbidden, Item::topic, this::remove);
  }

  /** Queues an event, with the position after it if it is durable. Blocks until there is room. */
  void add(Item item, @Nullable String after) throws InterruptedException {
    room.acquire(weight(item));
    synchronized (this) {
      if (outbox.add(item, item.size(), after) == null) {
        abandon(item);
      } else {
        send();
      }
    }
  }

  private static int weight(Item item) {
    return Math.min(1 + item.size() / UNIT, CAPACITY);
  }

  private void send() {
    for (Entry<Item> next = detour.next(); next != null; next = detour.next()) {
      if (isAloneInFlight || (next.message().travelsAlone() && outbox.inFlight() > 0)) {
        return;
      }
      publish(next);
    }
  }

  private void publish(Entry<Item> entry) {
    outbox.send(entry);
    isAloneInFlight = entry.message().travelsAlone();
    chain = chain == 0 ? CHAINS.incrementAndGet() : chain;
    // In the chain, its expected refusal would make the router refuse the events after it.
    long own = forbidden.isPassedOver(entry.message().topic()) ? 0 : chain;
    CompletableFuture<?> _ =
        entry.message().publish(own).whenComplete((_, failure) -> answered(entry, failure));
  }

  private synchronized void answered(Entry<Item> entry, @Nullable Throwable failure) {
    isAloneInFlight = false;
    if (failure == null) {
      entry.message().accepted();
      remove(entry);
      if (!entry.message().isDeadLetter()) {
        detour.accepted(entry);
      }
    } else {
      refused(entry, Refusal.of(failure));
    }
    sendAfterPause();
  }

  private synchronized void sendAfterPause() {
    send();
    if (outbox.inFlight() == 0 && outbox.hasQueued() && !detour.mustReread()) {
      CompletableFuture.delayedExecutor(outbox.pause().toNanos(), TimeUnit.NANOSECONDS)
          .execute(this::sendAfterPause);
    }
  }

  private void refused(Entry<Item> entry, Refusal refusal) {
    Item item = entry.message();
    if (isClosed || refusal.cause() == Refusal.Cause.DISCONNECTED) {
      close();
      outbox.done(entry);
      abandon(item);
    } else if (entry.equals(skipped)) {
      drop(entry, () -> item.skipped(refusal.text()));
    } else if (!item.retries(refusal)) {
      drop(entry, () -> item.lost(refusal));
    } else if (refusal.kind() == RefusalKind.FORBIDDEN && !item.isDeadLetter()) {
      switch (detour.refused(entry, refusal.text())) {
        case WAIT -> retry(entry, refusal);
        case TRY_OTHERS -> chain = 0;
        case PASS_OVER -> drop(entry, () -> item.lost(refusal));
      }
    } else {
      retry(entry, refusal);
    }
  }

  private void retry(Entry<Item> entry, Refusal refusal) {
    chain = 0;
    String problem = refusal.isBackpressure() ? null : refusal.text();
    if (refusal.kind() == RefusalKind.OUT_OF_ORDER || refusal.retryAfter().isPositive()) {
      outbox.retry(entry, SHORTEST_PAUSE.plus(refusal.retryAfter()), problem);
    } else {
      outbox.retry(entry, BACKOFF, problem);
    }
  }

  private void remove(Entry<Item> entry) {
    outbox.done(entry);
    release(entry);
  }

  private void drop(Entry<Item> entry, Runnable count) {
    outbox.drop(entry, count);
    release(entry);
  }

  private void release(Entry<Item> entry) {
    skipped = entry.equals(skipped) ? null : skipped;
    room.release(weight(entry.message()));
    if (!isClosed) {
      onRelease.run();
    }
  }

  private void abandon(Item item) {
    item.abandoned();
    room.release(weight(item));
  }

  /** Sets what runs whenever an event has left the open outbox. It must not block. */
  void onRelease(Runnable listener) {
    onRelease = listener;
  }

  /** Returns the size of the payloads that wait or are in flight. */
  long bytes() {
    return outbox.bytes();
  }

  /** See {@link TopicDetour#mustReread}. */
  synchronized boolean mustReread() {
    return detour.mustReread();
  }

  /** Returns which event holds up the others and why; null if events flow. */
  @Nullable String blockage() {
    if (outbox.isSilent()) {
      return "the receiving router has not acknowledged any event for more than a minute;"
          + " pause and resume the bridge to reconnect";
    }
    Blocker<Item> blocker = outbox.blocker();
    return blocker == null
        ? null
        : blocker.entry().message().describe()
            + " is refused: "
            + blocker.problem()
            + ". Fix the cause, or drop the event with 'starling bridge skip'";
  }

  /** Gives up the event that holds up the others, and returns its description; null if none. */
  synchronized @Nullable String skip() {
    Blocker<Item> blocker = outbox.blocker();
    if (blocker == null) {
      return null;
    }
    Entry<Item> entry = blocker.entry();
    if (entry.isInFlight()) {
      skipped = entry;
    } else {
      drop(entry, () -> entry.message().skipped(blocker.problem()));
      send();
    }
    return entry.message().describe();
  }

  /** Abandons the events that wait, and all that are added later. */
  synchronized void close() {
    isClosed = true;
    outbox.close().forEach(this::abandon);
  }
}
