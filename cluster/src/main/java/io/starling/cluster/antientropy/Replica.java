package io.starling.cluster.antientropy;

import io.starling.store.Clock;
import io.starling.store.Delta;
import io.starling.store.Key;
import io.starling.store.MerkleTree;
import io.starling.store.Write;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** This node's replica of the shared entries. No method waits for the disk. */
public interface Replica {

  /** Returns the clock of the applied writes. */
  Clock clock();

  /** Returns the clock of the writes on disk, which lags if the disk is full. */
  Clock kept();

  /** Returns a part of what another replica lacks: see {@link io.starling.store.Store#missing}. */
  Delta missing(Clock seen, @Nullable Key after);

  /** Applies another node's writes; {@link Replication#written} follows if they are new. */
  void apply(List<Write> writes);

  /**
   * Merges a part of another replica; {@link Replication#merged} follows.
   *
   * @param replaces whether to delete the entries that the other replica no longer has
   * @param complete the clock that this replica covers after the merge
   */
  void merge(Delta part, boolean replaces, Clock complete);

  /** Returns the Merkle tree of the shared entries. */
  MerkleTree contents();

  /**
   * Repairs entries: see {@link io.starling.store.Store#heal}; {@link Replication#written} follows.
   */
  void heal(List<Write> theirs, boolean areRight);

  /** Returns the other nodes that may have a replica, whether up or down. */
  Set<UUID> others();

  /**
   * Returns the clock up to which all replicas have agreed to drop tombstones: see {@link
   * io.starling.store.View}.
   */
  Clock agreed();

  /**
   * Lets the store drop tombstones: see {@link io.starling.store.Store#settle}. {@link
   * Replication#refused} follows if the disk write fails.
   */
  void settle(Clock all);

  /**
   * Rewrites what another replica has not seen: see {@link io.starling.store.Store#renew}. {@link
   * Replication#merged} follows.
   */
  void renew(Clock theirs, Clock forgotten);

  /**
   * Turns the parts of an unfinished catch-up into writes of this node. {@link Replication#refused}
   * follows if the disk write fails.
   */
  void adopt();
}
