package io.starling.bridge;

import io.starling.router.Router;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.security.directory.Realm;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The local durable events that an entry has not yet forwarded. They are not counted while they
 * wait, so each question reads the history.
 *
 * @param start the entry's position
 */
record Backlog(History history, Start start) {

  /** How long an operator waits for a history that is slow, or full of other topics. */
  static final Duration PATIENCE = Duration.ofSeconds(2);

  /** Reported instead of a time if the history has not answered: events may be waiting. */
  private static final String UNKNOWN = "unknown";

  /** Reads the topics of an entry. */
  @FunctionalInterface
  interface History {
    Following follow(Start from, EventReader reader);
  }

  /**
   * What a search has found.
   *
   * @param oldest when the first event was published; null if none was found
   * @param isComplete false if the search gave up, so there may be more
   */
  record Found(long events, @Nullable Instant oldest, boolean isComplete) {

    boolean isEmpty() {
      return events == 0 && isComplete;
    }
  }

  /** Returns the backlog of an outgoing entry after a position. */
  static Backlog of(Router router, Uri realm, DurableEntry entry, String position) {
    return of(() -> router, realm, entry, position);
  }

  /** Like the other method, but needs the router only when the backlog is read. */
  static Backlog of(Supplier<Router> router, Uri realm, DurableEntry entry, String position) {
    Start start = Start.of(position);
    return new Backlog(
        (from, reader) ->
            router.get().follow(realm, entry.match(), Uri.of(entry.uri()), from, reader),
        start == null ? new Start.Earliest() : start);
  }

  /**
   * Returns the backlog of an outgoing entry; empty if no history stores it. An entry that was
   * widened beyond every history cannot be read as a whole, but the history of its position still
   * has its waiting events.
   */
  static Optional<Backlog> ifStored(
      Router router, @Nullable Realm realm, DurableEntry entry, String position) {
    if (realm == null) {
      return Optional.empty();
    }
    if (LocalHistories.isDurable(realm, entry.match(), entry.uri())) {
      return Optional.of(of(router, realm.uri(), entry, position));
    }
    if (!(Start.of(position) instanceof Start.After start)) {
      return Optional.empty();
    }
    return LocalHistories.of(realm, start.place())
        .map(
            old ->
                new Backlog(
                    (from, reader) ->
                        router.follow(realm.uri(), old.match(), old.uri(), from, reader),
                    start));
  }

  /** Finds the position after the events that are stored now; empty if there is no answer. */
  static CompletableFuture<Optional<String>> end(Router router, Uri realm, DurableEntry entry) {
    Search search = new Search(_ -> true, 0);
    Following reading =
        router.follow(realm, entry.match(), Uri.of(entry.uri()), new Start.Now(), search);
    return search
        .beginning
        .thenApply(place -> Optional.of(place.text()))
        .completeOnTimeout(Optional.empty(), PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((_, _) -> reading.close());
  }

  /** Finds when the oldest event was published; empty if none is waiting. */
  CompletableFuture<Optional<String>> since(Duration patience) {
    return search(new Search(_ -> true, 1), patience)
        .thenApply(
            found ->
                found.isEmpty()
                    ? Optional.empty()
                    : Optional.of(found.oldest() == null ? UNKNOWN : found.oldest().toString()));
  }

  /** Counts the events whose topics pass a filter. */
  CompletableFuture<Found> count(Predicate<Uri> topics, Duration patience) {
    return search(new Search(topics, Long.MAX_VALUE), patience);
  }

  private CompletableFuture<Found> search(Search search, Duration patience) {
    Following reading = history.follow(start, search);
    return search
        .hasReachedEnd
        .completeOnTimeout(false, patience.toMillis(), TimeUnit.MILLISECONDS)
        .thenApply(search::result)
        .whenComplete((_, _) -> reading.close());
  }

  private static final class Search implements EventReader {

    final CompletableFuture<Place> beginning = new CompletableFuture<>();
    final CompletableFuture<Boolean> hasReachedEnd = new CompletableFuture<>();
    private final Predicate<Uri> topics;
    private final long enough;
    private long count;
    private @Nullable Instant oldest;

    Search(Predicate<Uri> topics, long enough) {
      this.topics = topics;
      this.enough = enough;
    }

    synchronized Found result(boolean isComplete) {
      return new Found(count, oldest, isComplete);
    }

    @Override
    public synchronized void take(List<PlacedEvent> events, Runnable proceed) {
      for (PlacedEvent event : events) {
        if (topics.test(event.event().topic()) && count++ == 0) {
          oldest = Instant.ofEpochMilli(event.unixMillis());
        }
      }
      if (count >= enough) {
        hasReachedEnd.complete(false);
      } else {
        proceed.run();
      }
    }

    @Override
    public void caughtUp() {
      hasReachedEnd.complete(true);
    }

    @Override
    public void begins(Place place) {
      beginning.complete(place);
    }

    @Override
    public void missed(long events) {}

    /** The router tries again, until the search runs out of patience. */
    @Override
    public void waits(String reason) {}
  }
}
