package io.starling.events.consumer.deadletter;

import io.starling.documents.json.Json;
import io.starling.router.history.api.Place;
import io.starling.router.port.HistorySettings;
import io.starling.security.durable.HistoryGeneration;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import io.starling.security.token.SecretStore.Kept;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The end that each history had when a consumer last gave up its dead letters there. A new consumer
 * from a file starts at that position, so it inherits nothing from a deleted namesake.
 *
 * <p>It cannot start at the history's current end: a node that has not yet heard of the consumer
 * declares it again, and would hide the dead letters that it already has. One position per history,
 * instead of one per name, keeps the stored entries few. The transaction that deletes a history's
 * events removes its position.
 *
 * <p>Threads: safe for all.
 */
public final class AbandonedLetters {

  private static final String KIND = HistoryGeneration.ABANDONED_LETTERS;

  private record Key(Uri realm, String history) {

    static Key of(Uri realm, HistorySettings history) {
      return new Key(realm, history.match().wireName() + " " + history.uri());
    }
  }

  private final SecretStore store;

  /**
   * The positions as strings, which are smaller, because they outlast a history that a file
   * removes.
   */
  private final Map<Key, String> ends = new ConcurrentHashMap<>();

  public AbandonedLetters(SecretStore store) {
    this.store = store;
    store.follow(KIND, changes -> take(ends, changes));
  }

  private static void take(Map<Key, String> ends, List<Kept> changes) {
    for (Kept change : changes) {
      Entry after = change.after();
      Entry entry = after == null ? Objects.requireNonNull(change.before()) : after;
      String end = after != null && Json.read(after.value()) instanceof String text ? text : null;
      ends.compute(new Key(entry.realm(), entry.id()), (_, _) -> end);
    }
  }

  /** Returns the position after the abandoned dead letters of a history. */
  public Place end(Uri realm, HistorySettings history) {
    String end = ends.get(Key.of(realm, history));
    return end == null ? Place.START : Objects.requireNonNullElse(Place.of(end), Place.START);
  }

  /** Stores a history's current end. Blocks. */
  public void setEnd(Uri realm, HistorySettings history, Place end) {
    if (!end.numbers().equals(end(realm, history).numbers())) {
      Entry entry =
          new Entry(realm, KIND, Key.of(realm, history).history(), Json.write(end.text()), null);
      store.change(
          writing -> {
            writing.putUnmetered(entry);
            return true;
          });
    }
  }
}
