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

  /** Instead of a time, when the history has not told one: events may wait. */
  private static final String UNKNOWN = "unknown";

  /** Reads the topics. */
  @FunctionalInterface
  interface History {
    Following follow(Start from, EventReader reader);
  }

  /** Finds when the oldest of them was published; empty when none waits. */
  CompletableFuture<Optional<String>> since(Router router) {
    Uri topics = Uri.of(names.from());
    return since(
        (from, reader) -> router.follow(realm, names.match(), topics, from, reader), PATIENCE);
  }

  CompletableFuture<Optional<String>> since(History history, Duration patience) {
    Search<Place> end =
        new Search<>() {
          @Override
          public void begins(Place place) {
            found.complete(Optional.of(place));
          }
        };
    return read(history, new Start.Now(), end, patience)
        .thenCompose(
            found ->
                found.isEmpty()
                    ? CompletableFuture.completedFuture(Optional.empty())
                    : read(history, start, new FirstEvent(found.get()), patience))
        .exceptionally(_ -> Optional.of(UNKNOWN));
  }

  private static <T> CompletableFuture<Optional<T>> read(
      History history, Start from, Search<T> search, Duration patience) {
    Following reading = history.follow(from, search);
    return search
        .found
        .orTimeout(patience.toMillis(), TimeUnit.MILLISECONDS)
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

  private static final class FirstEvent extends Search<String> {

    private final Place end;

    FirstEvent(Place end) {
      this.end = end;
    }

    @Override
    public void take(List<PlacedEvent> events, Runnable proceed) {
      found.complete(Optional.of(Instant.ofEpochMilli(events.getFirst().unixMillis()).toString()));
    }

    @Override
    public void passed(Place place) {
      if (place.merged(end).numbers().equals(place.numbers())) {
        found.complete(Optional.empty());
      }
    }
  }
}
