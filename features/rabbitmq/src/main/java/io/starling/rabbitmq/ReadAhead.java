package io.starling.rabbitmq;

import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Divides memory among all {@link Inbox inboxes} of a node. Together they get half of what one
 * realm's bridges can use, so that a backlog leaves room for outgoing events. Each inbox gets half
 * of what the others leave, so that blocked entries do not stop the rest.
 *
 * <p>Threads: safe for all.
 */
final class ReadAhead {

  /** The smallest {@code rabbitmq.buffer}. */
  private static final long GUARANTEED_BYTES = 64 << 10;

  private final long size;
  private final long entryMax;
  private final AtomicLong used = new AtomicLong();

  ReadAhead(MemoryBudget budget, long entryMax) {
    this.size = budget.limit(MemoryHolder.BRIDGES) / 2;
    this.entryMax = entryMax;
  }

  /** Returns whether an inbox that holds some bytes can take more. */
  boolean hasRoom(long held, long more) {
    return held + more <= Math.clamp((size - used.get() + held) / 2, GUARANTEED_BYTES, entryMax);
  }

  void add(long bytes) {
    used.addAndGet(bytes);
  }
}
