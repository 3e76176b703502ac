package io.starling.kit.log;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores other nodes' entries in the replicas of {@link LocalLogs}, and decides what to answer. It
 * deletes a surplus replica only if no such answer may have relied on it.
 *
 * <p>Threads: safe for all. Its methods may wait for the disk.
 */
final class ReplicaWriter {

  private final LocalLogs local;
  private final LocalLogs.Retention retention;

  /** Several nodes may send the same entries at once. Taken before the lock of {@link #local}. */
  private final Object repairing = new Object();

  /** See {@link #proposeDeletion}. Guarded by {@link #repairing}. */
  private @Nullable LocalLog proposed;

  ReplicaWriter(LocalLogs local, LocalLogs.Retention retention) {
    this.local = local;
    this.retention = retention;
  }

  /** Stores the entries that continue a replica, and returns the answer when they are synced. */
  long store(ReplicationBatch batch, long ofGeneration) throws IOException {
    if (!batch.isFromOrigin()) {
      synchronized (repairing) {
        keep(batch.sequence());
        return repair(batch, ofGeneration);
      }
    }
    if (batch.entries().isEmpty() && local.lastKnownApart(batch.sequence()) > batch.latest()) {
      return ReplicationBatch.AHEAD;
    }
    local.deleteRepaired(batch.sequence(), batch.oldest());
    for (LocalLog repaired : local.repairsOf(batch.sequence())) {
      if (repaired.differs(batch)) {
        return ReplicationBatch.DIVERGED;
      }
      recoverLateStart(repaired, batch);
    }
    LocalLog replica = local.replicaFor(batch, ofGeneration);
    if (replica == null) {
      return 0;
    }
    synchronized (replica) {
      if (replica.differs(batch)) {
        return ReplicationBatch.DIVERGED;
      }
      replica.followOrigin(batch);
      replica.setHolds(retention);
      replica.trim(local.policy(), 0); // Not by age: the origin has just said what has expired.
      return replica.latest();
    }
  }

  /** Stores what is missing, and returns how far the entries are here from the batch's first on. */
  private long repair(ReplicationBatch batch, long ofGeneration) throws IOException {
    LocalLog mine = local.own();
    if (mine.sequence() == batch.sequence()) {
      return answerAsOrigin(mine, batch);
    }
    List<LocalLog> replicas =
        local.replicas().stream().filter(it -> it.sequence() == batch.sequence()).toList();
    for (LocalLog replica : replicas) {
      recoverLateStart(replica, batch);
    }
    long missing = batch.entries().size();
    for (LocalLog replica : replicas) {
      if (replica.has(batch.first())) {
        return replica.latest();
      }
      if (replica.oldest() > batch.first()) {
        missing = Math.min(missing, replica.oldest() - batch.first());
      }
    }
    return missing == 0 ? batch.first() - 1 : storeApart(batch, (int) missing, ofGeneration);
  }

  private static void recoverLateStart(LocalLog replica, ReplicationBatch batch)
      throws IOException {
    synchronized (replica) {
      if (!replica.isClosed()) {
        replica.recoverLateStart(batch);
      }
    }
  }

  /** An origin vouches for no entry that it has lost, or has sent but not yet written. */
  private static long answerAsOrigin(LocalLog mine, ReplicationBatch batch) throws IOException {
    if (mine.isInDoubt()) {
      return batch.first() <= mine.latest() ? mine.latest() : LogNetwork.REFUSED;
    }
    if (batch.entries().isEmpty() && batch.first() > mine.latest()) {
      return LogNetwork.REFUSED;
    }
    return mine.differs(batch) ? ReplicationBatch.DIVERGED : ReplicationBatch.OWNED;
  }

  /** Stores a batch's first entries apart from the replica that follows the origin. */
  long storeApart(ReplicationBatch batch, int count, long ofGeneration) throws IOException {
    synchronized (repairing) {
      keep(batch.sequence());
      LocalLog replica = local.repairedFor(batch, ofGeneration);
      synchronized (replica) {
        replica.recordLateStart(batch);
        replica.follow(batch.first(), batch.entries().subList(0, count));
        return replica.latest();
      }
    }
  }

  /** Selects a replica for {@link #deleteProposed}, until another node asks about its sequence. */
  void proposeDeletion(LocalLog replica) {
    synchronized (repairing) {
      proposed = replica;
    }
  }

  private void keep(long sequence) {
    if (proposed != null && proposed.sequence() == sequence) {
      proposed = null;
    }
  }

  /** Returns false if another node may count on the replica. */
  boolean deleteProposed() throws IOException {
    synchronized (repairing) {
      if (proposed != null) {
        local.deleteReplica(proposed);
      }
      return proposed != null;
    }
  }
}
