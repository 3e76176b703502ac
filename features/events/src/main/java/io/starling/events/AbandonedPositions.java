package io.starling.events;

import io.starling.administration.HistoryReader;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.TopicPattern;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last positions of consumers and bridges in histories that were removed. They are saved in the
 * replicated store before the readers move on. A node that was offline, or that crashed before it
 * had counted, finds there what each reader has left unread.
 *
 * <p>Threads: safe for all. Only {@link #save} waits for the disk.
 */
final class AbandonedPositions {

  private static final Logger LOG = LoggerFactory.getLogger(AbandonedPositions.class);
  private static final String KIND = "abandoned-position";
  private static final int CHANGES_PER_TRANSACTION = 1_000;

  private final SecretStore store;

  /** The positions by realm and entry id. */
  private final Map<Uri, Map<String, Place>> saved = new ConcurrentHashMap<>();

  AbandonedPositions(SecretStore store) {
    this.store = store;
    store.follow(KIND, changes -> changes.forEach(this::apply));
  }

  private void apply(SecretStore.Kept change) {
    Entry entry = change.latest();
    Place position = change.after() == null ? null : Place.of(entry.value());
    saved.compute(
        entry.realm(),
        (_, known) -> {
          Map<String, Place> positions = known == null ? new ConcurrentHashMap<>() : known;
          positions.compute(entry.id(), (_, _) -> position);
          return positions.isEmpty() ? null : positions;
        });
  }

  boolean hasAny(Uri realm) {
    return saved.containsKey(realm);
  }

  /** Returns where a reader left a history, or its current start if it did not read that one. */
  Start startOf(Uri realm, HistoryReader reader, TopicPattern history) {
    Place left = saved.getOrDefault(realm, Map.of()).get(id(reader, Place.START.in(history)));
    boolean hasStayed = reader.start() instanceof Start.After(Place own) && own.belongsTo(history);
    return left == null || hasStayed ? reader.start() : new Start.After(left);
  }

  /**
   * Saves the positions that belong to none of a realm's histories. It deletes a position if its
   * reader was deleted, or if its history exists again.
   */
  void save(Uri realm, List<HistoryReader> readers, List<HistorySettings> histories) {
    Map<String, Place> known = saved.getOrDefault(realm, Map.of());
    List<Consumer<SecretStore.Writing>> changes = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (HistoryReader reader : readers) {
      names.add(name(reader));
      if (reader.start() instanceof Start.After(Place position)
          && position.hasHistory()
          && histories.stream().noneMatch(position::belongsTo)
          && !known.containsKey(id(reader, position))) {
        Entry entry = new Entry(realm, KIND, id(reader, position), position.text(), null);
        changes.add(writing -> writing.put(entry));
      }
    }
    known.forEach(
        (id, position) -> {
          String name = id.substring(id.indexOf(' ') + 1);
          if (!names.contains(name) || histories.stream().anyMatch(position::belongsTo)) {
            changes.add(writing -> writing.remove(realm, KIND, id));
          }
        });
    try {
      changes.stream().gather(Gatherers.windowFixed(CHANGES_PER_TRANSACTION)).forEach(this::write);
    } catch (RuntimeException full) {
      LOG.atWarn()
          .addKeyValue("realm", realm)
          .addKeyValue("error", full.getMessage())
          .log(
              "cannot save where consumers and bridges stopped reading a removed history; the count"
                  + " of lost events may be too low");
    }
  }

  private void write(List<Consumer<SecretStore.Writing>> changes) {
    store.change(
        writing -> {
          changes.forEach(change -> change.accept(writing));
          return true;
        });
  }

  private static String id(HistoryReader reader, Place position) {
    return position.scope().history() + " " + name(reader);
  }

  /** Identifies a reader within its realm. */
  static String name(HistoryReader reader) {
    return reader.match().wireName() + " " + reader.topic() + " " + reader.name();
  }
}
