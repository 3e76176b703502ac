package io.starling.router.broker;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.meta.MemberNotices.Kind;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.realm.Rules;
import io.starling.router.realm.Visibility;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A meta event about a new registration or subscription, which is hidden from some subscribers.
 *
 * <p>Threads: belongs to one loop.
 */
record Notice(Rules rules, Kind kind, Uri topic, Uri uri, MatchPolicy match) {

  /** Parses a meta event from any node. Returns null for any other publication. */
  static @Nullable Notice of(Publication publication, Loop loop, Rules rules) {
    Kind kind = Kind.namedBy(publication.topic());
    if (kind == null) {
      return null;
    }
    List<?> args = loop.nodeArguments(publication.payload());
    Map<?, ?> details =
        !args.isEmpty() && args.getLast() instanceof Map<?, ?> named ? named : Map.of();
    MatchPolicy match = MatchPolicy.ofSubscription(String.valueOf(details.get("match")));
    return new Notice(
        rules,
        kind,
        publication.topic(),
        Uri.of(String.valueOf(details.get("uri"))),
        match == null ? MatchPolicy.EXACT : match);
  }

  boolean isFor(Peer subscriber) {
    Visibility visibility = rules.sight(subscriber, Action.SUBSCRIBE, topic);
    return switch (kind) {
      case REGISTRATION -> visibility.hasProcedure(uri, match);
      case SUBSCRIPTION -> visibility.hasTopic(uri, match);
    };
  }
}
