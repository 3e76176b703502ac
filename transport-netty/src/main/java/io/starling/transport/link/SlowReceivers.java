package io.starling.transport.link;

import io.netty.channel.EventLoop;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The clients of one loop for whom something is left when their queue has been flushed. Each may
 * have as much as the limits of a session allow; all together have the {@link SendBudget}. When it
 * is exceeded those with most are ended first.
 *
 * <p>What is queued is an upper bound of the memory that it takes, since clients share frames. How
 * much it really is, is found out only when there seems to be too much.
 *
 * <p>Threads: confined to its loop, but for {@link #lookSoon}.
 */
final class SlowReceivers {

  /** What is less is about to leave. */
  static final long LITTLE = 4 << 10;

  /** A client with a queue. */
  interface Receiver {

    /** Returns the octets that are queued. */
    long queuedBytes();

    /** Returns the memory that they take: of what several clients share, this one's part. */
    long queuedMemory();

    /** Others need the memory: ends the session, and the connection at once. */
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
   * Notes what is queued for a client now.
   *
   * @param octets zero when it has gone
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

  /** Lets the loop look for clients that are too slow; from any thread. */
  void lookSoon() {
    if (looksSoon.compareAndSet(false, true)) {
      execute(this::measure);
    }
  }

  private void execute(Runnable work) {
    try {
      eventLoop.execute(work);
    } catch (RejectedExecutionException stopped) {
      // All connections are gone, too.
    }
  }

  /** Other loops do so, too, and may find that there is not too much. */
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
