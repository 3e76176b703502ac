package io.starling.router.history.api;

import io.starling.router.port.TopicPattern;
import org.jspecify.annotations.Nullable;

/**
 * Asks for the next events of a durable history.
 *
 * @param place after which they start
 * @param bytes about how much to read from each log; at least one event is read
 * @param topics events of other topics may be left out; null for all
 */
public record PageRequest(Place place, int bytes, @Nullable TopicPattern topics) {

  /** Asks for the events of all topics. */
  public PageRequest(Place place, int bytes) {
    this(place, bytes, null);
  }
}
