package io.starling.bridge;

import io.starling.client.Event;
import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampException;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.WampUris;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Takes the events of some topics from one end to the other, in their order.
 *
 * <p>Threads: events come one at a time, on a thread that waits when too many are on their way.
 * Answers come on the loop of the other end, which must not wait.
 */
final class EventCrossing {

  /** How many events may be on their way; a long one counts once more for each {@link #UNIT}. */
  private static final int OPEN_MAX = 1000;

  private static final int UNIT = 4096;

  /** By which name a router recognises an event that was sent before. */
  private static final String ID = "x_id";

  /** Such names are never used again, so the router remembers them through an outage. */
  private static final String ID_PREFIX = "bridge:";

  /** The other side has the event, but not yet on disk or in Kafka. */
  private static final String DEFERRED = "starling.error.deferred";

  /** What an event is refused with that may be accepted a moment later. */
  private static final Set<String> NOT_NOW =
      Set.of(WampUris.UNAVAILABLE.text(), WampUris.RATE_LIMITED.text());

  private static final Duration MOMENT = Duration.ofSeconds(1);

  /** An event on its way. */
  private record Sending(long number, int weight, PublishRequest request, Runnable arrived) {}

  private final Way way;
  private final boolean isRetained;
  private final @Nullable Progress progress;
  private final Semaphore room = new Semaphore(OPEN_MAX);

  /** Events from disk that are to be sent again, by their numbers; they keep their room. */
  private final Map<Long, Sending> refused = new ConcurrentSkipListMap<>();

  private final AtomicBoolean isWaiting = new AtomicBoolean();
  private final Lock turn = new ReentrantLock(true);
  private long count;

  /**
   * Makes one that has not begun.
   *
   * @param progress of a durable topic, whose events all arrive; null for others
   */
  EventCrossing(Way way, Delivery delivery, @Nullable Progress progress) {
    this.way = way;
    this.isRetained = delivery == Delivery.RETAINED;
    this.progress = progress;
  }

  /** Subscribes. What has waited comes first. */
  CompletableFuture<?> begin() {
    SubscribeRequest request =
        SubscribeRequest.to(way.names().from()).withMatch(way.names().match());
    End from = way.from();
    if (progress == null) {
      return from.client().subscribe(isRetained ? request.withRetained() : request, this::cross);
    }
    return from.client()
        .subscribe(request.withAfter(progress.resume(from.clock())), this::cross)
        .thenAccept(from.pace());
  }

  private void cross(Event event) throws InterruptedException {
    Map<String, Object> attributes = event.details().attributes();
    if (attributes.get(End.MISSED) instanceof Long missed) {
      way.traffic().lost(event.topic(), missed, "forgotten before the bridge was back");
    }
    Runnable arrived =
        progress != null && attributes.get(End.PLACE) instanceof String place
            ? progress.passing(place)
            : () -> {};
    Map<String, Object> next = way.from().attributesTo(way.to(), attributes);
    if (next == null) {
      arrived.run();
      return;
    }
    if (progress != null) {
      next.put(ID, ID_PREFIX + event.publication());
    }
    int weight = Math.min(1 + event.size() / UNIT, OPEN_MAX);
    room.acquire(weight);
    PublishOptions options =
        PublishOptions.DEFAULT
            .withAcknowledge(true)
            .withRetain(isRetained)
            .withReceivers(way.to().receivers())
            .withPassthru(event.details().passthru())
            .withAttributes(next);
    String topic = way.names().rename(event.topic());
    PublishRequest request = new PublishRequest(topic, options, event.args(), event.kwargs());
    turn.lock(); // Those that are sent again go first.
    try {
      send(new Sending(count++, weight, request, arrived));
    } finally {
      turn.unlock();
    }
  }

  private void send(Sending event) {
    CompletableFuture<?> _ =
        way.to()
            .client()
            .publishInline(event.request())
            .whenComplete((_, failure) -> answered(event, failure));
  }

  private void answered(Sending event, @Nullable Throwable failure) {
    String error = failure instanceof WampException refusal ? refusal.uri() : "";
    if (progress != null && NOT_NOW.contains(error)) {
      refused.put(event.number(), event);
      if (!isWaiting.getAndSet(true)) {
        Thread.ofVirtual().name("starling-bridge-again").start(this::sendAgain);
      }
      return;
    }
    room.release(event.weight());
    if (failure == null || error.equals(DEFERRED)) {
      way.traffic().event();
      event.arrived().run();
    } else if (progress == null || isRefusal(failure)) {
      way.traffic().lost(event.request().topic(), 1, String.valueOf(failure.getMessage()));
      event.arrived().run();
    } else {
      CompletableFuture<?> _ =
          way.to().client().leave(); // It comes again with the next connection.
    }
  }

  /** Sends in their order, after a moment, what was refused for now; later events wait. */
  private void sendAgain() {
    turn.lock();
    try {
      Thread.sleep(MOMENT);
      isWaiting.set(false);
      List<Sending> all = List.copyOf(refused.values());
      all.forEach(event -> refused.remove(event.number()));
      all.forEach(this::send);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      turn.unlock();
    }
  }

  /** Returns whether an event would be refused again, if only since it cannot be written. */
  private static boolean isRefusal(Throwable failure) {
    return failure instanceof WampException || failure instanceof IllegalArgumentException;
  }
}
