package io.starling.cli.bench;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * An optional limit on the number of a load's operations. Safe for all threads.
 *
 * <p>Each operation that is taken must be given back or reported as ended, whatever its outcome.
 */
final class Budget {
  private final boolean isLimited;
  private final AtomicLong left;
  private final AtomicLong running;
  private final CompletableFuture<@Nullable Void> spent = new CompletableFuture<>();

  /** A count of 0 means no limit. */
  Budget(long count) {
    this.isLimited = count > 0;
    this.left = new AtomicLong(count);
    this.running = new AtomicLong(count);
  }

  /** Takes an operation; false when none is left. */
  boolean take() {
    return !isLimited || left.getAndUpdate(count -> count == 0 ? 0 : count - 1) > 0;
  }

  /** Gives back an operation that was taken but not started. */
  void giveBack() {
    if (isLimited) {
      left.incrementAndGet();
    }
  }

  /** Counts finished operations. */
  void ended(int count) {
    if (isLimited && running.addAndGet(-count) == 0) {
      spent.complete(null);
    }
  }

  /** Completes when all operations have ended; never without a limit. */
  CompletableFuture<@Nullable Void> spent() {
    return spent;
  }
}
