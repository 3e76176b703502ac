package io.starling.router.history.api;

import io.starling.router.memory.KeptEvent;

/**
 * An event of a durable history, with the numbers that advance a {@link Place}.
 *
 * @param sequence identifies the node that wrote it
 * @param number its number in that sequence
 * @param unixMillis when it was published, in milliseconds since 1970 in UTC
 * @param lineage see {@link Place.Mark}
 */
public record PlacedEvent(
    long sequence, long number, long unixMillis, KeptEvent event, long lineage) {

  /** Creates an event of a log whose lineage is unknown. */
  public PlacedEvent(long sequence, long number, long unixMillis, KeptEvent event) {
    this(sequence, number, unixMillis, event, 0);
  }
}
