package io.starling.kit.history;

import io.starling.administration.HistoryReader;
import io.starling.kit.SavedPosition;
import io.starling.router.Router;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.security.directory.Realm;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The durable events of a topic or pattern that follow a saved position.
 *
 * @param start the position
 */
public record Backlog(History history, MatchPolicy match, Uri topic, Start start) {

  /** How long an operator waits for a history that is slow, or full of other topics. */
  public static final Duration PATIENCE = Duration.ofSeconds(2);

  /** Reads the events. */
  @FunctionalInterface
  public interface History {
    /** Reads until the result is closed. */
    Following follow(Start from, EventReader reader);
  }

  /** Returns the backlog after a position. The router is needed only when it is read. */
  public static Backlog of(
      Supplier<Router> router, Uri realm, MatchPolicy match, Uri topic, String position) {
    Start start = Start.of(position);
    return new Backlog(
        (from, reader) -> router.get().client().follow(realm, match, topic, from, reader),
        match,
        topic,
        start == null ? new Start.Earliest() : start);
  }

  /**
   * Returns the backlog after a position; empty if no history stores it. A pattern that was widened
   * beyond every history cannot be read as a whole, but the history of its position still has its
   * waiting events.
   */
  public static Optional<Backlog> ifStored(
      Supplier<Router> router,
      @Nullable Realm realm,
      MatchPolicy match,
      Uri topic,
      String position) {
    if (realm == null) {
      return Optional.empty();
    }
    if (DurableHistories.isDurable(realm, match, topic.text())) {
      return Optional.of(of(router, realm.uri(), match, topic, position));
    }
    return Start.of(position) instanceof Start.After(Place place)
        ? DurableHistories.of(realm, place)
            .map(old -> of(router, realm.uri(), old.match(), old.uri(), position))
        : Optional.empty();
  }

  /**
   * Returns the position after the events that are stored now; blocks. Such a position is
   * independent of the nodes' clocks. The time is used only if no history answers.
   */
  public static String end(Router router, @Nullable Realm realm, MatchPolicy match, Uri topic) {
    String now = Instant.now().toString();
    if (realm == null || !DurableHistories.isDurable(realm, match, topic.text())) {
      return now;
    }
    Search search = new Search(_ -> false);
    try (Following _ = router.client().follow(realm.uri(), match, topic, new Start.Now(), search)) {
      return search
          .beginning
          .thenApply(Place::text)
          .completeOnTimeout(now, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
          .join();
    }
  }

  /**
   * Returns the start of a reader that a file declares; blocks. An empty node that cannot reach its
   * cluster declares its readers again, and that start can win when the stores merge. So it is the
   * earliest position unless the node has events of the topic.
   */
  public static String declaredStart(
      Router router, @Nullable Realm realm, MatchPolicy match, Uri topic) {
    String earliest = Place.START.text();
    String end = end(router, realm, match, topic);
    boolean hasEvents =
        ifStored(() -> router, realm, match, topic, earliest)
            .map(all -> all.count().join().events() > 0)
            .orElse(false);
    if (hasEvents) {
      return end;
    }
    // Only a position with event numbers shows how many events expire before the first read.
    return Start.of(end) instanceof Start.After(Place place) ? place.withSince(0).text() : earliest;
  }

  /** Counts the events whose topics pass a filter, by reading them. */
  public CompletableFuture<Pending> count(Predicate<Uri> topics, Duration patience) {
    Search search = new Search(topics);
    Following reading = history.follow(start, search);
    return search
        .hasReachedEnd
        .completeOnTimeout(false, patience.toMillis(), TimeUnit.MILLISECONDS)
        .thenApply(search::result)
        .whenComplete((_, _) -> reading.close());
  }

  /** Counts all events. */
  public CompletableFuture<Pending> count() {
    return count(_ -> true, PATIENCE);
  }

  /** Returns where this backlog of a realm starts. */
  public SavedPosition positionIn(Uri realm, Durability durability) {
    return new SavedPosition(
        realm, match, topic, SavedPosition.placeOf(start), durability.isAwaited());
  }

  /**
   * Returns this backlog as a dependent of its history, which then cannot be deleted by accident.
   *
   * @param name the reader's kind and name, such as {@code bridge centre}
   * @param deleted see {@link HistoryReader#countDeleted}
   */
  public HistoryReader asReader(
      String name, Durability durability, Consumer<HistoryReader.Deleted> deleted) {
    return new Reader(name, durability, match, topic, start, history, deleted);
  }

  private record Reader(
      String name,
      Durability durability,
      MatchPolicy match,
      Uri topic,
      Start start,
      History history,
      Consumer<Deleted> deleted)
      implements HistoryReader {

    @Override
    public boolean needsHistory() {
      return !durability.isDefault();
    }

    @Override
    public boolean isAwaited() {
      return durability.isAwaited();
    }

    @Override
    public boolean countsRealmDeletion() {
      return true;
    }

    @Override
    public Following follow(Start from, EventReader reader) {
      return history.follow(from, reader);
    }

    @Override
    public void countDeleted(Deleted events) {
      deleted.accept(events);
    }
  }

  private static final class Search implements EventReader {
    final CompletableFuture<Place> beginning = new CompletableFuture<>();
    final CompletableFuture<Boolean> hasReachedEnd = new CompletableFuture<>();
    private final Predicate<Uri> topics;
    private long count;
    private long oldestMillis = Long.MAX_VALUE;

    Search(Predicate<Uri> topics) {
      this.topics = topics;
    }

    synchronized Pending result(boolean isComplete) {
      return new Pending(count, count == 0 ? null : Instant.ofEpochMilli(oldestMillis), isComplete);
    }

    @Override
    public synchronized void take(List<PlacedEvent> events, Runnable proceed) {
      for (PlacedEvent event : events) {
        if (topics.test(event.event().topic())) {
          count++;
          oldestMillis = Math.min(oldestMillis, event.unixMillis());
        }
      }
      proceed.run();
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

    /** The router retries until the search times out. */
    @Override
    public void waits(String reason) {}
  }
}
