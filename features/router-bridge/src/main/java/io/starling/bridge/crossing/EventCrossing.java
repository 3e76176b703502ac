package io.starling.bridge.crossing;

import io.starling.client.Event;
import io.starling.client.EventHandler;
import io.starling.client.SubscribeRequest;
import io.starling.client.Subscription;
import io.starling.kit.outbox.ForbiddenTopics;
import io.starling.kit.outbox.Outbox;
import io.starling.kit.report.LossCause;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.SubscribeOptions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the events of one entry from one end to the other, in order.
 *
 * <p>Threads: events arrive one at a time, on a thread that blocks while the outbox is full.
 */
public final class EventCrossing implements Crossing, EventHandler {

  /** The deduplication id, by which a router recognises an event that was sent before. */
  private static final String ID = "x_id";

  private static final List<String> ID_OPTIONS = List.of(ID, "_x_id", "transaction_hash");

  /** Such ids are never reused, so the router remembers them through an outage. */
  private static final String ID_PREFIX = "bridge:";

  private static final Map<String, Object> RETAIN_AS_PUBLISHED =
      Map.of("x_retain_as_published", true);

  private static final Map<String, Object> SEPARATE = Map.of(SubscribeOptions.SEPARATE, true);

  private final Way way;
  private final @Nullable RetainedMirror mirror;
  private final @Nullable Durability durability;
  private final ChainedOptions plainOptions;
  private final EntryPermission receiver;
  private final Outbox<EventSender.Item, String> outbox =
      new Outbox<>(EventSender.PACING, System::nanoTime, new Random());
  private final EventSender sender;
  private volatile @Nullable Subscription durableSubscription;

  /** A retained entry's state that outlives connections. */
  public record Retention(String entry, Set<String> mirrored) {}

  /**
   * The state and dependencies of a durable entry.
   *
   * @param gapCauses explains the events that are missing after a position
   */
  public record Durability(
      Progress progress,
      ForbiddenTopics forbidden,
      @Nullable DeadLetters deadLetters,
      BiFunction<@Nullable String, Long, Map<LossCause, Long>> gapCauses) {}

  private EventCrossing(Way way, @Nullable Retention retention, @Nullable Durability durability) {
    this.way = way;
    this.receiver = new EntryPermission(way.names().match(), System::nanoTime);
    this.mirror =
        retention == null
            ? null
            : new RetainedMirror(way, retention.entry, retention.mirrored, outbox::hasQueued);

    this.durability = durability;
    this.sender =
        new EventSender(outbox, durability == null ? ForbiddenTopics.none() : durability.forbidden);
    this.plainOptions =
        options(null, Objects.requireNonNull(way.from().attributesTo(way.to(), Map.of())));
  }

  public static EventCrossing live(Way way) {
    return new EventCrossing(way, null, null);
  }

  public static EventCrossing retained(Way way, Retention retention) {
    return new EventCrossing(way, retention, null);
  }

  public static EventCrossing durable(Way way, Durability durability) {
    return new EventCrossing(way, null, durability);
  }

  /** Subscribes. A backlog arrives first. */
  @Override
  public CompletableFuture<Subscription> begin() {
    SubscribeRequest request =
        SubscribeRequest.to(way.names().from()).withMatch(way.names().match());
    End from = way.from();
    if (durability == null) {
      return from.client()
          .subscribe(
              mirror == null ? request : request.withRetained().withAttributes(RETAIN_AS_PUBLISHED),
              this);
    }
    // Entries for the same topic would otherwise share one subscription, and thus one position.
    SubscribeRequest own = from.local() == null ? request : request.withAttributes(SEPARATE);
    return from.client()
        .subscribe(own.withAfter(durability.progress.resume(outbox, from.clock())), this)
        .thenApply(
            subscription -> {
              durableSubscription = subscription;
              from.pace(subscription, sender);
              return subscription;
            });
  }

  @Override
  public void handle(Event event) throws InterruptedException {
    if (durability != null) {
      addDurable(event, durability);
    } else if (mirror == null
        && event.details().attributes().isEmpty()
        && event.details().passthru() == null) {
      sender.add(new LiveEvent(way, event, plainOptions, receiver), null);
    } else {
      addLive(event);
    }
  }

