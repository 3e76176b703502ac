package io.starling.kit.history;

import io.starling.router.history.api.Place;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.HistorySettings;
import io.starling.security.directory.Realm;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Looks up the event histories of a local realm. */
public final class DurableHistories {

  private DurableHistories() {}

  /** Returns whether a durable history stores all topics that match a pattern. */
  public static boolean isDurable(@Nullable Realm realm, MatchPolicy match, String uri) {
    return realm != null
        && realm.effectiveRouting().routing().eventHistory().stream()
            .filter(HistorySettings::durable)
            .anyMatch(each -> TopicMatch.covers(each.match(), each.uri(), match, Uri.of(uri)));
  }

  /** Returns whether a history with {@code full: refuse} stores all topics of a pattern. */
  public static boolean mayRefuse(Realm realm, MatchPolicy match, Uri uri) {
    return realm.definition().histories().durable().stream()
        .filter(each -> each.full() == HistorySettings.Full.REFUSE)
        .anyMatch(each -> TopicMatch.covers(each.match(), each.uri(), match, uri));
  }

  /** Returns a warning if a live outgoing entry's pattern includes a durable history's topics. */
  public static Optional<String> partialCoverWarning(
      @Nullable Realm realm, MatchPolicy match, Uri uri) {
    if (realm == null || isDurable(realm, match, uri.text())) {
      return Optional.empty();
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
