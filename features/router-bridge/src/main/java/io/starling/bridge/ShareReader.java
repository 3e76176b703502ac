package io.starling.bridge;

import io.starling.documents.Fields;
import io.starling.documents.Findings;
import io.starling.router.memory.TopicMatch;
import io.starling.router.port.UriPatterns;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.Optional;

/** Reads one entry of a bridge's {@code topics} or {@code procedures}. */
final class ShareReader {

  private final Fields fields;
  private final Findings findings;

  ShareReader(Fields fields, Findings findings) {
    this.fields = fields;
    this.findings = findings;
  }

  Share topic() {
    Names names = names();
    Direction direction = fields.choice("direction", Direction.OUT);
    Delivery delivery = delivery();
    if (delivery == Delivery.RETAINED && direction == Direction.BOTH) {
      findings.fault(
          fields.pointer("retain"),
          "needs direction 'in' or 'out'; with 'both', the two sides would overwrite each other's"
              + " retained events");
    }
    boolean isLiveByDefault = delivery == Delivery.LIVE && fields.find("durable") == null;
    Optional<String> deadLetter = deadLetter(names, delivery);
    fields.warnOfOthers();
    return new Share(names, direction, delivery, isLiveByDefault, deadLetter);
  }

  Share procedure() {
    Names names = names();
    Direction direction = fields.choice("direction", Direction.OUT);
    fields.ignore("registration"); // A key of Bondy's, where it has no effect either.
    fields.warnOfOthers();
    return new Share(names, direction, Delivery.LIVE, false, Optional.empty());
  }

  private Names names() {
    String uri = fields.name("uri", null);
    MatchPolicy match = fields.choice("match", MatchPolicy.EXACT);
    String as = fields.name("as", uri);
    Names names = new Names(uri, as, match);
    checkPattern("uri", match, uri);
    if (as.equals(uri)) {
      return names;
    }
    checkPattern("as", match, as);
    if (match == MatchPolicy.WILDCARD) {
      findings.fault(
          fields.pointer("as"),
          "cannot be used with match: wildcard; only an exact URI or a prefix can be renamed");
    } else if (match == MatchPolicy.PREFIX && endsAtComponent(uri) != endsAtComponent(as)) {
      String example = uri + (endsAtComponent(uri) ? "x" : ".x");
      findings.warn(
          fields.pointer("as"),
          example
              + " would be renamed to "
              + names.rename(example)
              + "; end both 'uri' and 'as' with a dot");
    }
    return names;
  }

  private static boolean endsAtComponent(String prefix) {
    return prefix.isEmpty() || prefix.endsWith(".");
  }

  private boolean checkPattern(String key, MatchPolicy match, String uri) {
    String mistake = UriPatterns.mistake(match, Uri.of(uri));
    if (mistake != null) {
      findings.unusable(fields.pointer(key), mistake);
    }
    return mistake == null;
  }

  private Delivery delivery() {
    boolean isRetained = fields.flag("retain", false);
    boolean isDurable = fields.flag("durable", false);
    if (isRetained && isDurable) {
      findings.fault(fields.pointer(), "retain and durable cannot be combined");
    }
    return isDurable ? Delivery.DURABLE : isRetained ? Delivery.RETAINED : Delivery.LIVE;
  }

  private Optional<String> deadLetter(Names names, Delivery delivery) {
    String uri = fields.text("dead_letter", "");
    if (uri.isEmpty() || !checkPattern("dead_letter", MatchPolicy.EXACT, uri)) {
      return Optional.empty();
    }
    String at = fields.pointer("dead_letter");
    if (delivery != Delivery.DURABLE) {
      findings.unusable(at, "has no effect without \"durable\": true");
    } else if (TopicMatch.matches(names.match(), Uri.of(names.from()), Uri.of(uri))) {
      findings.unusable(
          at, "matches this entry's own uri; choose a topic that the bridge does not forward");
    } else {
      return Optional.of(uri);
    }
    return Optional.empty();
  }
}
