package io.starling.transport.link;

import java.util.LinkedHashSet;
import org.jspecify.annotations.Nullable;

/**
 * The clients of a loop that have begun a message for which there is no room, in the order in which
 * they go on. While there is none, one of them goes on all the same: if each waited for the others,
 * none would ever finish.
 *
 * <p>Threads: belongs to one loop.
 */
final class RoomQueue {

  private final ReceiveBudget budget;
  private final LinkedHashSet<ReadingLink> waiting = new LinkedHashSet<>();
  private @Nullable ReadingLink favored;

  RoomQueue(ReceiveBudget budget) {
    this.budget = budget;
  }

  /**
   * Lets a link go on although there is no room, or has it wait for {@link ReadingLink#hasRoom}.
   */
  @SuppressWarnings("ReferenceEquality") // A link is equal to itself only.
  boolean letsGoOn(ReadingLink link) {
    if (favored == null) {
      favored = link;
    }
    return favored == link || !waiting.add(link);
  }

  /** Called when a link's message is whole, or the link is gone. */
  @SuppressWarnings("ReferenceEquality")
  void finished(ReadingLink link) {
    if (favored == link) {
      favored = null;
    }
    if (!waiting.isEmpty()) {
      waiting.remove(link);
      callNext();
    }
  }

  /** Returns whether nobody waits. */
  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Lets those go on for whom there is room now. */
  void callNext() {
    while (!waiting.isEmpty() && (favored == null || !budget.isFull())) {
      ReadingLink next = waiting.removeFirst();
      if (budget.isFull()) {
        favored = next;
      }
      next.hasRoom();
    }
  }
}
