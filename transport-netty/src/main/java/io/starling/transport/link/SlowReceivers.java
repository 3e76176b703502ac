package io.starling.transport.link;

import io.netty.channel.EventLoop;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A loop's clients that still have queued output after a flush. Each is bounded by the session
 * limits, and all together by the {@link SendBudget}. Above that, the clients with the largest
 * queues are disconnected first.
 *
 * <p>The queued bytes are an upper bound for the memory, because clients share frames. The real
 * memory is measured only when the budget seems exceeded.
 *
 * <p>Threads: confined to its loop, except for {@link #lookSoon}.
 */
final class SlowReceivers {

  /** Queues up to this size are ignored, because they are about to be sent. */
  static final long LITTLE = 4 << 10;

  /** A client with a queue. */
  interface Receiver {

    long queuedBytes();

    /** Returns the queue's memory, with only this client's share of shared frames. */
    long queuedMemory();

    /** Ends the session and closes the connection at once, to free its memory. */
    void tooSlow();
  }

  private static final class Queue {
    private long octets;
    private long memory;

    long memory() {
      return memory;
    }
  }

  final OutputBurst burst;

  private final EventLoop eventLoop;
  private final SendBudget budget;
  private final Map<Receiver, Queue> queues = new HashMap<>();
  private final AtomicBoolean looksSoon = new AtomicBoolean();
  private long taken;

  SlowReceivers(EventLoop eventLoop, SendBudget budget) {
    this.eventLoop = eventLoop;
    this.budget = budget;
    this.burst = new OutputBurst(this::execute, budget);
    budget.add(this);
  }

  /**
   * Records a client's current queue size.
   *
   * @param octets zero if it has disconnected
   */
  void note(Receiver receiver, long octets) {
    if (octets <= LITTLE) {
      forget(receiver);
      return;
    }
    Queue queue = queues.computeIfAbsent(receiver, _ -> new Queue());
    long more = octets - queue.octets;
    queue.octets = octets;
    take(queue, more > 0 ? queue.memory + more : Math.min(queue.memory, octets));
    if (more > 0 && budget.isFull()) {
      budget.relieve();
    }
  }

  private void forget(Receiver receiver) {
    Queue queue = queues.isEmpty() ? null : queues.remove(receiver);
    if (queue != null) {
      take(queue, 0);
    }
  }

  private void take(Queue queue, long memory) {
    long more = memory - queue.memory;
    queue.memory = memory;
    taken += more;
    budget.take(more);
  }

  /** Schedules a check for slow clients; from any thread. */
  void lookSoon() {
    if (looksSoon.compareAndSet(false, true)) {
      execute(this::measure);
    }
  }

  private void execute(Runnable work) {
    try {
      eventLoop.execute(work);
    } catch (RejectedExecutionException stopped) {
      // The loop has stopped, and has closed its connections.
    }
  }

  /** Measures the real memory. Other loops do too, so the budget may turn out not to be full. */
  private void measure() {
    for (Receiver receiver : List.copyOf(queues.keySet())) {
      if (receiver.queuedBytes() <= LITTLE) {
        forget(receiver);
      }
    }
    queues.forEach((receiver, queue) -> take(queue, receiver.queuedMemory()));
    execute(this::endSlowest);
  }

  private void endSlowest() {
    looksSoon.set(false);
    if (!budget.isFull()) {
      return;
    }
    List<Receiver> slowest =
        queues.entrySet().stream()
            .sorted(Map.Entry.comparingByValue(Comparator.comparingLong(Queue::memory).reversed()))
            .map(Map.Entry::getKey)
            .toList();
    for (Receiver receiver : slowest) {
      if (!budget.isTooMuch(taken)) {
        return;
      }
      forget(receiver);
      receiver.tooSlow();
    }
  }
}
