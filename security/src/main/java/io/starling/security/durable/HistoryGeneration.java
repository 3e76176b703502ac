package io.starling.security.durable;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.security.token.SecretStore;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.Store;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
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
 */
public record HistoryGeneration(
    Uri realm, MatchPolicy match, Uri uri, long number, String counted) {

  /** The kind of store entry with the position up to which a history was last cleared. */
  public static final String CLEARING = "history_clearing";

  private static final String KIND = "history_generation";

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
    String[] value = (after == null ? "0" : after.value()).split(" ", 2);
    return new HistoryGeneration(
        entry.realm(),
        match,
        Uri.of(name[1]),
        Long.parseLong(value[0]),
        value.length > 1 ? value[1] : "");
  }

  /** Returns the entry that starts the next generation of a history. */
  static SecretStore.Entry next(
      Store store, Uri realm, MatchPolicy match, Uri uri, String counted) {
    String id = match.wireName() + " " + uri.text();
    Entry last = store.get(new Key(realm.text(), KIND, id));
    long previous =
        last == null ? 0 : Long.parseLong(new String(last.value(), UTF_8).split(" ", 2)[0]);
    long number = Math.max(previous + 1, System.currentTimeMillis());
    return new SecretStore.Entry(realm, KIND, id, (number + " " + counted).strip(), null);
  }
}
