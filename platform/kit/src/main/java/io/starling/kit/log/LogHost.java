package io.starling.kit.log;

import io.starling.router.loop.SimilarLines;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * What the logs of one node share: memory for entries that wait for the disk, and turns for repairs
 * and scrubs.
 *
 * <p>Threads: safe for all; never waits.
 */
public final class LogHost {

  private static final long SCRUB_BYTES_PER_TICK = 4 << 20;

  private final LogScheduler scheduler;
  private final long queuedBytesMax;
  private final long repairRate;
  private final AtomicLong queuedBytes = new AtomicLong();

  /** Counted separately, or two busy nodes would refuse each other's entries. */
  private final AtomicLong receivedBytes = new AtomicLong();

  private final SimilarLines lines = new SimilarLines();
  private final AtomicBoolean isScrubbing = new AtomicBoolean();
  private CompletableFuture<?> lastTurn = CompletableFuture.completedFuture(null);
  private volatile boolean hasSpace = true;
  private volatile boolean isLeaving;
  private volatile boolean isClosingLinks;

  /**
   * Creates a host, which starts nothing.
   *
   * @param queuedBytesMax limits this node's queued messages, and separately the received ones
   * @param repairRate in bytes per second
   */
  public LogHost(LogScheduler scheduler, long queuedBytesMax, long repairRate) {
    this.repairRate = repairRate;
    this.scheduler = scheduler;
    this.queuedBytesMax = queuedBytesMax;
  }

  /** Retries what has failed, and continues repairs and scrubs. Call it once a second. */
  public void tick(List<? extends ReplicatedLog<?>> logs) {
    lines.tick();
    logs.forEach(ReplicatedLog::tick);
    if (isScrubbing.compareAndSet(false, true)) {
      inTurn(() -> CompletableFuture.runAsync(() -> scrub(logs), scheduler::maintain));
    }
  }

  private void scrub(List<? extends ReplicatedLog<?>> logs) {
    try {
      long left = SCRUB_BYTES_PER_TICK;
      for (ReplicatedLog<?> log : logs) {
        left = log.scrub(left);
      }
    } finally {
      isScrubbing.set(false);
    }
  }

  /** Starts a job when the earlier ones have ended, which bounds the load of all repairs. */
  synchronized void inTurn(Supplier<CompletableFuture<?>> job) {
    lastTurn = lastTurn.handle((_, _) -> job).thenComposeAsync(Supplier::get, scheduler::maintain);
  }

  /** Completes after the time that these bytes take at the repair rate. */
  CompletableFuture<?> throttle(long bytes) {
    CompletableFuture<?> elapsed = new CompletableFuture<>();
    scheduler.writeLater(
        () -> elapsed.complete(null), Duration.ofSeconds(bytes).dividedBy(repairRate));
    return elapsed;
  }

  /**
   * Copies all entries on this node to other nodes, so that it can leave its cluster. The first
   * round moves the bulk while entries are still accepted. The node then refuses entries, and the
   * second round moves the rest. Calls must not overlap.
   *
   * @return fails with an {@link IOException} that names a log; the node then accepts entries again
   */
  public CompletableFuture<?> handOver(Supplier<List<? extends ReplicatedLog<?>>> logs) {
    return copyToOthers(logs.get())
        .thenRun(() -> isLeaving = true)
        .thenCompose(_ -> copyToOthers(logs.get()))
        .whenComplete((_, failure) -> isLeaving = failure == null);
  }

  /** Accepts entries again after a finished {@link #handOver}. */
  public void cancelHandOver() {
    isLeaving = false;
  }

  /**
   * Runs one round of a {@link #handOver}, which by itself refuses no entries. A failed log does
   * not stop the others, because the node may be forced to leave.
   */
  public static CompletableFuture<?> copyToOthers(List<? extends ReplicatedLog<?>> logs) {
    CompletableFuture<?> all = CompletableFuture.completedFuture(null);
    for (ReplicatedLog<?> log : logs) {
      CompletableFuture<?> earlier = all;
      all =
          earlier.handle((_, _) -> log).thenCompose(it -> it.handOver()).thenCompose(_ -> earlier);
    }
    return all;
  }

  /** Returns whether the node is leaving its cluster, and so confirms no more entries. */
  public boolean isLeaving() {
    return isLeaving;
  }

  /**
   * Called before a stopping node closes its links. Other nodes then only seem to be missing, so an
   * entry without its replicas is still written, but no longer reported as confirmed.
   */
  public void beforeLinksClose() {
    isClosingLinks = true;
  }

  boolean isClosingLinks() {
    return isClosingLinks;
  }

  /** Sets whether the disk has room for more entries. */
  public void setHasSpace(boolean isFree) {
    hasSpace = isFree;
  }

  /** Returns what {@link #setHasSpace} has set. */
  public boolean hasSpace() {
    return hasSpace;
  }

  /** Returns the size of this node's messages that wait for the disk or for their replicas. */
  public long queuedBytes() {
    return queuedBytes.get();
  }

  LogScheduler scheduler() {
    return scheduler;
  }

  SimilarLines lines() {
    return lines;
  }

  boolean hasRoom() {
    return hasSpace && !isLeaving && queuedBytes.get() < queuedBytesMax;
  }

  /** Adds to the queued bytes; a negative number releases them. */
  void addQueued(long bytes) {
    queuedBytes.addAndGet(bytes);
  }

  /** Reserves memory for entries of another node; returns false if they must be refused. */
  boolean reserveReceived(long bytes) {
    if (hasSpace && receivedBytes.get() < queuedBytesMax) {
      receivedBytes.addAndGet(bytes);
      return true;
    }
    return false;
  }

  void releaseReceived(long bytes) {
    receivedBytes.addAndGet(-bytes);
  }
}
