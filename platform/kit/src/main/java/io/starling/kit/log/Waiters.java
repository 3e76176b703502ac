package io.starling.kit.log;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Counts the messages that have reached a stage, and notifies the callers that wait for a count.
 *
 * <p>Threads: safe for all. Callbacks run without a lock.
 */
final class Waiters {

  private record Waiter(long count, long since, Consumer<@Nullable String> then) {}

  private final Deque<Waiter> waiting = new ArrayDeque<>();
  private long reached;
  private long ticks;

  /**
   * Waits for a count, which must be at least that of the earlier waiters.
   *
   * @return false if it is reached already
   */
  synchronized boolean await(long count, Consumer<@Nullable String> then) {
    if (reached >= count) {
      return false;
    }
    waiting.add(new Waiter(count, ticks, then));
    return true;
  }

  void advance(int count) {
    List<Waiter> served = new ArrayList<>();
    synchronized (this) {
      reached += count;
      while (!waiting.isEmpty() && waiting.getFirst().count <= reached) {
        served.add(waiting.removeFirst());
      }
    }
    served.forEach(waiter -> waiter.then.accept(null));
  }

  /** Makes all waits one tick older. */
  synchronized void tick() {
    ticks++;
  }

  /** Ends all waits with the reason for a delay. */
  void delayAll(String reason) {
    delayAfter(0, reason);
  }

  /** Ends the waits that have lasted for a number of ticks, with the reason for a delay. */
  void delayAfter(int age, String reason) {
    List<Waiter> delayed = new ArrayList<>();
    synchronized (this) {
      while (!waiting.isEmpty() && ticks - waiting.getFirst().since >= age) {
        delayed.add(waiting.removeFirst());
      }
    }
    delayed.forEach(waiter -> waiter.then.accept(reason));
  }
}
