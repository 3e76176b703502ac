package io.starling.security.durable;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.security.token.SecretStore;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.Store;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Distinguishes a history from deleted histories of the same name. Each deletion writes a higher
 * generation to the store, so a node that was offline learns of the deletion even if the history
 * has been created again. The entry stays until its realm is deleted.
 *
 * @param number 0 if the history was never deleted. Otherwise the time of the last deletion in
 *     milliseconds since 1970, raised if needed to exceed the previous generation
 * @param counted the position up to which the last deletion counted unread events; may be empty
 * @param ends the position after the last event at each of the latest deletions, oldest first
 */
public record HistoryGeneration(
    Uri realm, MatchPolicy match, Uri uri, long number, String counted, List<String> ends) {

  /** The kind of store entry with the position up to which a history was last cleared. */
  public static final String CLEARING = "history_clearing";

  /** The kind of store entry with the position after a history's abandoned dead letters. */
  public static final String ABANDONED_LETTERS = "consumer-letters-end";

  private static final String KIND = "history_generation";
  private static final int ENDS_MAX = 16;

  /** Reports the generations of all deleted histories now, and each change later. */
  public static void follow(SecretStore store, Consumer<HistoryGeneration> follower) {
    store.follow(KIND, together -> together.forEach(kept -> follower.accept(of(kept))));
  }

  private static HistoryGeneration of(SecretStore.Kept kept) {
    SecretStore.Entry after = kept.after();
    SecretStore.Entry entry = after == null ? Objects.requireNonNull(kept.before()) : after;
    String[] name = entry.id().split(" ", 2);
    MatchPolicy match = MatchPolicy.of(name[0]);
    if (match == null || name.length < 2) {
      throw new IllegalArgumentException("not the name of a history: " + entry);
    }
    return parse(entry.realm(), match, Uri.of(name[1]), after == null ? "0" : after.value());
  }

  private static HistoryGeneration parse(Uri realm, MatchPolicy match, Uri uri, String value) {
    List<String> words = List.of(value.split(" ", -1));
    return new HistoryGeneration(
        realm,
        match,
        uri,
        Long.parseLong(words.getFirst()),
        words.size() > 1 ? words.get(1) : "",
        words.stream().skip(2).toList());
  }

  /** Returns the entry that starts the next generation of a history. */
  static SecretStore.Entry next(
      Store store, Uri realm, MatchPolicy match, Uri uri, String counted, String end) {
    String id = match.wireName() + " " + uri.text();
    Entry last = store.get(new Key(realm.text(), KIND, id));
    HistoryGeneration previous =
        parse(realm, match, uri, last == null ? "0" : new String(last.value(), UTF_8));
    long number = Math.max(previous.number + 1, System.currentTimeMillis());
    List<String> ends = new ArrayList<>(previous.ends);
    if (!end.isEmpty()) {
      ends.add(end);
    }
    String latest =
        String.join(" ", ends.subList(Math.max(0, ends.size() - ENDS_MAX), ends.size()));
    return new SecretStore.Entry(
        realm, KIND, id, (number + " " + counted + " " + latest).strip(), null);
  }
}
