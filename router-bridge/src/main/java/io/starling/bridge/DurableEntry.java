package io.starling.bridge;

import io.starling.router.memory.TopicMatch;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * One direction of a durable entry, which has one position.
 *
 * @param direction {@code OUT} or {@code IN}
 * @param uri the topic or pattern on the local side
 */
record DurableEntry(Direction direction, MatchPolicy match, String uri) {

  static DurableEntry of(Direction direction, Share share) {
    return new DurableEntry(direction, share.names().match(), share.names().from());
  }

  /** Returns the durable entries of a realm. */
  static List<DurableEntry> allOf(SpanDocument shared) {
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

  /** Parses a {@link #key}. */
  static DurableEntry parse(String key) {
    String[] parts = key.split(" ", 3);
    return new DurableEntry(
        Direction.valueOf(parts[0].toUpperCase(Locale.ROOT)),
        Objects.requireNonNull(MatchPolicy.of(parts[1])),
        parts[2]);
  }

  /** Returns the key under which its position is stored. */
  String key() {
    return direction.name().toLowerCase(Locale.ROOT) + " " + match.wireName() + " " + uri;
  }

  /** Returns whether this entry forwards every event that another one does. */
  boolean covers(DurableEntry other) {
    return direction == other.direction
        && TopicMatch.covers(match, Uri.of(uri), other.match, Uri.of(other.uri));
  }
}
