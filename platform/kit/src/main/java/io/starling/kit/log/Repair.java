package io.starling.kit.log;

import io.starling.router.port.RemoteNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Rebuilds replicas that were lost with a disk, or that have left the cluster with their node. The
 * {@link Replicator} cannot, because it only looks ahead and ends with its node.
 *
 * <p>A disk is lost only with its process. So whenever the cluster is whole and consists of other
 * processes than before, each node asks for the entries that it has, and sends those that too few
 * nodes have. An offline node usually returns with its disk, so it causes a repair only on
 * {@linkplain #request request}.
 *
 * <p>Threads: safe for all. {@link #tick} never waits; the rest runs in {@link
 * LogScheduler#maintain}.
 */
final class Repair {

  private static final Logger LOG = LoggerFactory.getLogger(Repair.class);

  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** A node that joins or leaves refuses replicas for a few seconds. */
  private static final int FAILURES_UNTIL_WARNING = 10;

  /**
   * A repair stays valid while these are unchanged.
   *
   * @param discovered see {@link LocalLogs#discoveredReplicas}
   */
  private record Cluster(Set<UUID> processes, int copies, ZoneRule zones, int discovered) {}

  private final LogContext context;
  private final Replicator replicator;
  private final KnownHolders holders;
  private final AtomicInteger failures = new AtomicInteger();
  private final AtomicBoolean isWorking = new AtomicBoolean();
  private final AtomicBoolean isRepairingEnded = new AtomicBoolean();

  private volatile @Nullable Cluster seen;
  private volatile @Nullable Cluster repaired;
  private volatile @Nullable Cluster failed;
  private volatile long nextAttempt;
  private volatile boolean lacksReplicas;
  private volatile boolean isRequested;

  /** The processes for which this node has no surplus replicas. */
  private volatile Set<UUID> tidied = Set.of();

  Repair(LogContext context, Replicator replicator, KnownHolders holders) {
    this.context = context;
    this.replicator = replicator;
    this.holders = holders;
    this.nextAttempt = context.scheduler().nanoTime();
  }

  /** Returns whether entries were found on too few nodes, and are not on enough yet. */
  boolean lacksReplicas() {
    return lacksReplicas;
  }

  /** Makes one attempt due, with the nodes that are reachable then. */
  void request() {
    isRequested = true;
  }

  /** Starts an attempt if one is due. */
  void tick() {
    List<RemoteNode> others = context.network().reachable();
    repairEnded(others);
    Set<UUID> processes = others.stream().map(RemoteNode::process).collect(Collectors.toSet());
    LogPolicy policy = context.policy();
    Cluster cluster =
        new Cluster(
            processes, policy.copies(), policy.zones(), context.local().discoveredReplicas());
    Cluster done = repaired;
    if (done != null && !done.processes.containsAll(processes)) {
      repaired = null; // A new node may take replicas, and be gone before the cluster is whole.
    }
    Cluster before = seen;
    seen = context.network().isWhole() ? cluster : null;
    // A link closes just before the cluster counts as incomplete, so two ticks have to agree.
    boolean isSettled = cluster.equals(before) && cluster.equals(seen);
    boolean isWanted = isRequested || (isSettled && !cluster.equals(repaired));
    boolean isDue = context.scheduler().nanoTime() - nextAttempt >= 0;
    if (isWanted && isDue && isWorking.compareAndSet(false, true)) {
      isRequested = false;
      repaired = null;
      context.host().inTurn(() -> attempt(cluster, others));
    }
  }

  /** Deletes the {@link Surplus} if the reachable nodes have changed. Call it once a minute. */
  void tidy() {
    List<RemoteNode> others = context.network().reachable();
    Set<UUID> processes = others.stream().map(RemoteNode::process).collect(Collectors.toSet());
    if (!processes.equals(tidied) && isWorking.compareAndSet(false, true)) {
      context
          .host()
          .inTurn(
              () ->
                  new Surplus(context, others)
                      .delete()
                      .thenAccept(isFinal -> tidied = isFinal ? processes : Set.of())
                      .whenComplete((_, _) -> isWorking.set(false)));
    }
  }

  /**
   * Replicates the own sequences that ended with unconfirmed entries. Confirmations wait for this,
   * so it waits neither for a whole cluster nor for its turn. The next tick repeats a failed pass.
   */
  private void repairEnded(List<RemoteNode> others) {
    Set<Long> ended = replicator.endedSequences();
    if (ended.isEmpty() || !isRepairingEnded.compareAndSet(false, true)) {
      return;
    }
    LogPolicy policy = context.policy();
    int replicas = policy.isStrict() ? policy.copies() - 1 : 0;
    int inOtherZone = policy.zones() == ZoneRule.STRICT ? 1 : 0;
    Executor steps = context.scheduler()::maintain;
    CompletableFuture<?> _ =
        CompletableFuture.completedFuture(null)
            .thenComposeAsync(_ -> replicate(ended, others, replicas), steps)
            .thenComposeAsync(_ -> replicate(ended, inOtherZones(others), inOtherZone), steps)
            .thenRun(() -> replicator.repaired(ended))
            .whenComplete((_, _) -> isRepairingEnded.set(false));
  }

  private CompletableFuture<?> replicate(Set<Long> sequences, List<RemoteNode> to, int wanted) {
    if (wanted == 0) {
      return CompletableFuture.completedFuture(null);
    }
    RepairPass pass = RepairPass.ofRepair(context, to, holders, wanted, () -> {});
    return pass.replicate(() -> rangesOf(context.local().ended(sequences)))
        .thenRun(pass::requireComplete);
  }

  private static List<RemoteNode> inOtherZones(List<RemoteNode> nodes) {
    return nodes.stream().filter(node -> !node.isInSameZone()).toList();
  }

  private CompletableFuture<?> attempt(Cluster cluster, List<RemoteNode> others) {
    int wanted = Math.min(cluster.copies - 1, others.size());
    RepairPass pass =
        RepairPass.ofRepair(context, others, holders, wanted, () -> lacksReplicas = true);
    CompletableFuture<Boolean> isFinal =
        wanted == 0
            ? CompletableFuture.completedFuture(true)
            : pass.replicate(() -> rangesOf(context.local().replicas()))
                .thenCompose(_ -> repairOwn(pass));
    return isFinal
        .thenComposeAsync(
            isDone -> repairOtherZone(cluster, others, pass).thenApply(also -> isDone && also),
            context.scheduler()::maintain)
        .thenAccept(isDone -> succeeded(cluster, isDone))
        .exceptionally(
            failure -> {
              failed(cluster, failure);
              return null;
            })
        .whenComplete((_, _) -> isWorking.set(false));
  }

  /** Returns false if the replicator may finish more entries, which need another attempt. */
  private CompletableFuture<Boolean> repairOwn(RepairPass pass) {
    boolean isFinal = replicator.hasEnoughNodes();
    return pass.replicate(this::finishedOwnEntries)
        .thenApply(
            _ -> {
              holders.retain(context.local().open().map(LocalLog::sequence).toList());
              pass.requireComplete();
              return isFinal;
            });
  }

  private List<LogRange> finishedOwnEntries() throws IOException {
    LocalLog own = context.local().own();
    LogRange finished = rangeOf(own, replicator.finishedUpTo(own));
    replicator.replicas().forEach(node -> holders.add(own.sequence(), node.name()));
    return List.of(finished);
  }

  /**
   * Copies the entries that only this zone has to another one, if the policy promises that.
   *
   * @param counted the pass that has just checked the number of replicas
   * @return false if another attempt is needed
   */
  private CompletableFuture<Boolean> repairOtherZone(
      Cluster cluster, List<RemoteNode> others, RepairPass counted) {
    List<RemoteNode> elsewhere = inOtherZones(others);
    if (cluster.zones == ZoneRule.SYNC || elsewhere.isEmpty()) {
      return CompletableFuture.completedFuture(true);
    }
    boolean isFinal = replicator.knowsOtherZones();
    RepairPass pass =
        RepairPass.ofRepair(context, elsewhere, holders, 1, () -> lacksReplicas = true);
    return pass.replicate(() -> rangesForOtherZone(counted))
        .thenRun(pass::requireComplete)
        .thenApply(_ -> isFinal);
  }

  private List<LogRange> rangesForOtherZone(RepairPass counted) throws IOException {
    List<LogRange> ranges = rangesOf(context.local().replicas());
    ranges.removeIf(range -> counted.hasLeftToOrigin(range.log().sequence()));
    LocalLog own = context.local().own();
    ranges.add(rangeOf(own, replicator.finishedInOtherZoneUpTo(own)));
    return ranges;
  }

  private void succeeded(Cluster cluster, boolean isFinal) {
    if (isFinal) {
      repaired = cluster;

    } else {
      nextAttempt = context.scheduler().nanoTime() + RETRY_NANOS;
    }
    if (lacksReplicas) {
      context.reportRecovery(LOG, "rebuilt lost replicas of a durable history");
    }
    lacksReplicas = false;
  }

  private void failed(Cluster cluster, Throwable failure) {
    nextAttempt = context.scheduler().nanoTime() + RETRY_NANOS;
    if (!context.network().isWhole()) {
      return;
    }
    if (!cluster.equals(failed)) {
      failed = cluster;
      failures.set(0);
    }
    if (failures.incrementAndGet() == FAILURES_UNTIL_WARNING) {
      context.report(
          LOG,
          Level.WARN,
          failure,
          "cannot rebuild lost replicas of a durable history yet; retrying until it succeeds");
    }
  }

  /** Completes when other nodes have all copies of the entries that are stored here. */
  CompletableFuture<?> handOver() {
    List<RemoteNode> others = context.network().reachable();
    if (context.policy().zones() == ZoneRule.STRICT && isLastOfSecondZone(others)) {
      return CompletableFuture.failedFuture(
          new IOException(
              "zone_replication: strict needs two zones, and only one would remain;"
                  + " add a node in another zone, or change the setting"));
    }
    int wanted = Math.min(context.policy().copies(), others.size());
    RepairPass pass = RepairPass.ofHandOver(context, others, holders, wanted);
    return pass.replicate(() -> rangesToHandOver(others)).thenRun(pass::requireComplete);
  }

  private static boolean isLastOfSecondZone(List<RemoteNode> others) {
    return others.stream().noneMatch(RemoteNode::isInSameZone)
        && ReplicaPlacement.countZones(others) == 1;
  }

  private List<LogRange> rangesToHandOver(List<RemoteNode> others) throws IOException {
    List<LogRange> stored = rangesOf(context.local().all());
    if (!others.isEmpty()) {
      return stored;
    }
    if (!context.network().isWhole() && stored.stream().anyMatch(it -> it.first() <= it.last())) {
      throw new IOException("no other node is reachable");
    }
    return List.of(); // The last member of a cluster keeps its entries.
  }

  private List<LogRange> rangesOf(List<LocalLog> logs) throws IOException {
    List<LogRange> ranges = new ArrayList<>();
    for (LocalLog log : logs) {
      ranges.add(rangeOf(log, log.latest()));
    }
    return ranges;
  }

  /** Excludes expired and evicted entries. */
  private LogRange rangeOf(LocalLog log, long last) throws IOException {
    return new LogRange(log, log.firstUnexpired(context.local().expiredBeforeMillis()), last);
  }
}
