package io.starling.store;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What the writing thread is asked to do. */
sealed interface Request {

  /** Completes with the number of the transaction when it is on the medium. */
  CompletableFuture<Long> done();

  /** Returns about how much of the log it will take. */
  long bytes();

  /** A transaction of this node. */
  record Transact(List<Transaction.Step> steps, long bytes, CompletableFuture<Long> done)
      implements Request {}

  /** Writes of other nodes. */
  record Apply(List<Write> writes, long bytes, CompletableFuture<Long> done) implements Request {}

  /** To write anew what came in parts whose rest has never come. */
  record Adopt(CompletableFuture<Long> done) implements Request {

    @Override
    public long bytes() {
      return 0;
    }
  }

  /**
   * To write anew what another node has not seen.
   *
   * @param theirs what it has seen
   * @param forgotten what it may have forgotten
   */
  record Renew(Clock theirs, Clock forgotten, CompletableFuture<Long> done) implements Request {

    @Override
    public long bytes() {
      return 0;
    }
  }

  /**
   * To forget removals that no node needs to remember.
   *
   * @param all what all nodes have seen
   */
  record Settle(Clock all, CompletableFuture<Long> done) implements Request {

    @Override
    public long bytes() {
      return 0;
    }
  }

  /**
   * What another node has of entries of which this one has seen as much.
   *
   * @param areRight whether a write counts as it is there, where it is otherwise here
   */
  record Heal(List<Write> writes, boolean areRight, long bytes, CompletableFuture<Long> done)
      implements Request {}

  /**
   * What another node has.
   *
   * @param replaces whether entries go that the other node has no more
   * @param complete what was seen once this is carried out
   */
  record Merge(
      Delta delta, boolean replaces, Clock complete, long bytes, CompletableFuture<Long> done)
      implements Request {

    /** Makes one that was carried out before. */
    static Merge replayed(Delta delta, boolean replaces, Clock complete) {
      return new Merge(delta, replaces, complete, 0, new CompletableFuture<>());
    }
  }
}
