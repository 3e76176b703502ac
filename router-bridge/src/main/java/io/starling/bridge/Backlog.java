package io.starling.bridge;

import io.starling.router.Router;
import io.starling.router.memory.EventReader;
import io.starling.router.memory.Following;
import io.starling.router.memory.Place;
import io.starling.router.memory.PlacedEvent;
import io.starling.router.memory.Start;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The events of durable topics on this side that have yet to cross. Nobody counts them while they
 * wait: who asks has the history read up to the first one.
 *
 * @param names the topics
 * @param start behind what has crossed
 */
record Backlog(Uri realm, Names names, Start start) {

  /** How long an operator waits for a history that is slow, or full of other topics. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /** Finds when the oldest of them was published; empty when none waits or none is found. */
  CompletableFuture<Optional<Instant>> since(Router router) {
    Search<Place> end =
        new Search<>() {
          @Override
          public void begins(Place place) {
            found.complete(Optional.of(place));
          }
        };
    return read(router, new Start.Now(), end)
        .thenCompose(
            found ->
                found.isEmpty()
                    ? CompletableFuture.completedFuture(Optional.empty())
                    : read(router, start, new FirstEvent(found.get())));
  }

  private <T> CompletableFuture<Optional<T>> read(Router router, Start from, Search<T> search) {
    Following reading = router.follow(realm, names.match(), Uri.of(names.from()), from, search);
    return search
        .found
        .completeOnTimeout(Optional.empty(), PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((_, _) -> reading.close());
  }

  /** Reads until it has found something. */
  private abstract static class Search<T> implements EventReader {

    final CompletableFuture<Optional<T>> found = new CompletableFuture<>();

    @Override
    public void begins(Place place) {}

    @Override
    public void take(List<PlacedEvent> events, Runnable proceed) {}

    @Override
    public void missed(long events) {}

    @Override
    public void waits(String reason) {
      found.complete(Optional.empty());
    }
  }

  private static final class FirstEvent extends Search<Instant> {

    private final Place end;

    FirstEvent(Place end) {
      this.end = end;
    }

    @Override
    public void take(List<PlacedEvent> events, Runnable proceed) {
      found.complete(Optional.of(Instant.ofEpochMilli(events.getFirst().unixMillis())));
    }

    @Override
    public void passed(Place place) {
      if (place.merged(end).numbers().equals(place.numbers())) {
        found.complete(Optional.empty());
      }
    }
  }
}