  private void addLive(Event event) throws InterruptedException {
    Map<String, Object> next = attributesAcross(event);
    if (next == null) {
      return;
    }
    for (String option : ID_OPTIONS) {
      if (next.get(option) instanceof String id && id.startsWith(ID_PREFIX)) {
        next.remove(option); // The receiver would take the publisher's id for the bridge's own.
      }
    }
    if (mirror != null && mirror.crossing(event)) {
      next.put(RetainedMirror.OPTION, mirror.id());
    }
    sender.add(
        new LiveEvent(way, event, options(event.details().passthru(), next), receiver), null);
  }

  private void addDurable(Event event, Durability entry) throws InterruptedException {
    noteGap(event, entry);
    String after = event.details().attributes().get(End.PLACE) instanceof String it ? it : null;
    Map<String, Object> next = attributesAcross(event);
    if (next != null) {
      next.put(ID, ID_PREFIX + event.publication());
      ChainedOptions options = options(event.details().passthru(), next);
      sender.add(new DurableEvent(way, event, options, entry.deadLetters), after);
    } else if (after != null) {
      outbox.pass(after);
    }
  }

  private void noteGap(Event event, Durability entry) {
    Map<String, Object> attributes = event.details().attributes();
    long evicted = attributes.get(End.MISSED) instanceof Long missed ? missed : 0;
    if (attributes.get(End.DELETED) instanceof Long deleted) {
      evicted -= deleted;
      if (way.from().local() == null) { // A local deletion has counted the backlog itself.
        LossCause cause = BridgeLosses.REMOTE_HISTORY_DELETED;
        gap(cause, event.topic(), Math.max(1, deleted), "deleted with the remote history");
      }
    }
    if (evicted > 0) {
      String reason = "deleted from the history before they were forwarded";
      entry
          .gapCauses
          .apply(outbox.position(), evicted)
          .forEach((cause, events) -> gap(cause, event.topic(), events, reason));
    }
  }

  private void gap(LossCause cause, String topic, long events, String reason) {
    outbox.gap(() -> way.traffic().lost(cause, topic, events, reason));
  }

  /** Returns null if the event does not cross, and counts it unless the other end has seen it. */
  private @Nullable Map<String, Object> attributesAcross(Event event) {
    Map<String, Object> attributes = event.details().attributes();
    Map<String, Object> next = way.from().attributesTo(way.to(), attributes);
    if (next == null && !way.to().hasSeen(attributes)) {
      String reason = "has crossed too many bridges";
      if (durability == null) {
        lose(BridgeLosses.HOP_LIMIT, event, reason);
      } else {
        gap(BridgeLosses.UNDELIVERABLE, event.topic(), 1, reason);
      }
    }
    return next;
  }

  private ChainedOptions options(@Nullable Passthru passthru, Map<String, Object> attributes) {
    return new ChainedOptions(
        PublishOptions.DEFAULT
            .withAcknowledge(true)
            .withRetain(mirror != null)
            .withPassthru(passthru)
            .withAttributes(attributes));
  }

  private void lose(LossCause cause, Event event, String reason) {
    way.traffic().lost(cause, event.topic(), 1, reason);
  }

  @Override
  public void discarded(Event event) {
    if (durability == null && !way.to().hasSeen(event.details().attributes())) {
      lose(BridgeLosses.DISCONNECTED, event, "still waiting when the connection closed");
    }
  }

  @Override
  public void poll() {
    if (mirror != null) {
      mirror.poll();
    }
  }

  @Override
  public boolean endIfSpent() {
    Subscription subscription = durableSubscription;
    if (subscription == null || !sender.mustReread()) {
      return false;
    }
    CompletableFuture<?> _ = subscription.unsubscribe();
    return true;
  }

  @Override
  public int inFlight() {
    return outbox.inFlight();
  }

  @Override
  public @Nullable String blockage() {
    return sender.blockage();
  }

  @Override
  public @Nullable String refusal() {
    return receiver.problem();
  }

  @Override
  public @Nullable String skip() {
    return sender.skip();
  }

  @Override
  public void close() {
    sender.close();
  }
}
