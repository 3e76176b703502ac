package io.starling.router.history.api;

import io.starling.router.port.PageGate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the events of a durable topic for the node itself, from all nodes: first those that are
 * there, then those that come. It is never given more than it has asked for.
 *
 * <p>Threads: called by one thread at a time, that of a loop, which it must not block.
 */
public interface EventReader {

  /** Returns what admits each page before {@link #take} gets it; null to take every page. */
  default @Nullable PageGate pageGate() {
    return null;
  }

  /** Is told where it begins, before any event: to go on from there after a restart. */
  default void begins(Place place) {}

  /**
   * Takes the next events: those of one node in their order.
   *
   * @param proceed has the next ones come; may be called later, from any thread
   */
  void take(List<PlacedEvent> events, Runnable proceed);

  /** Is told that it has been given all its events up to a place: the rest has other topics. */
  default void passed(Place place) {}

  /** Is told that it has been given all events that are stored now. */
  default void caughtUp() {}

  /**
   * Is told that its position was translated to another history, or rewound because a log was
   * restored from an older state. All events after the new position follow, and their numbers may
   * equal those of earlier events.
   */
  default void moved(Place place) {}

  /** Is told how many events were forgotten before it could read them; later ones follow. */
  void missed(long events);

  /**
   * Like {@link #missed(long)}, with the position after the missed events. A later event of the
   * reader's topic that is not delivered was erased.
   */
  default void missed(long events, Place end) {
    missed(events);
  }

  /**
   * Is told why nothing can be read now, such as a topic without a durable history; it is tried
   * again.
   */
  void waits(String reason);
}
