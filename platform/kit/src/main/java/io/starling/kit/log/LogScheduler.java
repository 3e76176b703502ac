package io.starling.kit.log;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * The threads, clocks and randomness that a node lends to its logs. A task never runs inside the
 * call that submits it.
 *
 * <p>Threads: safe for all; never waits.
 */
public interface LogScheduler {

  /** Runs a task that writes to the disk. */
  void write(Runnable task);

  /** Like {@link #write}, after a pause. */
  void writeLater(Runnable task, Duration pause);

  /** Runs a task that reads from the disk, unless the node is stopping. */
  void read(Runnable task);

  /**
   * Runs a step of a repair, a scrub or a hand-over. These steps run one at a time.
   *
   * @throws RejectedExecutionException if the node is stopping
   */
  void maintain(Runnable task);

  /** Adds a timeout to a future, and returns it. */
  <T> CompletableFuture<T> withTimeout(CompletableFuture<T> answer, Duration timeout);

  /** Returns a monotonic time, like {@link System#nanoTime}. */
  long nanoTime();

  /** Returns the time by which entries of this retention expire, in milliseconds since 1970. */
  long expiryMillis(Duration retention);

  /** Returns a source of randomness for the calling thread. It must differ between processes. */
  RandomGenerator random();
}
