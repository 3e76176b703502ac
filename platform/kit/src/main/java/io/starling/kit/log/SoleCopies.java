package io.starling.kit.log;

import io.starling.router.port.RemoteNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Copies single entries of this node's replicas to a second node. A replica has the only copy of a
 * batch whose origin failed before its own sync, and {@link Repair} would wait for that origin.
 *
 * <p>Threads: safe for all; never waits. One pass runs at a time, in {@link LogScheduler#maintain}.
 */
final class SoleCopies {

  /** Bounds the search in a replica. An origin can lack only its last batch, which is smaller. */
  private static final long TAIL_BYTES = 1L << 30;

  private static final Duration ANSWER_MAX = Duration.ofMinutes(1);

  private final LogContext context;
  private final KnownHolders holders;
  private final Executor steps;

  // Guarded by this.
  private final Set<Long> waitingIds = new HashSet<>();
  private CompletableFuture<?> lastPass = CompletableFuture.completedFuture(null);

  SoleCopies(LogContext context, KnownHolders holders) {
    this.context = context;
    this.holders = holders;
    this.steps = context.scheduler()::maintain;
  }

  /** See {@link ReplicatedLog#copyIfSole}. The ids that arrive during a pass share the next one. */
  synchronized CompletableFuture<?> copy(long id) {
    boolean needsPass = waitingIds.isEmpty();
    waitingIds.add(id);
    if (needsPass) {
      lastPass = lastPass.handle((_, _) -> true).thenComposeAsync(_ -> copyAll(takeIds()), steps);
    }
    return lastPass;
  }

  private synchronized List<Long> takeIds() {
    List<Long> ids = List.copyOf(waitingIds);
    waitingIds.clear();
    return ids;
  }

  private CompletableFuture<?> copyAll(List<Long> ids) {
    CompletableFuture<?> all = CompletableFuture.completedFuture(null);
    List<RemoteNode> others = context.network().reachable();
    if (others.isEmpty() || context.policy().copies() == 1) {
      return all;
    }
    try {
      for (LogRange range : rangesOf(ids)) {
        all = all.thenComposeAsync(_ -> copyRange(range, others), steps);
      }
      return all;
    } catch (IOException unreadable) {
      return CompletableFuture.failedFuture(unreadable);
    }
  }

  private List<LogRange> rangesOf(List<Long> ids) throws IOException {
    List<LogRange> ranges = new ArrayList<>();
    for (LocalLog replica : context.local().replicas()) {
      long tail = replica.tail(Integer.MAX_VALUE, TAIL_BYTES);
      long first = Long.MAX_VALUE;
      long last = 0;
      for (long id : ids) {
        long number = replica.numberOf(id, tail);
        if (number > 0) {
          first = Math.min(first, number);
          last = Math.max(last, number);
        }
      }
      if (last > 0) {
        ranges.add(new LogRange(replica, first, last));
      }
    }
    return ranges;
  }

  /**
   * A pass assumes that an origin has a whole range if it has the first entry. So this asks for the
   * last entry, and leaves out an origin that refuses to vouch for it.
   */
  private CompletableFuture<?> copyRange(LogRange range, List<RemoteNode> others) {
    byte[] question =
        ReplicationBatch.ofRepair(range.log().sequence(), range.last(), List.of()).encode();
    List<RemoteNode> willing = new ArrayList<>();
    CompletableFuture<?> asked = CompletableFuture.completedFuture(null);
    for (RemoteNode node : others) {
      CompletableFuture<Long> answer = new CompletableFuture<>();
      context.send(node, question, answer::complete);
      asked =
          asked.thenAcceptBoth(
              context.scheduler().withTimeout(answer, ANSWER_MAX),
              (_, last) -> {
                if (last != LogNetwork.REFUSED) {
                  willing.add(node);
                }
              });
    }
    return asked.thenComposeAsync(
        _ -> {
          RepairPass pass = RepairPass.ofRepair(context, willing, holders, 1, () -> {});
          return pass.replicate(() -> List.of(range)).thenRun(pass::requireComplete);
        },
        steps);
  }
}
