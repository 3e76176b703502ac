package io.starling.router.loop;

import io.starling.router.heap.NodeMemory;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A node's memory for subscriptions, registrations and open calls. Loops reserve it in portions
 * ({@link RoutingShare}).
 *
 * <p>Threads: safe for all.
 */
public final class RoutingMemory {

  /** The loops' unused reservations total at most an eighth of the size. */
  private static final int IDLE_PART = 8;

  private static final long PORTION_MAX = 256 << 10;

  private final NodeMemory.Pool pool;
  private final long size;
  private final long portion;
  private final AtomicLong free;

  /**
   * Creates a routing memory in a pool of its own.
   *
   * @param size in bytes
   * @param loops the number of loops that share it
   */
  public RoutingMemory(long size, int loops) {
    this(NodeMemory.separatePool(size), loops);
  }

  /** Creates the routing memory in a pool of the node. */
  public RoutingMemory(NodeMemory.Pool pool, int loops) {
    this.pool = pool;
    this.size = pool.size();
    this.portion = Math.min(size / (2L * IDLE_PART * loops), PORTION_MAX);
    this.free = new AtomicLong(size);
  }

  /** Returns the total size, in bytes. */
  long size() {
    return size;
  }

  /** Returns the bytes that a loop reserves at a time. */
  long portion() {
    return portion;
  }

  /** Returns the bytes that loops can still reserve. */
  long free() {
    return Math.max(0, pool.limit() - taken());
  }

  /** Returns the bytes that loops have taken, whether they use them or not. */
  public long taken() {
    return size - free.get();
  }

  /** Takes all of the bytes, or none. */
  boolean take(long bytes) {
    while (true) {
      long present = free.get();
      if (present < bytes) {
        return false;
      }
      if (free.compareAndSet(present, present - bytes)) {
        pool.add(bytes);
        return true;
      }
    }
  }

  void giveBack(long bytes) {
    free.addAndGet(bytes);
    pool.add(-bytes);
  }
}
