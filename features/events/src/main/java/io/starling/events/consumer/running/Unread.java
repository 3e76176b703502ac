package io.starling.events.consumer.running;

import io.starling.events.EventStorage.Name;
import io.starling.events.consumer.definition.ConsumerDocument;
import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.progress.Acknowledged;
import io.starling.events.consumer.progress.FullName;
import io.starling.events.consumer.progress.Letters;
import io.starling.kit.SavedPosition;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import io.starling.router.port.HistoryList;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.Full;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Gives each history the positions of its consumers and their dead letters, so that it can keep
 * those events. Only saved positions count, because a consumer restarts from there.
 *
 * <p>Threads: safe for all; never waits for the disk.
 */
public final class Unread {

  /** A consumer's subscription and saved position. */
  private record Reader(MatchPolicy match, Uri topic, Place place) {}

  private final SecurityDirectory directory;
  private final Map<Uri, InRealm> events = new ConcurrentHashMap<>();
  private final Map<Uri, InRealm> deadLetters = new ConcurrentHashMap<>();

  Unread(SecurityDirectory directory) {
    this.directory = directory;
  }

  /** Takes up a consumer's current definition and reports. */
  void update(DurableConsumer consumer) {
    Definition definition = consumer.definition();
    put(events, consumer.id(), definition == null ? null : ofEvents(consumer, definition));
    put(deadLetters, consumer.id(), definition == null ? null : ofLetters(consumer, definition));
  }

  private static @Nullable Reader ofEvents(DurableConsumer consumer, Definition definition) {
    Place place = placeOf(consumer, definition);
    ConsumerDocument document = definition.document();
    return place == null ? null : new Reader(document.match(), document.topic(), place);
  }

  private static @Nullable Reader ofLetters(DurableConsumer consumer, Definition definition) {
    Letters letters = consumer.letters(definition);
    Place place = letters == null ? null : letters.beforeFirstNeeded();
    return letters == null || place == null
        ? null
        : new Reader(MatchPolicy.EXACT, letters.topic(), place);
  }

  private void put(Map<Uri, InRealm> realms, FullName id, @Nullable Reader reader) {
    realms.compute(
        id.realm(),
        (_, known) -> {
          InRealm realm = known == null ? new InRealm(id.realm()) : known;
          return realm.put(id.name(), reader) ? realm : null;
        });
  }

  /** Returns the saved position, or one at or before the start; null if it needs no old events. */
  private static @Nullable Place placeOf(DurableConsumer consumer, Definition definition) {
    Acknowledged done = consumer.reported(definition);
    if (done != null) {
      return done.place();
    }
    Start start = definition.start();
    return start instanceof Start.Now ? null : SavedPosition.placeOf(start);
  }

  /** Returns the positions after which a history's consumers have unprocessed events. */
  public List<Place> places(Name history) {
    InRealm realm = events.get(history.realm());
    return realm == null ? List.of() : realm.places(history);
  }

  /** Returns the positions after which a history has dead letters that can still be replayed. */
  public List<Place> deadLetters(Name history) {
    InRealm realm = deadLetters.get(history.realm());
    return realm == null ? List.of() : realm.places(history);
  }

  /** Returns whether a consumer's history refuses publications to keep its unprocessed events. */
  boolean isKeptFor(Definition definition) {
    InRealm realm = events.get(definition.realm());
    return realm != null && realm.isKeptFor(definition.name());
  }

  /** The consumers of one realm. Only a change of its histories makes it visit them all. */
  private final class InRealm {

    private final Uri uri;
    private final Map<String, Reader> readers = new HashMap<>();
    private final Map<String, HistorySettings> historyOf = new HashMap<>();
    private final Map<Name, Map<String, Place>> byHistory = new HashMap<>();

    /** Histories ask at every write. */
    private final Map<Name, List<Place>> answers = new HashMap<>();

    private HistoryList histories = HistoryList.EMPTY;

    InRealm(Uri uri) {
      this.uri = uri;
    }

    /** Replaces or removes a consumer, and returns whether any consumer is left. */
    synchronized boolean put(String name, @Nullable Reader reader) {
      HistorySettings before = historyOf.remove(name);
      if (before != null) {
        placesIn(before).remove(name);
        answers.remove(nameOf(before));
      }
      if (reader == null) {
        readers.remove(name);
      } else {
        readers.put(name, reader);
        assign(name, reader);
      }
      return !readers.isEmpty();
    }

    synchronized List<Place> places(Name history) {
      refresh();
      return answers.computeIfAbsent(
          history,
          _ -> byHistory.getOrDefault(history, Map.of()).values().stream().distinct().toList());
    }

    synchronized boolean isKeptFor(String name) {
      refresh();
      HistorySettings history = historyOf.get(name);
      return history != null && history.full() == Full.REFUSE;
    }

    private void assign(String name, Reader reader) {
      HistorySettings history =
          reader.place.historyAmong(histories.durable(), reader.match, reader.topic);
      if (history != null) {
        historyOf.put(name, history);
        placesIn(history).put(name, reader.place);
        answers.remove(nameOf(history));
      }
    }

    private void refresh() {
      Realm realm = directory.realm(uri);
      HistoryList current = realm == null ? HistoryList.EMPTY : realm.definition().histories();
      if (!current.equals(histories)) {
        histories = current;

        historyOf.clear();
        byHistory.clear();
        answers.clear();
        readers.forEach(this::assign);
      }
    }

    private Map<String, Place> placesIn(HistorySettings history) {
      return byHistory.computeIfAbsent(nameOf(history), _ -> new HashMap<>());
    }

    private Name nameOf(HistorySettings history) {
      return new Name(uri, history.match(), history.uri());
    }
  }
}
