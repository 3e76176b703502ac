package io.starling.kit.log;

import io.starling.router.port.RemoteNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Deletes the replicas that a repair has made here, once enough other nodes have their entries.
 * That happens when a member returns after its replicas were rebuilt.
 *
 * <p>A replica is deleted only if no other node has asked about its sequence since this node began
 * to ask. Two nodes therefore never both delete a replica because each has counted the other's.
 *
 * <p>Threads: runs in {@link LogScheduler#maintain}.
 */
record Surplus(LogContext context, List<RemoteNode> others) {

  /** Completes with false if a deletion was cancelled, and must be retried. */
  CompletableFuture<Boolean> delete() {
    CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);

    if (context.policy().copies() > 1 && wanted() <= others.size()) { // An origin is no proof.
      for (LocalLog replica : context.local().repaired()) {
        all =
            all.thenComposeAsync(
                isFinal -> check(replica).thenApply(also -> isFinal && also),
                context.scheduler()::maintain);
      }
    }
    return all;
  }

  private CompletableFuture<Boolean> check(LocalLog replica) {
    context.replicas().proposeDeletion(replica);
    long last = replica.latest();
    byte[] question =
        ReplicationBatch.ofRepair(replica.sequence(), replica.first(), List.of()).encode();
    List<RemoteNode> holders = new CopyOnWriteArrayList<>();
    List<CompletableFuture<?>> answers = new ArrayList<>();
    for (RemoteNode node : others) {
      CompletableFuture<Long> answer = new CompletableFuture<>();
      context.send(node, question, answer::complete);
      answers.add(
          answer.thenAccept(
              reached -> {
                if (reached >= last || reached == ReplicationBatch.OWNED) {
                  holders.add(node);
                }
              }));
    }
    return context
        .scheduler()
        .withTimeout(
            CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new)),
            Duration.ofMinutes(1))
        .thenApplyAsync(
            _ -> !areEnough(holders) || deleteProposed(), context.scheduler()::maintain);
  }

  /** An asynchronous log keeps an extra replica in another zone. */
  private int wanted() {
    return context.policy().copies() + (context.policy().zones() == ZoneRule.ASYNC ? 1 : 0);
  }

  private boolean areEnough(List<RemoteNode> holders) {
    int copies = context.policy().copies();
    boolean keepsZones =
        ReplicaPlacement.countZones(holders) >= copies
            || holders.stream().anyMatch(RemoteNode::isInSameZone);
    return holders.size() >= wanted()
        && keepsZones
        && context.network().reachable().containsAll(holders);
  }

  private boolean deleteProposed() {
    try {
      return context.replicas().deleteProposed();
    } catch (IOException _) {
      return false; // The writer reports a failing disk.
    }
  }
}
