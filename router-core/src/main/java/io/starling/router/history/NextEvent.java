package io.starling.router.history;

import io.starling.router.history.api.PlaceCursor;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.loop.Broadcast;
import io.starling.wamp.uri.MatchPolicy;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An event on its way to a history's followers. All members of a subscription share one EVENT
 * message.
 *
 * <p>Threads: belongs to one loop.
 */
public final class NextEvent {

  /** The event detail with the position from which a client resumes. */
  public static final String PLACE = "x_place";

  public final PlacedEvent placed;
  private final PlaceCursor reached;
  private final long since;
  private @Nullable Broadcast made;

  /**
   * Creates an event.
   *
   * @param reached the position after it; valid until the next event
   * @param since the start time of its receivers
   */
  NextEvent(PlacedEvent placed, PlaceCursor reached, long since) {
    this.placed = placed;
    this.reached = reached;
    this.since = since;
  }

  /** Returns the same event for followers with a start time. */
  NextEvent withSince(long other) {
    return other == since ? this : new NextEvent(placed, reached, other);
  }

  /**
   * Returns the message for a subscriber.
   *
   * @param gap the events that it has missed before this one
   */
  public Broadcast message(long subscription, MatchPolicy match, Gap gap) {
    if (!gap.isNone()) {
      return new Broadcast(
          placed.event().with(gap.details(reached.text(since)), subscription, match));
    }
    Broadcast present = made;
    if (present == null || present.event().subscription() != subscription) {
      present =
          new Broadcast(
              placed.event().with(Map.of(PLACE, reached.text(since)), subscription, match));
      made = present;
    }
    return present;
  }
}
