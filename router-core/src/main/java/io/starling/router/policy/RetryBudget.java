package io.starling.router.policy;

import io.starling.router.policy.CallPolicy.Retries;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * Limits a policy's retries on this node to a share of its calls. It counts both in the current
 * period and the one before it.
 *
 * <p>A lost callee takes all its calls with it at once, and moving them adds no load. Such retries
 * therefore have an allowance of their own: the number of calls that were running at the loss. Only
 * callees that keep getting lost use it up.
 *
 * <p>Threads: safe for all. A call takes the lock only when it starts a new period.
 */
public final class RetryBudget {

  /** Why a call needs another callee. */
  public enum Cause {
    /** Its callee, or the callee's node, is gone. */
    LOSS,
    /** Its callee has returned it. */
    REFUSAL
  }

  private static final int PERIOD_SECONDS = 5;
  private static final long PERIOD = TimeUnit.SECONDS.toNanos(PERIOD_SECONDS);

  private final LongAdder calls = new LongAdder();
  private final LongAdder open = new LongAdder();
  private volatile long period = Long.MIN_VALUE;
  private long earlierCalls;
  private long retries;
  private long earlierRetries;
  private long moves;
  private long earlierMoves;

  /** The peak number of running calls when a callee was lost in this period. */
  private long mostRunning;

  private long earlierMostRunning;

  RetryBudget() {}

  /** Counts a new call. */
  public void callBegan(long now) {
    if (Math.floorDiv(now, PERIOD) > period) {
      advance(now);
    }
    calls.increment();
    open.increment();
  }

  /** Counts the end of a call. */
  public void callEnded() {
    open.decrement();
  }

  /** Returns the number of calls that have begun and not ended. */
  public long openCalls() {
    return open.sum();
  }

  /** Takes one retry from the budget, if it has one. */
  synchronized boolean take(Retries limits, long now) {
    advance(now);
    // Long calls began before both periods, and must still be able to move.
    long base = Math.max(calls.sum() + earlierCalls, open.sum());
    long allowed =
        2L * PERIOD_SECONDS * limits.minPerSecond() + base * limits.budgetPercent() / 100;
    if (retries + earlierRetries >= allowed) {
      return false;
    }
    retries++;
    return true;
  }

  /**
   * Takes one retry from the allowance for lost callees, if it has one.
   *
   * @param waiting the number of open calls that no callee has
   */
  synchronized boolean takeAfterLoss(int waiting, long now) {
    advance(now);
    mostRunning = Math.max(mostRunning, open.sum() - waiting);
    if (moves + earlierMoves >= Math.max(mostRunning, earlierMostRunning)) {
      return false;
    }
    moves++;
    return true;
  }

  private synchronized void advance(long now) {
    long current = Math.floorDiv(now, PERIOD);
    if (current > period) {
      boolean isNext = current == period + 1;
      long ended = calls.sumThenReset();
      earlierCalls = isNext ? ended : 0;
      earlierRetries = isNext ? retries : 0;
      earlierMoves = isNext ? moves : 0;
      earlierMostRunning = isNext ? mostRunning : 0;
      retries = 0;
      moves = 0;
      mostRunning = 0;
      period = current;
    }
  }
}
