package io.starling.security.durable;

import io.starling.router.port.HistoryList;
import io.starling.router.port.TopicPattern;
import io.starling.security.token.SecretStore;
import io.starling.store.Key;
import io.starling.store.View;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Records when each durable history was last removed from its realm. If the history is added again,
 * it lacks the events that were published in between, and readers must be told. The record stays
 * until its realm is deleted.
 *
 * <p>Threads: safe for all.
 */
public final class HistoryRemovals {
  private static final String KIND = "history_removal";

  private record Removed(Uri realm, String history) {}

  private final Map<Removed, Long> times = new ConcurrentHashMap<>();

  /** Follows the records in a store. */
  public HistoryRemovals(SecretStore store) {
    store.follow(KIND, changes -> changes.forEach(this::apply));
  }

  private void apply(SecretStore.Kept change) {
    SecretStore.Entry after = change.after();
    SecretStore.Entry entry = after == null ? Objects.requireNonNull(change.before()) : after;
    times.compute(
        new Removed(entry.realm(), entry.id()),
        (_, _) -> after == null ? null : Long.valueOf(after.value()));
  }

  /** Returns the time of a history's last removal in milliseconds since 1970; 0 if it has none. */
  public long latestMillis(Uri realm, TopicPattern history) {
    return times.getOrDefault(new Removed(realm, id(history)), 0L);
  }

  /**
   * Returns the records for a change of a realm's histories.
   *
   * @param clockLeadMillis see {@link DeletedUsers#record}
   */
  static List<SecretStore.Entry> records(
      Uri realm, HistoryList before, HistoryList after, long clockLeadMillis) {
    String time = Long.toString(System.currentTimeMillis() + clockLeadMillis);
    return after.changesSince(before).stream()
        .filter(HistoryList.Change::endsDurable)
        .map(change -> Objects.requireNonNull(change.before()))
        .map(history -> new SecretStore.Entry(realm, KIND, id(history), time, null))
        .toList();
  }

  static boolean isIn(View store, Uri realm, TopicPattern history) {
    return store.get(new Key(realm.text(), KIND, id(history))) != null;
  }

  private static String id(TopicPattern history) {
    return history.match().wireName() + " " + history.uri().text();
  }
}
