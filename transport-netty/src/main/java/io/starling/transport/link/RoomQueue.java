package io.starling.transport.link;

import java.util.LinkedHashSet;
import org.jspecify.annotations.Nullable;

/**
 * A loop's queue of links that wait for memory to finish a message. Even when the budget is full,
 * one link keeps reading. Otherwise they would all wait for each other forever.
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

  /** Lets a link read despite the full budget, or queues it until {@link ReadingLink#hasRoom}. */
  @SuppressWarnings("ReferenceEquality") // Identity is intended.
  boolean letsGoOn(ReadingLink link) {
    if (favored == null) {
      favored = link;
    }
    return favored == link || !waiting.add(link);
  }

  /** Called when a link's message is complete, or the link has closed. */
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

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Resumes as many waiting links as the budget allows. */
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
