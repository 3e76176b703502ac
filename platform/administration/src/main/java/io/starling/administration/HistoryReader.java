package io.starling.administration;

import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;

/**
 * A consumer or bridge entry with a saved position in a durable history, as it is at one moment.
 *
 * <p>Threads: safe for all.
 */
public interface HistoryReader {

  /** Returns its kind and its name, such as {@code consumer billing}. */
  String name();

  /** Returns how {@link #topic} is matched. */
  MatchPolicy match();

  /** Returns the topic or pattern that it reads. */
  Uri topic();

  /** Returns where it continues. */
  Start start();

  /** Returns whether it has already processed an event that follows {@link #start}. */
  default boolean hasProcessed(PlacedEvent event) {
    return false;
  }

  /** Returns whether a history with {@code full: refuse} keeps its unread events. */
  default boolean isAwaited() {
    return false;
  }

  /** Returns whether its unread events keep its realm from being deleted without force. */
  default boolean guardsRealm() {
    return false;
  }

  /** Reads its topics without moving its position. */
  Following follow(Start from, EventReader reader);

  /** Counts unread events that were deleted with their history, and raises an alarm. May wait. */
  void countDeleted(long events);
}
