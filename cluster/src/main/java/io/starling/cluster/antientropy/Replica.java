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

/** This node's copy of the entries that nodes share. Nothing here waits for the disk. */
public interface Replica {

  /** Returns which writes are in force. */
  Clock clock();

  /** Returns which of them are on the disk: what a full one did not take is missing. */
  Clock kept();

  /** Returns a part of what another copy has not: see {@link io.starling.store.Store#missing}. */
  Delta missing(Clock seen, @Nullable Key after);

  /** Takes over writes of another node; {@link Replication#written} follows if they are new. */
  void apply(List<Write> writes);

  /**
   * Takes over a part of another copy; {@link Replication#merged} follows.
   *
   * @param replaces whether what the other copy has no more goes here as well
   * @param complete what this copy has seen once it has the part
   */
  void merge(Delta part, boolean replaces, Clock complete);

  /** Returns what nodes share, to be compared with that of another one. */
  MerkleTree contents();

  /**
   * Mends entries: see {@link io.starling.store.Store#heal}; {@link Replication#written} follows.
   */
  void heal(List<Write> theirs, boolean areRight);

  /** Returns which other nodes may have a copy, whether they run or not. */
  Set<UUID> others();

  /**
   * Returns what all copies had when removals were settled last: see {@link
   * io.starling.store.View}.
   */
  Clock agreed();

  /**
   * Forgets removals that nobody needs: see {@link io.starling.store.Store#settle}. {@link
   * Replication#refused} follows if the disk does not take it.
   */
  void settle(Clock all);

  /**
   * Writes anew what another copy has not: see {@link io.starling.store.Store#renew}. {@link
   * Replication#merged} follows.
   */
  void renew(Clock theirs, Clock forgotten);

  /**
   * Makes parts of other copies, whose rest will not come, writes of this node. {@link
   * Replication#refused} follows if the disk does not take it.
   */
  void adopt();
}
