package io.starling.administration;

import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.Optional;

/**
 * A consumer or bridge entry with a saved position in a durable history, as it is at one moment.
 *
 * <p>Threads: safe for all.
 */
public interface HistoryReader {

  /** What is left to a reader after a deletion. */
  enum Remainder {
    /** Another history covers its topic. */
    ANOTHER_HISTORY,
    /** Its realm has no other history for its topic. */
    NO_HISTORY,
    /** Its whole realm is deleted. */
    NO_REALM
  }

  /** The unread events that a reader loses. */
  record Deleted(long events, Remainder remainder) {}

  /** Returns its kind and its name, such as {@code consumer billing}. */
  String name();

  /** Returns what messages call it. Unlike {@link #name}, this is never stored. */
  default String label() {
    return name();
  }

  /** Returns what messages call an event that it has not processed. */
  default String eventNoun() {
    return "unread event";
  }

  /** Returns how {@link #topic} is matched. */
  MatchPolicy match();

  /** Returns the topic or pattern that it reads. */
  Uri topic();

  /** Returns the topic to which it moves failed events, if it needs a durable history there. */
  default Optional<Uri> deadLetterTopic() {
    return Optional.empty();
  }

  /** Returns where it continues. */
  Start start();

  /** Returns whether it has already processed an event that follows {@link #start}. */
  default boolean hasProcessed(PlacedEvent event) {
    return false;
  }

  /** Returns false if it continues with live events when its topic has no durable history. */
  default boolean needsHistory() {
    return true;
  }

  /** Returns how long after its publication it processes an event. */
  default Duration delay() {
    return Duration.ZERO;
  }

  /** Returns whether a history with {@code full: refuse} keeps its unread events. */
  default boolean isAwaited() {
    return false;
  }

  /** Returns whether it counts its unread events as lost when its realm is deleted. */
  default boolean countsRealmDeletion() {
    return false;
  }

  /** Reads its topics without moving its position. */
  Following follow(Start from, EventReader reader);

  /**
   * Counts the unread events that are deleted with their history. It runs inside the change that
   * deletes them, so whatever it stores is part of the same commit.
   */
  void countDeleted(Deleted deleted);
}
