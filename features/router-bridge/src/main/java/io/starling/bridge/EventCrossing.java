package io.starling.bridge;

import io.starling.client.Event;
import io.starling.client.EventHandler;
import io.starling.client.SubscribeRequest;
import io.starling.client.Subscription;
import io.starling.kit.report.LossCause;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.PublishOptions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the events of one entry from one end to the other, in order.
 *
 * <p>Threads: events arrive one at a time, on a thread that blocks while the outbox is full.
 */
final class EventCrossing implements Crossing, EventHandler {

  /** The deduplication id, by which a router recognises an event that was sent before. */
  private static final String ID = "x_id";

  private static final List<String> ID_OPTIONS = List.of(ID, "_x_id", "transaction_hash");

  /** Such ids are never reused, so the router remembers them through an outage. */
  private static final String ID_PREFIX = "bridge:";

  private final Way way;
  private final @Nullable RetainedMirror mirror;
  private final @Nullable Progress progress;
  private final @Nullable DeadLetters deadLetters;
  private final ChainedOptions plainOptions;
  private final Outbox outbox = new Outbox(Outbox.Timer.REAL, System::nanoTime);

  private EventCrossing(
      Way way,
      @Nullable Set<String> mirrored,
      @Nullable Progress progress,
      @Nullable DeadLetters deadLetters) {
    this.way = way;
    this.mirror = mirrored == null ? null : new RetainedMirror(way, mirrored, outbox::isCongested);
    this.progress = progress;
    this.deadLetters = deadLetters;
    this.plainOptions =
        options(null, Objects.requireNonNull(way.from().attributesTo(way.to(), Map.of())));
  }

  static EventCrossing live(Way way) {
    return new EventCrossing(way, null, null, null);
  }

  static EventCrossing retained(Way way, Set<String> mirrored) {
    return new EventCrossing(way, mirrored, null, null);
  }

  static EventCrossing durable(Way way, Progress progress, @Nullable DeadLetters deadLetters) {
    return new EventCrossing(way, null, progress, deadLetters);
  }

  /** Subscribes. A backlog arrives first. */
  @Override
  public CompletableFuture<Subscription> begin() {
    SubscribeRequest request =
        SubscribeRequest.to(way.names().from()).withMatch(way.names().match());
    End from = way.from();
    if (progress == null) {
      return from.client().subscribe(mirror == null ? request : request.withRetained(), this);
    }
    return from.client()
        .subscribe(request.withAfter(progress.resume(from.clock())), this)
        .thenApply(
            subscription -> {
              from.pace(subscription);
              return subscription;
            });
  }

  @Override
  public void handle(Event event) throws InterruptedException {
    Map<String, Object> attributes = event.details().attributes();
    if (progress == null && attributes.isEmpty() && event.details().passthru() == null) {
      addLive(event, plainOptions);
      return;
    }
    if (attributes.get(End.MISSED) instanceof Long missed && missed > 0) {
      lose(BridgeLosses.EXPIRED, event, missed, "deleted from the history before they crossed");
    }
    Runnable advance =
        progress != null && attributes.get(End.PLACE) instanceof String place
            ? progress.passing(place)
            : () -> {};
    Map<String, Object> next = way.from().attributesTo(way.to(), attributes);
    if (next == null) {
      if (!way.to().hasSeen(attributes)) {
        LossCause cause = progress == null ? BridgeLosses.HOP_LIMIT : BridgeLosses.UNDELIVERABLE;
        lose(cause, event, 1, "has crossed too many bridges");
      }
      advance.run();
    } else if (progress == null) {
      for (String option : ID_OPTIONS) {
        if (next.get(option) instanceof String id && id.startsWith(ID_PREFIX)) {
          next.remove(option); // The receiver would take the publisher's id for the bridge's own.
        }
      }
      addLive(event, options(event.details().passthru(), next));
    } else {
      next.put(ID, ID_PREFIX + event.publication());
      outbox.add(
          new DurableEvent(
              way, event, options(event.details().passthru(), next), deadLetters, advance));
    }
  }

  private void addLive(Event event, ChainedOptions options) throws InterruptedException {
    if (mirror != null) {
      mirror.crossing(event);
    }
    outbox.add(new LiveEvent(way, event, options));
  }

  private ChainedOptions options(@Nullable Passthru passthru, Map<String, Object> attributes) {
    return new ChainedOptions(
        PublishOptions.DEFAULT
            .withAcknowledge(true)
            .withRetain(mirror != null)
            .withPassthru(passthru)
            .withAttributes(attributes));
  }

  private void lose(LossCause cause, Event event, long number, String reason) {
    way.traffic().lost(cause, event.topic(), number, reason);
  }

  @Override
  public void discarded(Event event) {
    if (progress == null && !way.to().hasSeen(event.details().attributes())) {
      lose(BridgeLosses.DISCONNECTED, event, 1, "still waiting at a disconnect");
    }
  }

  @Override
  public void poll() {
    if (mirror != null) {
      mirror.poll();
    }
  }

  @Override
  public int inFlight() {
    return outbox.inFlight();
  }

  @Override
  public @Nullable String blockage() {
    return outbox.blockage();
  }

  @Override
  public @Nullable String skip() {
    return outbox.skip();
  }

  @Override
  public void close() {
    outbox.close();
  }
}
