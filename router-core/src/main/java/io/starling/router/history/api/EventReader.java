package io.starling.router.history.api;

import io.starling.router.memory.KeptEvent;
import io.starling.router.port.PageGate;
import io.starling.router.port.Passage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A reader of a durable topic inside the node. It gets the stored events of all nodes and then the
 * new ones, but never more than it has asked for.
 *
 * <p>Threads: called by one loop thread at a time, which it must not block.
 */
public interface EventReader {

  /** Returns the gate that admits each page before {@link #take}, or null to admit all. */
  default @Nullable PageGate pageGate() {
    return null;
  }

  /** Called before any event with the start position, from which to resume after a restart. */
  default void begins(Place place) {}

  /**
   * Receives the next events. Each node's events are in order.
   *
   * @param proceed requests more events; may be called later, from any thread
   */
  void take(List<PlacedEvent> events, Runnable proceed);

  /**
   * Returns what will happen to an event of the next {@link #take}, or null if the reader only
   * inspects events. It is called only while the realm is traced.
   */
  default @Nullable Passage passage(KeptEvent event) {
    return null;
  }

  /** Called when it has all its events up to a position, and the others were of other topics. */
  default void passed(Place place) {}

  /** Called when it has received all stored events. */
  default void caughtUp() {}

  /**
   * Called when its position was translated to another history, or rewound because a log was
   * restored from an older state. All events after the new position follow, and their numbers may
   * equal those of earlier events.
   */
  default void moved(Place place) {}

  /** Called with the number of events that were evicted unread. Later events follow. */
  void missed(long events);

  /**
   * Like {@link #missed(long)}, with the position after the missed events. A later event of the
   * reader's topic that is not delivered was erased.
   */
  default void missed(long events, Place end) {
    missed(events);
  }

  /** Called when reading fails, such as for a topic without a durable history. It is retried. */
  void waits(String reason);
}
