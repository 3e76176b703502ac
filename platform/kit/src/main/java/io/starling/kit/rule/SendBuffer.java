package io.starling.kit.rule;

import io.starling.kit.delivery.BacklogWindow;
import io.starling.kit.outbox.Outbox;
import io.starling.kit.rule.OutgoingEvents.Item;
import io.starling.router.history.api.Place;
import io.starling.router.memory.KeptEvent;
import io.starling.router.port.Reservation;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory of the events in the outbox of one entry.
 *
 * <p>Threads: safe for all.
 */
final class SendBuffer {

  /** A history is read ahead by this many events. */
  private static final int READ_AHEAD = 2000;

  /** A live entry gets this much even if blocked entries have used up the realm's memory budget. */
  private static final long GUARANTEED_BYTES = 256 << 10;

  private final Outbox<Item, Place> outbox;
  private final long capacity;
  private final Reservation memory;
  private final BacklogWindow window;
  private @Nullable Runnable readMore;
  private boolean isClosed;

  /** Creates a buffer that charges live events to {@code memory}, and others to {@code window}. */
  SendBuffer(Outbox<Item, Place> outbox, long capacity, Reservation memory, BacklogWindow window) {
    this.outbox = outbox;
    this.capacity = capacity;
    this.memory = memory;
    this.window = window;
  }

  Outbox<Item, Place> outbox() {
    return outbox;
  }

  BacklogWindow window() {
    return window;
  }

  /** Adds a live event, and returns whether there was room for it. */
  synchronized boolean offer(KeptEvent event, long unixMillis) {
    long size = event.bytes() + event.payload().size(); // With the body of its message.
    long needed = outbox.bytes() + size;
    if (isClosed || outbox.bytes() >= capacity) {
      return false;
    }
    if (needed <= GUARANTEED_BYTES) {
      memory.resize(needed);
    } else if (!memory.tryResize(needed)) {
      return false;
    }
    outbox.add(new Item(event, unixMillis, false), size, null);
    return true;
  }

  /** Runs a task, now or later, when there is room for more durable events. */
  synchronized void whenRoom(Runnable task) {
    readMore = task;
    window.settle(outbox.bytes());
    readIfRoom();
  }

  /** Removes an event that was confirmed or dead-lettered. */
  synchronized void done(Outbox.Entry<Item> entry) {
    outbox.done(entry);
    release(entry);
  }

  /** Drops an event, as {@link Outbox#drop} does. */
  synchronized void drop(Outbox.Entry<Item> entry, Runnable count) {
    outbox.drop(entry, count);
    release(entry);
  }

  private void release(Outbox.Entry<Item> entry) {
    if (entry.message().isDurable()) {
      window.release(entry.message().event().bytes());
      readIfRoom();
    } else {
      memory.resize(outbox.bytes());
    }
  }

  /** Uses a quarter, because encoded bodies double the size and the next page needs room too. */
  private void readIfRoom() {
    Runnable task = readMore;
    if (task != null && !isClosed && outbox.size() < READ_AHEAD && outbox.bytes() < capacity / 4) {
      readMore = null;
      task.run();
    }
  }

  synchronized boolean isClosed() {
    return isClosed;
  }

  /** Releases the memory, and returns how many events were not sent. */
  synchronized long close() {
    isClosed = true;
    memory.close();
    window.close();
    return outbox.close().size();
  }
}
