package io.starling.router.port;

import io.starling.router.heap.Account;
import io.starling.router.heap.UserTurns;
import io.starling.wamp.uri.Uri;
import java.util.concurrent.CompletableFuture;

/**
 * One holder's access to the {@link MemoryBudget} in one realm. An account is only a handle: it is
 * cheap to create and needs no closing.
 *
 * <p>Threads: safe for all.
 */
public record MemoryAccount(MemoryBudget budget, Uri realm, MemoryHolder holder)
    implements Account {

  /** Returns an account with a budget of its own that never refuses, for tools and tests. */
  public static MemoryAccount unlimited(MemoryHolder holder) {
    return new MemoryBudget(Long.MAX_VALUE, Long.MAX_VALUE).account(MemoryBudget.NO_REALM, holder);
  }

  @Override
  public boolean keep(long bytes) {
    return budget.take(this, bytes);
  }

  @Override
  public void letGo(long bytes) {
    budget.add(this, -bytes);
    budget.serveWaiters();
  }

  /** Returns this account for one user, who can take two thirds of what the other users leave. */
  public Account of(String user) {
    return new OfUser(this, user);
  }

  record OfUser(MemoryAccount shared, String user) implements Account {

    @Override
    public boolean keep(long bytes) {
      return shared.budget.takeFor(this, bytes);
    }

    @Override
    public void letGo(long bytes) {
      shared.budget.addFor(this, -bytes);
      shared.budget.serveWaiters();
    }
  }

  /** Returns an empty reservation, which can grow. */
  public Reservation open() {
    return new Reservation(this, 0);
  }

  /**
   * Reserves memory for one item now.
   *
   * @throws MemoryRefusal if the memory is in use, or if the item exceeds {@link #itemLimit}
   */
  public Reservation reserve(long bytes) {
    if (bytes > itemLimit()) {
      throw budget.tooLarge(this, bytes);
    }
    if (!budget.take(this, bytes)) {
      throw budget.full(this);
    }
    return new Reservation(this, bytes);
  }

  /**
   * Reserves memory for one item as soon as it is free. Users take turns, and each user's waiters
   * are served in order.
   *
   * <p>The future may complete on any thread that releases memory, so its callback should only hand
   * the reservation to the caller's own thread. Cancel the future to stop waiting; if that fails,
   * close the reservation. Do not wait while holding memory that only the waiter would release.
   *
   * @return the reservation; fails with a {@link MemoryRefusal} if the item exceeds {@link
   *     #itemLimit} or the account has too many waiters
   */
  public CompletableFuture<Reservation> reserveWhenFree(String user, long bytes) {
    return bytes > itemLimit()
        ? CompletableFuture.failedFuture(budget.tooLarge(this, bytes))
        : budget.enqueue(this, user, bytes);
  }

  /** Like the other method, for work that belongs to no single user. */
  public CompletableFuture<Reservation> reserveWhenFree(long bytes) {
    return reserveWhenFree(UserTurns.NODE, bytes);
  }

  /** Returns the size of the largest item, in bytes. It does not depend on the current load. */
  public long itemLimit() {
    return budget.itemLimit(holder);
  }
}
