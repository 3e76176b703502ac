package io.starling.events.consumer;

import io.starling.events.EventStorage.Name;
import io.starling.router.memory.Place;
import io.starling.router.memory.Start;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.Full;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Tells histories that would rather refuse new events than forget unread ones how far their
 * consumers are. What counts is what nodes have written down: there a consumer goes on when its
 * node is lost.
 *
 * <p>Threads: safe for all; never waits.
 */
final class Unread {

  private final SecurityDirectory directory;
  private final Collection<DurableConsumer> consumers;

  /** Histories ask whenever they write. Replaced, not cleared: an answer may be under way. */
  private volatile Map<Name, List<Place>> known = new ConcurrentHashMap<>();

  /**
   * Looks at consumers.
   *
   * @param consumers all that there are, now and later
   */
  Unread(SecurityDirectory directory, Collection<DurableConsumer> consumers) {
    this.directory = directory;
    this.consumers = consumers;
    directory.onChange(_ -> changed());
  }

  /** Something else is known of consumers or histories. */
  void changed() {
    known = new ConcurrentHashMap<>();
  }

  /** Returns the places behind which consumers have yet to do the events of a history. */
  List<Place> places(Name history) {
    return known.computeIfAbsent(history, this::find);
  }

  private List<Place> find(Name history) {
    return consumers.stream()
        .map(consumer -> place(consumer, history))
        .filter(Objects::nonNull)
        .distinct()
        .toList();
  }

  /** Returns null for a consumer that needs nothing of this history. */
  private @Nullable Place place(DurableConsumer consumer, Name history) {
    Definition definition = consumer.definition();
    if (definition == null || !definition.realm().equals(history.realm())) {
      return null;
    }
    HistorySettings read = historyOf(definition);
    if (read == null || read.match() != history.match() || !read.uri().equals(history.uri())) {
      return null;
    }
    Acknowledged done = consumer.reported(definition);
    return done == null ? beginning(definition) : done.place();
  }

  /** Returns where a consumer will begin that has not yet, or a place before that. */
  private static @Nullable Place beginning(Definition definition) {
    return switch (Objects.requireNonNull(Start.of(definition.document().start()))) {
      case Start.Now _ -> null;
      case Start.Since since -> Place.at(since.time().toEpochMilli());
      case Start.After after -> after.place();
      case Start.Earliest _, Start.AfterPublication _ -> Place.START;
    };
  }

  /** Returns whether the history of a consumer keeps what it has not read. */
  boolean isKeptFor(Definition definition) {
    HistorySettings read = historyOf(definition);
    return read != null && read.full() == Full.REFUSE;
  }

  private @Nullable HistorySettings historyOf(Definition definition) {
    Realm realm = directory.realm(definition.realm());
    ConsumerDocument said = definition.document();
    return realm == null
        ? null
        : TopicMatch.closest(realm.effectiveRouting().histories(), said.match(), said.topic());
  }
}
