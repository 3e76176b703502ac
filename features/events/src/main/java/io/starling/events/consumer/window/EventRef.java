package io.starling.events.consumer.window;

import io.starling.events.consumer.progress.EventNumber;

/**
 * The data needed to schedule an event that is not loaded.
 *
 * @param number the event's number in the history of its origin
 * @param key events with the same key are processed in order; {@link #UNORDERED} for no order
 * @param dueMillis when the event was published, or when its delay ends
 * @param bytes the memory that the event takes when it is loaded
 */
public record EventRef(Origin origin, EventNumber number, long key, long dueMillis, int bytes) {

  /** The key of events that can be processed in any order. */
  public static final long UNORDERED = 0;

  /** Where an event is stored. */
  public enum Origin {
    /** In the history of the consumer's topic. */
    TOPIC,
    /** In a dead letter that is being replayed. */
    DEAD_LETTER
  }
}
