package io.starling.bridge.document;

import io.starling.kit.history.Durability;
import io.starling.kit.history.DurableHistories;
import io.starling.router.memory.TopicMatch;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;

/** Warnings about a valid bridge that does not fit the local realms as they are now. */
public final class BridgeAdvice {

  private BridgeAdvice() {}

  public static List<String> about(BridgeDocument bridge, SecurityDirectory directory) {
    List<String> warnings = new ArrayList<>();
    for (SpanDocument shared : bridge.realms()) {
      addForOverlaps(shared.topics(), warnings);
      Realm realm = directory.realm(shared.realm());
      if (realm != null) {
        shared.topics().forEach(share -> addForTopic(realm, share, warnings));
        shared
            .runAs()
            .filter(user -> realm.user(user) == null)
            .ifPresent(user -> warnings.add("run_as: " + realm.uri() + " has no user " + user));
      }
    }
    return warnings;
  }

  private static void addForOverlaps(List<Share> topics, List<String> warnings) {
    for (Share narrow : topics) {
      for (Share wide : topics) {
        if (!wide.equals(narrow) && repeats(wide, narrow)) {
          warnings.add(
              narrow.names().from()
                  + " is also covered by the entry "
                  + wide.names().from()
                  + ", so its events can arrive twice; remove one of the two entries");
        }
      }
    }
  }

  /** Returns whether one entry forwards all events of another one, under the same names. */
  private static boolean repeats(Share wide, Share narrow) {
    Names outer = wide.names();
    Names inner = narrow.names();
    boolean isSameWay =
        (wide.direction().isOut() && narrow.direction().isOut())
            || (wide.direction().isIn() && narrow.direction().isIn());
    return isSameWay
        && TopicMatch.covers(
            outer.match(), Uri.of(outer.from()), inner.match(), Uri.of(inner.from()))
        && outer.rename(inner.from()).equals(inner.to());
  }

  private static void addForTopic(Realm realm, Share share, List<String> warnings) {
    String uri = share.names().from();
    boolean hasHistory = DurableHistories.isDurable(realm, share.names().match(), uri);
    if (share.direction().isOut() && !hasHistory && share.durability().isDurable()) {
      warnings.add(
          uri + " has no durable history, so its events are not forwarded until you add one");
    }
    if (share.durability() == Durability.LIVE_BY_DEFAULT) {
      DurableHistories.liveEntryWarning(realm, share.names().match(), Uri.of(uri))
          .ifPresent(warnings::add);
    }
    share
        .deadLetter()
        .filter(topic -> !DurableHistories.isDurable(realm, MatchPolicy.EXACT, topic))
        .ifPresent(
            topic ->
                warnings.add(
                    "dead_letter: "
                        + topic
                        + " is not used until that topic has a durable history"));
  }
}
