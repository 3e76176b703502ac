package io.starling.cluster.lane;

import java.util.concurrent.atomic.AtomicLong;

/**
 * One direction's view of the direct memory for waiting frames, over all links of a node. It counts
 * the capacity of their buffers. A queue can take three quarters of what the others leave.
 *
 * <p>Both directions share one pool, but a quarter of it always remains for each. Otherwise two
 * nodes with full sending queues could not receive, and so could never empty each other's queues.
 *
 * <p>Threads: safe for all.
 */
public final class LinkMemory {

  private static final int GUARANTEE_DIVISOR = 256;

  private final long size;
  private final AtomicLong used;
  private final AtomicLong usedByOpposite;

  LinkMemory(long size) {
    this(size, new AtomicLong(), new AtomicLong());
  }

  private LinkMemory(long size, AtomicLong used, AtomicLong usedByOpposite) {
    this.size = size;
    this.used = used;
    this.usedByOpposite = usedByOpposite;
  }

  /** Returns the other direction's view of this pool. */
  LinkMemory opposite() {
    return new LinkMemory(size, usedByOpposite, used);
  }

  /** Charges bytes, or releases them if the number is negative. */
  void add(long bytes) {
    used.addAndGet(bytes);
  }

  /** Returns the bytes of this direction. */
  long used() {
    return used.get();
  }

  /** Returns what this direction can still take; negative if it has overdrawn the pool. */
  private long free() {
    return size - used.get() - Math.min(usedByOpposite.get(), size / 4 * 3);
  }

  /** Returns whether a queue may grow. Small queues share a reserve of a further quarter. */
  boolean admits(long queued, long more) {
    long free = free();
    return queued + more <= (free + queued) / 4 * 3 || (isSmall(queued + more) && free > -size / 4);
  }

  /** Like {@link #admits}, for a message that may take seven eighths of what the others leave. */
  boolean admitsLate(long queued, long more) {
    return queued + more <= (free() + queued) / 8 * 7 || admits(queued, more);
  }

  /** Like {@link #admits}, for a message that may take all that is left, and half the reserve. */
  boolean admitsToReserve(long queued, long more) {
    return more <= free() + size / 8 || admits(queued, more);
  }

  boolean isSmall(long queued) {
    return queued <= size / GUARANTEE_DIVISOR;
  }

  boolean isFull() {
    return free() < 0;
  }

  /** Returns whether usage exceeds 150%, which only messages that cannot be refused can cause. */
  boolean isExhausted() {
    return used.get() > size + size / 2;
  }
}
