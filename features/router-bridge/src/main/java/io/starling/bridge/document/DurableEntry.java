package io.starling.bridge.document;

import io.starling.kit.history.Durability;
import io.starling.router.memory.TopicMatch;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * One direction of a durable entry, which has one position.
 *
 * @param direction {@code OUT} or {@code IN}
 * @param uri the topic or pattern on the local side
 * @param source the topic or pattern on the side that the events come from
 * @param suffix see {@link Durability#keySuffix}
 */
public record DurableEntry(
    Direction direction, MatchPolicy match, String uri, Uri source, String suffix) {

  /** Returns the entry that a realm's topics have, or would have if they were durable. */
  public static DurableEntry of(Direction direction, Share share, SpanDocument shared) {
    Names names = share.names();
    Uri source = Uri.of(direction == Direction.OUT ? names.from() : names.to());
    List<Share> ofTopic =
        shared.topics().stream()
            .filter(it -> it.direction().isOut() && it.names().match() == names.match())
            .filter(it -> it.names().from().equals(names.from()))
            .toList();
    String suffix = Durability.keySuffix(share, ofTopic, Share::durability);
    return new DurableEntry(direction, names.match(), names.from(), source, suffix);
  }

  /** Returns the durable entries of a realm. */
  public static List<DurableEntry> allOf(SpanDocument shared) {
    List<DurableEntry> all = new ArrayList<>();
    for (Share share : shared.topics()) {
      if (share.direction().isOut() && share.delivery(Direction.OUT) == Delivery.DURABLE) {
        all.add(of(Direction.OUT, share, shared));
      }
      if (share.direction().isIn() && share.delivery(Direction.IN) == Delivery.DURABLE) {
        all.add(of(Direction.IN, share, shared));
      }
    }
    return all;
  }

  /** Returns the durable outgoing entries of a realm, and why they are durable. */
  public static Map<DurableEntry, Durability> outgoingOf(SpanDocument shared) {
    Map<DurableEntry, Durability> all = new LinkedHashMap<>();
    for (Share share : shared.topics()) {
      if (share.direction().isOut() && share.durability().isDurable()) {
        all.put(of(Direction.OUT, share, shared), share.durability());
      }
    }
    return all;
  }

  /** Returns the key under which its position is stored. */
  public String key() {
    return direction.name().toLowerCase(Locale.ROOT) + " " + match.wireName() + " " + uri + suffix;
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
