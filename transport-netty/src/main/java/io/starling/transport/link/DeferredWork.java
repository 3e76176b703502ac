package io.starling.transport.link;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Work that arrives in bursts and can wait, such as logins, disconnects and the slices of a replay.
 * It runs in short turns, and the loop polls its sockets between two turns. So a burst delays the
 * messages of established sessions by one turn, however large it is.
 *
 * <p>Tasks run in the order in which they were added. A turn is longer on a loop that has much
 * other work, so that waiting tasks get about a fifth of the loop's time.
 *
 * <p>Threads: belongs to one loop.
 */
public final class DeferredWork {

  /** The shortest turn. It includes the task that exceeds it. */
  static final long TURN_NANOS = 100_000;

  /**
   * Other work gets this many times as long as a turn. A login causes almost three times its own
   * time in other work, so with a smaller factor each turn would lengthen the next.
   */
  static final int OTHER_WORK_FACTOR = 4;

  private final Consumer<Runnable> afterIo;
  private final LongSupplier clock;
  private final Runnable turn = this::turn;
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private boolean isTurnScheduled;
  private long scheduledAt;
  private long previousWait;

  /** The time that {@link #tryRun} has used since the last turn. */
  private long usedNanos;

  /**
   * Creates an empty queue.
   *
   * @param afterIo runs a task after the loop has polled its sockets and flushed its output
   */
  public DeferredWork(Consumer<Runnable> afterIo, LongSupplier clock) {
    this.afterIo = afterIo;
    this.clock = clock;
  }

  /** Runs a task in a later turn. */
  public void add(Runnable task) {
    tasks.addLast(task);
    scheduleTurn();
  }

  /** Runs a task now, unless there is a burst. If this returns false, the caller must defer it. */
  public boolean tryRun(Runnable task) {
    if (!tasks.isEmpty() || usedNanos >= TURN_NANOS) {
      return false;
    }
    long start = clock.getAsLong();
    task.run();
    usedNanos += clock.getAsLong() - start;
    scheduleTurn();
    return true;
  }

  private void scheduleTurn() {
    if (!isTurnScheduled) {
      isTurnScheduled = true;
      scheduledAt = clock.getAsLong();
      afterIo.accept(turn);
    }
  }

  private void turn() {
    long start = clock.getAsLong();
    long length = turnLength(start - scheduledAt);
    usedNanos = 0;
    try {
      for (long now = start; !tasks.isEmpty() && now - start < length; now = clock.getAsLong()) {
        tasks.removeFirst().run();
      }
    } finally {
      isTurnScheduled = false;
      if (!tasks.isEmpty()) {
        scheduleTurn();
      }
    }
  }

  /** Uses the shorter of the last two waits, because a single long one may be a GC pause. */
  private long turnLength(long wait) {
    long otherWork = Math.min(wait, previousWait);
    previousWait = wait;
    return Math.max(TURN_NANOS, otherWork / OTHER_WORK_FACTOR);
  }
}
