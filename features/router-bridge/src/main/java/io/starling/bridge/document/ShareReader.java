package io.starling.bridge.document;

import io.starling.kit.history.Durability;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.UriPatterns;
import io.starling.settings.Severity;
import io.starling.settings.binding.Location;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Objects;
import java.util.Optional;

/** Builds the entries of a bridge's {@code topics} and {@code procedures}. */
final class ShareReader {

  private ShareReader() {}

  static Share topic(BridgeKeys.Topic keys) {
    Location at = keys.shared().at();
    Names names = names(keys.shared(), at);
    Direction direction = keys.shared().direction();
    Durability durability = Durability.of(keys.durable(), direction.isOut() && !keys.retain());
    if (keys.retain() && durability.isDurable()) {
      at.error("retain and durable cannot be combined");
    } else if (keys.retain() && direction == Direction.BOTH) {
      at.error(
          "retain",
          "needs direction 'in' or 'out'; with 'both', the two sides would overwrite each other's"
              + " retained events");
    }
    Optional<String> deadLetter = deadLetter(keys, names, durability, at.child("dead_letter"));
    return new Share(names, direction, durability, keys.retain(), deadLetter);
  }

  static Share procedure(BridgeKeys.Procedure keys) {
    return new Share(
        names(keys, keys.at()), keys.direction(), Durability.LIVE, false, Optional.empty());
  }

  private static Names names(BridgeKeys.Procedure keys, Location at) {
    at.refuseEmpty("uri", "as");
    String uri = keys.uri();
    MatchPolicy match = keys.match();
    String as = Objects.requireNonNullElse(keys.as(), uri);
    Names names = new Names(uri, as, match);
    checkPattern(at.child("uri"), match, uri);
    if (as.equals(uri)) {
      return names;
    }
    checkPattern(at.child("as"), match, as);
    if (match == MatchPolicy.WILDCARD) {
      at.error(
          "as",
          "cannot be used with match: wildcard; only an exact URI or a prefix can be renamed");
    } else if (match == MatchPolicy.PREFIX && endsAtComponent(uri) != endsAtComponent(as)) {
      String example = uri + (endsAtComponent(uri) ? "x" : ".x");
      String effect = example + " would be renamed to " + names.rename(example);
      at.report(Severity.WARNING, "as", effect + "; end both 'uri' and 'as' with a dot");
    }
    return names;
  }

  private static boolean endsAtComponent(String prefix) {
    return prefix.isEmpty() || prefix.endsWith(".");
  }

  private static boolean checkPattern(Location at, MatchPolicy match, String uri) {
    String mistake = UriPatterns.mistake(match, Uri.of(uri));
    if (mistake != null) {
      at.report(Severity.UNUSABLE, mistake);
    }
    return mistake == null;
  }

  private static Optional<String> deadLetter(
      BridgeKeys.Topic keys, Names names, Durability durability, Location at) {
    String uri = keys.deadLetter();
    if (uri.isEmpty() || !checkPattern(at, MatchPolicy.EXACT, uri)) {
      return Optional.empty();
    }
    if (durability == Durability.LIVE) {
      at.report(Severity.UNUSABLE, "has no effect without \"durable\": true");
    } else if (TopicMatch.matches(names.match(), Uri.of(names.from()), Uri.of(uri))) {
      at.report(
          Severity.UNUSABLE,
          "matches this entry's own uri; choose a topic that the bridge does not forward");
    } else {
      return Optional.of(uri);
    }
    return Optional.empty();
  }
}
