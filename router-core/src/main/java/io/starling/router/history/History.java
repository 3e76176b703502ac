package io.starling.router.history;

import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.NumberedHistory;
import io.starling.router.port.TopicPattern;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * The history of a topic or pattern, whether anybody is subscribed to it or not.
 *
 * @param id the id that its subscription has when there is one
 * @param isDurable whether the events are to outlive the node
 * @param events what was published to it
 * @param pushed its latest events from all nodes; null unless it reports its commits
 */
public record History(
    long id,
    MatchPolicy match,
    Uri uri,
    boolean isDurable,
    EventHistory events,
    @Nullable PushedEvents pushed)
    implements TopicPattern {

  /** Returns the events for somebody who reads on from a place; null when they have no numbers. */
  @Nullable NumberedHistory numbered() {
    return events instanceof NumberedHistory numbered ? numbered : null;
  }
}
