package io.starling.events;

import io.starling.router.port.Outlet.Failure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * How many events have come so far, with those who wait for one of them.
 *
 * <p>Threads: safe for all. Who waits is called without a lock.
 */
final class Progress {

  /** Somebody who waits for so many events. */
  private record Waiting(long events, Consumer<@Nullable Failure> then) {}

  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private long reached;

  /**
   * Waits for so many events.
   *
   * @param events no less than who waits already
   * @return false when they have come
   */
  synchronized boolean await(long events, Consumer<@Nullable Failure> then) {
    if (reached >= events) {
      return false;
    }
    waiting.add(new Waiting(events, then));
    return true;
  }

  /** Some more have come. */
  void add(int events) {
    List<Waiting> served = new ArrayList<>();
    synchronized (this) {
      reached += events;
      while (!waiting.isEmpty() && waiting.getFirst().events <= reached) {
        served.add(waiting.removeFirst());
      }
    }
    served.forEach(one -> one.then.accept(null));
  }

  /** Tells all who wait that it will take longer. */
  void disappoint(Failure failure) {
    List<Waiting> disappointed;
    synchronized (this) {
      disappointed = List.copyOf(waiting);
      waiting.clear();
    }
    disappointed.forEach(one -> one.then.accept(failure));
  }
}
