package io.starling.router.history;

import io.starling.router.history.api.PlaceCursor;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.loop.Broadcast;
import io.starling.wamp.uri.MatchPolicy;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An event on its way to those who follow a history. Its EVENT is made once for all of a
 * subscription.
 *
 * <p>Threads: belongs to one loop.
 */
public final class NextEvent {

  /** The detail that a client goes on from. */
  public static final String PLACE = "x_place";

  public final PlacedEvent placed;
  private final PlaceCursor reached;
  private final long since;
  private @Nullable Broadcast made;

  /**
   * Makes an event.
   *
   * @param reached the position after it, until the next event is taken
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
   * Returns what a subscriber gets.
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
