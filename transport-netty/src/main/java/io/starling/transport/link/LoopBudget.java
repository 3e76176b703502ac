package io.starling.transport.link;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Bounds what a loop inflates, and takes apart of batches, without a look at I/O: a client can make
 * a thousand times as much of that as it sends. Links that come to it later leave what they have
 * read, and go on one after the other in the next turns.
 *
 * <p>Threads: belongs to one loop.
 */
final class LoopBudget {

  /** A few milliseconds of work. The message that passes it is still handled. */
  static final int OCTETS_MAX = 1 << 20;

  private final Consumer<Runnable> later;
  private final Runnable next = this::next;
  private final Deque<ReadingLink> resting = new ArrayDeque<>();
  private int octets;
  private boolean isNextAsked;

  /**
   * Makes the first turn.
   *
   * @param later runs something behind the next look at I/O
   */
  LoopBudget(Consumer<Runnable> later) {
    this.later = later;
  }

  /** Octets were inflated, or taken out of a batch. */
  void add(int more) {
    octets += more;
    if (isOver()) {
      askForNext();
    }
  }

  /** Returns whether the rest has to wait for the next turn. */
  boolean isOver() {
    return octets >= OCTETS_MAX;
  }

  /** Schedules {@link ReadingLink#goOn} for one of the next turns. */
  void await(ReadingLink link) {
    resting.addLast(link);
    askForNext();
  }

  /**
   * Lets a link go on before all others: it holds an inflated message, and while it does no other
   * one is inflated.
   */
  void awaitFirst(ReadingLink link) {
    resting.addFirst(link);
    askForNext();
  }

  private void askForNext() {
    if (!isNextAsked) {
      isNextAsked = true;
      later.accept(next);
    }
  }

  private void next() {
    isNextAsked = false;
    octets = 0;
    for (int left = resting.size(); left > 0 && !isOver(); left--) {
      resting.removeFirst().goOn();
    }
    if (!resting.isEmpty()) {
      askForNext();
    }
  }
}
