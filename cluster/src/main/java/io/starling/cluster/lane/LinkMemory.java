package io.starling.cluster.lane;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The direct memory for waiting frames in one direction, over all links of a node. It counts the
 * capacity of their buffers. A queue can take three quarters of what the others leave.
 *
 * <p>Threads: safe for all.
 */
public final class LinkMemory {

  private static final int HEAP_DIVISOR = 6;
  private static final int GUARANTEE_DIVISOR = 256;

  private final long size;
  private final AtomicLong used = new AtomicLong();

  LinkMemory(long size) {
    this.size = size;
  }

  /** Returns the memory for a node with this heap size, which also limits direct memory. */
  public static LinkMemory forHeap(long heap) {
    return new LinkMemory(heap / HEAP_DIVISOR);
  }

  /** Charges bytes, or releases them if the number is negative. */
  void add(long bytes) {
    used.addAndGet(bytes);
  }

  long used() {
    return used.get();
  }

  /** Returns whether a queue may grow. Small queues share a reserve of a further quarter. */
  boolean admits(long queued, long more) {
    long now = used.get();
    return queued + more <= (size - now + queued) / 4 * 3
        || (isSmall(queued + more) && now < size + size / 4);
  }

  /** Like {@link #admits}, for a message that may take all that is left, and a further eighth. */
  boolean admitsToReserve(long queued, long more) {
    return used.get() + more <= size + size / 8 || admits(queued, more);
  }

  boolean isSmall(long queued) {
    return queued <= size / GUARANTEE_DIVISOR;
  }

  boolean isFull() {
    return used.get() > size;
  }

  /** Only messages that cannot be refused get this far. */
  boolean isExhausted() {
    return used.get() > size + size / 2;
  }
}
