package io.starling.events.consumer;

import io.starling.kit.document.Edit;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.router.memory.TopicMatch;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Counts the unprocessed events that a consumer would lose by a change of its topic. */
final class Backlog implements EventReader {

  private static final int COUNT_MAX = 10_000;
  private static final long TIMEOUT_SECONDS = 20;

  private final ConsumerDocument next;
  private final CompletableFuture<@Nullable Long> counted = new CompletableFuture<>();
  private @Nullable Acknowledged done;
  private long count;

  private Backlog(ConsumerDocument next, @Nullable Acknowledged done) {
    this.next = next;
    this.done = done;
  }

  /** Refuses new settings whose topic excludes events that the consumer has not processed yet. */
  static void requireKept(
      Consumers consumers, Definition consumer, ConsumerDocument next, Edit<Definition> edit) {
    DurableConsumer known = consumers.find(consumer.realm(), consumer.name());
    Acknowledged done = known == null ? null : known.reported(consumer);
    ConsumerDocument old = consumer.document();
    if (TopicMatch.covers(next.match(), next.topic(), old.match(), old.topic())) {
      return;
    }
    Backlog backlog = new Backlog(next, done);
    Start start = done == null ? consumer.start() : new Start.After(done.place());
    try (Following _ =
        consumers.source().follow(consumer.realm(), old.match(), old.topic(), start, backlog)) {
      Long events =
          backlog.counted.completeOnTimeout(null, TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
      if (events == null || events > 0) {
        String amount =
            events == null ? "any" : events < COUNT_MAX ? events.toString() : "at least " + events;
        edit.discards(amount + " unprocessed events of " + old.topic(), () -> {});
      }
    }
  }

  @Override
  public void take(List<PlacedEvent> events, Runnable proceed) {
    for (PlacedEvent event : events) {
      boolean isDone = done != null && done.isDone(event);
      if (!isDone && !TopicMatch.matches(next.match(), next.topic(), event.event().topic())) {
        count++;
      }
    }
    if (count < COUNT_MAX) {
      proceed.run();
    } else {
      counted.complete(count);
    }
  }

  @Override
  public void caughtUp() {
    counted.complete(count);
  }

  @Override
  public void moved(Place place) {
    done = null; // Its numbers belong to the old position.
  }

  @Override
  public void waits(String reason) {
    counted.complete(null);
  }

  @Override
  public void begins(Place place) {
    // Only the events are counted.
  }

  @Override
  public void missed(long events) {
    // They are lost with either topic.
  }
}
