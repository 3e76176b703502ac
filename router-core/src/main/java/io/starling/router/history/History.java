package io.starling.router.history;

import io.starling.router.history.api.EventHistory;
import io.starling.router.history.api.NumberedHistory;
import io.starling.router.port.TopicPattern;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * The history of a topic or pattern, with or without subscribers.
 *
 * @param id the id of its subscription, whenever one exists
 * @param isDurable whether the events survive a restart
 * @param events the stored events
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

  /** Returns the events for reading from a position, or null if they are not numbered. */
  @Nullable NumberedHistory numbered() {
    return events instanceof NumberedHistory numbered ? numbered : null;
  }
}
