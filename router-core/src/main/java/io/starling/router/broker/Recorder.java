package io.starling.router.broker;

import io.starling.router.history.Histories;
import io.starling.router.history.History;
import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.EventHistory.Added;
import io.starling.router.loop.Loop;
import io.starling.router.memory.KeptEvent;
import io.starling.router.port.Counter;
import io.starling.router.port.Counters;
import io.starling.router.port.Fate;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.Outlet.Taken;
import io.starling.router.port.Passage.Party;
import io.starling.router.routing.Matches;
import io.starling.router.routing.PatternTable;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Adds publications to the histories of their topics. A fixed-size cache maps recent topics to
 * their histories, so a topic without a history costs one lookup. A realm without histories skips
 * the cache.
 *
 * <p>Threads: belongs to one loop.
 */
final class Recorder {

  private static final int CAPACITY = 256;

  private static final PatternTable<History> NO_HISTORY = PatternTable.empty();

  private record Topic(Uri uri, List<History> histories) {}

  private final Loop loop;
  private final Histories histories;
  private final Set<EventHistory> batches = new LinkedHashSet<>();
  private @Nullable Topic[] topics = {};
  private PatternTable<History> table = PatternTable.empty();

  Recorder(Loop loop, Histories histories) {
    this.loop = loop;
    this.histories = histories;
  }

  /** Returns whether a history should record a publication. */
  boolean wants(Publication publication) {
    return isThere() && !of(publication.topic()).isEmpty() && publication.isRecordable();
  }

  /** Counts a publication that durable readers miss, because of its lists or a missing history. */
  void countIfMissed(Publication publication) {
    if (publication.receivers().eligible() != null && isDurable(publication.topic())) {
      loop.count(Counter.HISTORY_EVENTS_SKIPPED);
      loop.lost(publication.passage(histories.realm(), Party.ROUTER, Fate.NOT_STORED));
    }
    if (histories.storage().hasStrandedReaders() && publication.isForLater()) {
      List<History> storing = isThere() ? of(publication.topic()) : List.of();
      histories
          .storage()
          .published(
              histories.realm(),
              publication.topic(),
              storing.stream().filter(History::isDurable).toList());
    }
  }

  /** Returns whether this node has handed its events over, and so stores no more. */
  boolean isLeaving() {
    return histories.storage().isLeaving();
  }

  /** Returns whether all histories of a topic accept more events. */
  boolean hasRoom(Uri topic) {
    for (History history : of(topic)) {
      if (!history.events().hasRoom()) {
        return false;
      }
    }
    return true;
  }

  /**
   * Reports when a topic's latest event is as durable as its histories require.
   *
   * @param doubtful a publication that may be only in a replica on this node, or 0
   * @param then called on any thread with null or the failure
   * @return how many times {@code then} will be called
   */
  int whenStored(Uri topic, long doubtful, Consumer<@Nullable Failure> then) {
    int later = 0;
    if (doubtful != 0) {
      later++;
      var _ = copyIfSole(topic, doubtful).thenAccept(then);
    }
    for (History history : of(topic)) {
      if (history.events().whenStored(then) == Taken.LATER) {
        later++;
      }
    }
    return later;
  }

  /** Like {@link #whenStored}, for several topics. Completes with false after any failure. */
  CompletableFuture<Boolean> whenAllStored(List<Uri> uris) {
    CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
    for (EventHistory history : durableOf(uris)) {
      CompletableFuture<Boolean> one = new CompletableFuture<>();
      if (history.whenStored(failure -> one.complete(failure == null)) == Taken.LATER) {
        all = all.thenCombine(one, Boolean::logicalAnd);
      }
    }
    return all;
  }

  /** See {@link EventHistory#copyIfSole}. Completes with null, or with the failure. */
  CompletableFuture<@Nullable Failure> copyIfSole(Uri topic, long publication) {
    return CompletableFuture.allOf(
            durableOf(List.of(topic)).stream()
                .map(history -> history.copyIfSole(publication))
                .toArray(CompletableFuture[]::new))
        .<@Nullable Failure>handle(
            (_, failure) ->
                failure == null
                    ? null
                    : Failure.unstored("the event is on one disk, and no other node accepts it"));
  }

  /** See {@link EventHistory#whenNamesAreKnown}. */
  CompletableFuture<?> whenNamesAreKnown(List<Uri> uris) {
    return CompletableFuture.allOf(
        durableOf(uris).stream()
            .map(EventHistory::whenNamesAreKnown)
            .toArray(CompletableFuture[]::new));
  }

  boolean isDurable(Uri topic) {
    return !durableOf(List.of(topic)).isEmpty();
  }

  private List<EventHistory> durableOf(List<Uri> uris) {
    if (!isThere()) {
      return List.of();
    }
    return uris.stream()
        .flatMap(uri -> of(uri).stream())
        .filter(History::isDurable)
        .map(History::events)
        .distinct()
        .toList();
  }

  /** Returns whether exactly one durable history covers a topic. */
  boolean isOnDiskOnce(Uri topic) {
    int durable = 0;
    for (History history : of(topic)) {
      durable += history.isDurable() ? 1 : 0;
    }
    return durable == 1;
  }

  /** Records an event for which {@code wants} returned true. */
  void record(KeptEvent event) {
    Counters counters = loop.counters();
    long unixMillis = loop.unixMillis();
    KeptEvent dated = event.publishedAt(unixMillis);
    for (History history : of(event.topic())) {
      if (!history.isDurable() && event.receivers().namesSessions()) {
        continue; // Only the standard query reads this history, and it omits such events.
      }
      Added added = history.events().addToBatch(dated, unixMillis, loop.now());
      if (history.isDurable()) {
        endBatchSoon(history.events());
      }
      counters.add(added.kept() ? Counter.HISTORY_EVENTS : Counter.HISTORY_EVENTS_REFUSED);
      counters.add(Counter.HISTORY_EVENTS_FORGOTTEN_NUMBER, added.overNumber());
      counters.add(Counter.HISTORY_EVENTS_FORGOTTEN_SIZE, added.overBytes());
      counters.add(Counter.HISTORY_EVENTS_FORGOTTEN_TIME, added.overTime());
    }
  }

  /** Lets the publications that the loop reads in one iteration share a sync and a round trip. */
  private void endBatchSoon(EventHistory history) {
    if (batches.isEmpty()) {
      loop.post(loop, this::endBatches, 0);
    }
    batches.add(history);
  }

  private void endBatches() {
    List<EventHistory> all = List.copyOf(batches);
    batches.clear();
    all.forEach(EventHistory::endBatch);
  }

  /** Returns whether the realm has any history. Clears the cache if the settings have changed. */
  @SuppressWarnings("ReferenceEquality") // Each change makes another table.
  private boolean isThere() {
    PatternTable<History> present = histories.table();
    if (present != table) {
      table = present;
      topics = new Topic[present == NO_HISTORY ? 0 : CAPACITY];
    }
    return present != NO_HISTORY;
  }

  private List<History> of(Uri uri) {
    int place = uri.hashCode() & (CAPACITY - 1);
    Topic known = topics[place];
    if (known == null || !known.uri.equals(uri)) {
      known = new Topic(uri, search(uri));
      topics[place] = known;
    }
    return known.histories;
  }

  private List<History> search(Uri uri) {
    Matches<History> matches = new Matches<>();
    table.matchAll(uri, matches);
    List<History> found = new ArrayList<>(matches.size());
    for (int i = 0; i < matches.size(); i++) {
      found.add(matches.get(i));
    }
    return List.copyOf(found);
  }
}
