package io.starling.router.history.api;

import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.Place.Mark;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One log's next events of a sequence after a position, possibly filtered by topic. */
public interface EventRun {

  /** Returns the sequence, which identifies the node that wrote the events. */
  long sequence();

  /** Returns whether this is the writer's own log, and not a replica. */
  boolean isOwn();

  /**
   * Returns whether the writer has no events before the first one either, if this log lacks them.
   * That is false for a replica that may have begun after the writer's oldest event.
   */
  default boolean provesEviction() {
    return isOwn();
  }

  /** Returns the number of the first event. An empty run returns the next number. */
  long from();

  /** Returns the number of the run's last event, or {@code from() - 1} if it is empty. */
  long to();

  /** Returns the number of one of the {@link #events}. */
  default long number(int index) {
    return from() + index;
  }

  /** Returns the number of the last event of the log. */
  long last();

  /** Returns the mark of the event before the first one, if the reader needs it and it exists. */
  default @Nullable Mark previous() {
    return null;
  }

  /** Returns the log's {@linkplain Mark#lineage lineage}; 0 if unknown. */
  default long lineage() {
    return 0;
  }

  /** Decodes the events, with null for a damaged one. Call it only for runs that are used. */
  List<@Nullable Entry> events();
}
