package io.starling.router.port;

import java.util.function.LongConsumer;

/**
 * Memory that is charged to a {@link MemoryAccount} until the reservation is closed.
 *
 * <p>A reservation is also the memory argument of a payload reader: {@link #accept} uses up the
 * reserved bytes first and then grows the reservation.
 *
 * <p>Threads: one thread at a time resizes it; any thread may close it, also repeatedly.
 */
public final class Reservation implements LongConsumer, AutoCloseable {

  /** Parsing grows a reservation in steps, so that it rarely takes the budget's lock. */
  private static final long STEP_MIN = 1 << 10;

  private static final long STEP_MAX = 64 << 10;

  private final MemoryAccount account;
  private volatile long bytes;
  private long parsed;
  private boolean isClosed;

  Reservation(MemoryAccount account, long bytes) {
    this.account = account;
    this.bytes = bytes;
  }

  /** Returns the reserved bytes. */
  public long bytes() {
    return bytes;
  }

  /**
   * Charges a value that is about to be parsed.
   *
   * @throws MemoryRefusal if the memory is in use, or if the values exceed the item limit
   */
  @Override
  public void accept(long more) {
    long needed = parsed + more;
    if (needed > bytes) {
      long limit = account.itemLimit();
      if (needed > limit) {
        throw account.budget().tooLarge(account, needed);
      }
      if (!tryResize(Math.min(limit, needed + Math.clamp(needed, STEP_MIN, STEP_MAX)))) {
        throw account.budget().full(account);
      }
    }
    parsed = needed;
  }

  /**
   * Changes the size if the budget has room. Shrinking always succeeds. The item limit does not
   * apply, so one reservation can cover a whole collection.
   *
   * @return false if the size is unchanged because there is no room or the reservation is closed
   */
  public boolean tryResize(long size) {
    return change(size, false);
  }

  /** Returns whether the budget has room for more bytes at present. It counts no refusal. */
  public boolean canGrow(long more) {
    return account.budget().hasRoom(account, more);
  }

  /**
   * Changes the size even if that overdraws the budget. Use it to correct an estimate once the data
   * is in memory. An overdrawn realm gets no more memory until it has released the excess.
   */
  public void resize(long size) {
    change(size, true);
  }

  private boolean change(long size, boolean mayOverdraw) {
    long growth;
    synchronized (this) {
      if (isClosed) {
        return false;
      }
      growth = size - bytes;
      if (growth <= 0 || mayOverdraw) {
        account.budget().add(account, growth);
      } else if (!account.budget().take(account, growth)) {
        return false;
      }
      bytes = size;
    }
    if (growth < 0) {
      account.budget().serveWaiters();
    }
    return true;
  }

  /** Releases the memory. */
  @Override
  public void close() {
    long released;
    synchronized (this) {
      released = bytes;
      bytes = 0;
      isClosed = true;
    }
    if (released > 0) {
      account.budget().add(account, -released);
      account.budget().serveWaiters();
    }
  }
}
