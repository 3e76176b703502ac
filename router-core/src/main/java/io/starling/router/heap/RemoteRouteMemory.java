package io.starling.router.heap;

/**
 * The memory of one realm's subscriptions and registrations on other nodes.
 *
 * <p>A node cannot refuse such a route, because its client would silently miss messages. Instead,
 * it refuses its own clients while the realm's share is full. All nodes hold all routes and do the
 * same, so a realm's routes are bounded in a cluster of any size.
 *
 * <p>Threads: safe for all.
 */
public final class RemoteRouteMemory {

  private final NodeMemory.Pool pool;
  private volatile long bytes;
  private boolean isReleased;

  public RemoteRouteMemory(NodeMemory.Pool pool) {
    this.pool = pool;
  }

  /** Charges bytes, or releases them if the number is negative. */
  public synchronized void add(long more) {
    if (!isReleased) {
      bytes += more;
      pool.add(more);
    }
  }

  /** Returns the charged bytes. */
  public long bytes() {
    return bytes;
  }

  /** Returns whether the realm has exceeded its share of the pool. */
  public boolean isFull() {
    return !pool.isWithinShare(bytes);
  }

  /** Releases all memory and ignores later changes, because the realm was deleted. */
  public synchronized void release() {
    add(-bytes);
    isReleased = true;
  }
}
