package io.starling.bridge.document;

import io.starling.router.memory.TopicMatch;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One direction of a durable entry, which has one position.
 *
 * @param direction {@code OUT} or {@code IN}
 * @param uri the topic or pattern on the local side
 * @param source the topic or pattern on the side that the events come from
 */
public record DurableEntry(Direction direction, MatchPolicy match, String uri, Uri source) {

  public static DurableEntry of(Direction direction, Share share) {
    Names names = share.names();
    Uri source = Uri.of(direction == Direction.OUT ? names.from() : names.to());
    return new DurableEntry(direction, names.match(), names.from(), source);
  }

  /** Returns the durable entries of a realm. */
  public static List<DurableEntry> allOf(SpanDocument shared) {
    List<DurableEntry> all = new ArrayList<>();
    for (Share share : shared.topics()) {
      if (share.delivery() == Delivery.DURABLE && share.direction().isOut()) {
        all.add(of(Direction.OUT, share));
      }
      if (share.delivery() == Delivery.DURABLE && share.direction().isIn()) {
        all.add(of(Direction.IN, share));
      }
    }
    return all;
  }

  /** Returns the key under which its position is stored. */
  public String key() {
    return direction.name().toLowerCase(Locale.ROOT) + " " + match.wireName() + " " + uri;
  }

  /** Returns whether this entry forwards every event that another one does. */
  boolean covers(DurableEntry other) {
    return direction == other.direction
        && TopicMatch.covers(match, source, other.match, other.source);
  }

  /** Returns whether this entry forwards the events of a topic of its source. */
  public boolean matches(Uri topic) {
    return TopicMatch.matches(match, source, topic);
  }
}
