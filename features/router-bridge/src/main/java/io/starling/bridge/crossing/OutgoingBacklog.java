package io.starling.bridge.crossing;

import io.starling.client.Subscription;
import io.starling.kit.delivery.BacklogWindow;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The events that one connection has read from local histories, and that have not crossed yet. It
 * keeps the connection's lease equal to their size.
 *
 * <p>Threads: safe for all.
 */
public final class OutgoingBacklog {

  private record Entry(Subscription subscription, EventSender sender) {}

  private final BacklogWindow window;
  private final Executor loop;
  private final List<Entry> entries = new CopyOnWriteArrayList<>();
  private final AtomicBoolean isSettling = new AtomicBoolean();

  /** Creates an empty backlog. The router admits and delivers a page in one task of the loop. */
  public OutgoingBacklog(BacklogWindow window, Executor loop) {
    this.window = window;
    this.loop = loop;
  }

  /** Adds a durable entry that has subscribed. */
  void add(Subscription subscription, EventSender sender) {
    entries.removeIf(earlier -> !earlier.subscription.isActive());
    entries.add(new Entry(subscription, sender));
    sender.onRelease(
        () -> {
          window.progressed();
          settle();
        });
  }

  /** Returns the size of the events that are not in an outbox yet. */
  public long waitingBytes() {
    long bytes = 0;
    for (Entry entry : entries) {
      bytes += entry.subscription.waitingBytes();
    }
    return bytes;
  }

  /** Corrects the lease soon. */
  public void settle() {
    if (!entries.isEmpty() && isSettling.compareAndSet(false, true)) {
      loop.execute(
          () -> {
            isSettling.set(false);
            // In this order, an event that moves to its outbox is never overlooked.
            long waiting = waitingBytes();
            window.settle(waiting + entries.stream().mapToLong(it -> it.sender.bytes()).sum());
          });
    }
  }
}
