package io.starling.router.history.api;

import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.Place.Mark;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What one log has of a sequence behind a place: its next events, or those of some topics. */
public interface EventRun {

  /** Tells which node has written the events. */
  long sequence();

  /** Returns whether the log is that of the node which writes the sequence, and no copy. */
  boolean isOwn();

  /**
   * Returns whether the writer has no events before the first one either, if this log lacks them.
   * That is false for a replica that may have begun after the writer's oldest event.
   */
  default boolean provesEviction() {
    return isOwn();
  }

  /** Returns the number of the first event, or of the one that comes next when there is none. */
  long from();

  /** Returns the number of the last event that is read here; one before the first for none. */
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

  /** Reads the events, with null for one that is damaged; only of runs that are used. */
  List<@Nullable Entry> events();
}
