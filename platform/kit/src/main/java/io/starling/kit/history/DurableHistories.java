package io.starling.kit.history;

import io.starling.router.history.api.Place;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.HistorySettings;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Looks up the event histories of a local realm. */
public final class DurableHistories {

  // What a live entry buffers by default, and how long its partner can be slow.
  private static final int LIVE_EVENTS = 65_536;
  private static final long LIVE_BYTES = 16 << 20;
  private static final Duration LIVE_TIME = Duration.ofMinutes(1);

  // Small, because no operator has planned disk space for a history that a feature adds.
  private static final long ADDED_BYTES = 64 << 20;
  private static final int ADDED_COPIES = 2;

  private DurableHistories() {}

  /** Returns whether a durable history stores all topics that match a pattern. */
  public static boolean isDurable(@Nullable Realm realm, MatchPolicy match, String uri) {
    return realm != null
        && realm.effectiveRouting().routing().eventHistory().stream()
            .filter(HistorySettings::durable)
            .anyMatch(each -> TopicMatch.covers(each.match(), each.uri(), match, Uri.of(uri)));
  }

  /** Gives a topic a small durable history, unless it has a history of its own. */
  public static void add(SecurityDirectory draft, Uri realm, Uri topic) {
    Realm present = draft.realm(realm);
    if (present != null
        && present.definition().histories().find(MatchPolicy.EXACT, topic) == null) {
      HistorySettings history =
          new HistorySettings(
              MatchPolicy.EXACT,
              topic,
              0,
              ADDED_BYTES,
              null,
              true,
              ADDED_COPIES,
              HistorySettings.MissingCopies.ACCEPT);
      draft.define(
          present.definition().withHistories(present.definition().histories().with(history)));
    }
  }

  /** Returns whether a history with {@code full: refuse} stores all topics of a pattern. */
  public static boolean mayRefuse(Realm realm, MatchPolicy match, Uri uri) {
    return realm.definition().histories().durable().stream()
        .filter(each -> each.full() == HistorySettings.Full.REFUSE)
        .anyMatch(each -> TopicMatch.covers(each.match(), each.uri(), match, uri));
  }

  /**
   * Returns whether the durable history of a pattern holds at least what a live entry buffers. A
   * smaller one would evict events of a burst that a live entry delivers.
   */
  static boolean outlastsLiveBuffer(Realm realm, MatchPolicy match, Uri uri) {
    HistorySettings history =
        TopicMatch.closest(realm.definition().histories().durable(), match, uri);
    return history != null
        && (history.events() == 0 || history.events() >= LIVE_EVENTS)
        && history.bytes() >= LIVE_BYTES
        && !history.expiresWithin(LIVE_TIME);
  }

  /** Returns why an outgoing entry is live by default, if a durable history has its events. */
  public static Optional<String> liveEntryWarning(
      @Nullable Realm realm, MatchPolicy match, Uri uri) {
    if (realm == null || outlastsLiveBuffer(realm, match, uri)) {
      return Optional.empty();
    }
    if (isDurable(realm, match, uri.text())) {
      return Optional.of(
          uri
              + " is live, because its durable history is too small for a burst. An outage or a"
              + " pause loses its events; raise the history's limits, or set durable: true");
    }
    return realm.definition().histories().durable().stream()
        .filter(each -> TopicMatch.covers(match, uri, each.match(), each.uri()))
        .findFirst()
        .map(
            part ->
                uri
                    + " is live, because the durable history "
                    + part.uri()
                    + " stores only some of its topics. An outage or a pause loses their events"
                    + " too; give the whole pattern a durable history, or set durable: false");
  }

  /** Returns false if no durable history stores any topic that matches a pattern. */
  public static boolean mayStoreAny(@Nullable Realm realm, MatchPolicy match, Uri uri) {
    String wanted = TopicMatch.beginning(match, uri).text();
    return realm != null
        && realm.effectiveRouting().routing().eventHistory().stream()
            .filter(HistorySettings::durable)
            .map(each -> TopicMatch.beginning(each.match(), each.uri()).text())
            .anyMatch(stored -> stored.startsWith(wanted) || wanted.startsWith(stored));
  }

  /** Returns the durable history that a position belongs to, if it still exists. */
  static Optional<HistorySettings> of(Realm realm, Place position) {
    return realm.effectiveRouting().routing().eventHistory().stream()
        .filter(each -> each.durable() && position.belongsTo(each))
        .findFirst();
  }
}
