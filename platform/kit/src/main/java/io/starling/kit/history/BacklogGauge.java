package io.starling.kit.history;

import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The recent size of some backlogs, for metrics, which must not wait for a disk. Reading the gauge
 * starts a new count, so it costs nothing while no metrics are collected.
 *
 * <p>Threads: safe for all.
 */
public final class BacklogGauge {

  private static final Duration PERIOD_MIN = Duration.ofSeconds(5);

  private volatile Pending latest = Pending.NONE;
  private long startedAt = System.nanoTime() - PERIOD_MIN.toNanos();

  /** Creates a gauge that shows no backlog until its first count has finished. */
  public BacklogGauge() {}

  /** Counts backlogs concurrently, and adds the results. */
  public static CompletableFuture<Pending> sum(Collection<Backlog> backlogs) {
    return backlogs.stream()
        .map(Backlog::count)
        .reduce(
            CompletableFuture.completedFuture(Pending.NONE),
            (one, other) -> one.thenCombine(other, Pending::plus));
  }

  /** Returns the result of the latest count, and starts the next count if it is due. */
  public synchronized Pending read(Supplier<Collection<Backlog>> backlogs) {
    if (System.nanoTime() - startedAt >= PERIOD_MIN.toNanos()) {
      startedAt = System.nanoTime();
      CompletableFuture<?> _ = sum(backlogs.get()).thenAccept(pending -> latest = pending);
    }
    return latest;
  }
}
