package io.starling.store;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A unit of work for the writer thread. */
sealed interface Request {

  /** Completes with the transaction's number once it is on disk. */
  CompletableFuture<Long> done();

  /** Returns its estimated size in the log. */
  long bytes();

  /** A transaction of this node. */
  record Transact(List<Transaction.Step> steps, long bytes, CompletableFuture<Long> done)
      implements Request {}

  /** Writes of other nodes. */
  record Apply(List<Write> writes, long bytes, CompletableFuture<Long> done) implements Request {}

  /** Rewrites the cells from an incomplete series of deltas as local writes. */
  record Adopt(CompletableFuture<Long> done) implements Request {

    @Override
    public long bytes() {
      return 0;
    }
  }

  /**
   * Rewrites the values that another node has not seen.
   *
   * @param theirs that node's clock
   * @param forgotten the writes whose tombstones it may have discarded
   */
  record Renew(Clock theirs, Clock forgotten, CompletableFuture<Long> done) implements Request {

    @Override
    public long bytes() {
      return 0;
    }
  }

  /**
   * Discards tombstones that no node needs.
   *
   * @param all the writes that all nodes have seen
   */
  record Settle(Clock all, CompletableFuture<Long> done) implements Request {

    @Override
    public long bytes() {
      return 0;
    }
  }

  /**
   * Repairs entries from the copy of a node that has seen the same writes.
   *
   * @param areRight true if that node's version wins when two copies of a write differ
   */
  record Heal(List<Write> writes, boolean areRight, long bytes, CompletableFuture<Long> done)
      implements Request {}

  /**
   * Merges a delta from another node.
   *
   * @param replaces whether to remove the entries that the other node no longer has
   * @param complete the writes that count as seen after the merge
   */
  record Merge(
      Delta delta, boolean replaces, Clock complete, long bytes, CompletableFuture<Long> done)
      implements Request {

    /** Creates a request for a merge that is replayed from the log. */
    static Merge replayed(Delta delta, boolean replaces, Clock complete) {
      return new Merge(delta, replaces, complete, 0, new CompletableFuture<>());
    }
  }
}
