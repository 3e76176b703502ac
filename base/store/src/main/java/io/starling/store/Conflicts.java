package io.starling.store;

import java.util.Comparator;
import java.util.List;

/**
 * Decides between concurrent writes: such as neither of two nodes knew of the other's. A store
 * whose writes all come from its own node never asks.
 *
 * <p>All nodes must decide alike. Threads: any.
 */
public interface Conflicts {

  /** The later write holds, of a removed and a changed entry the removal. */
  Conflicts LATEST = new Conflicts() {};

  /** Returns whether an entry is gone that one node has removed and another changed. */
  default boolean removalWins(Key key) {
    return true;
  }

  /** Returns the order of concurrent writes of a field; the greatest of them holds. */
  default Comparator<Cell> order(Key key) {
    return Latest.ORDER;
  }

  /**
   * Returns the value of a field that several nodes have written concurrently.
   *
   * @param values at least two, the greatest by {@link #order} first; they must not be modified
   */
  default byte[] merge(Key key, String field, List<byte[]> values) {
    return values.getFirst();
  }

  /**
   * Returns whether a write gives way to what other nodes have when its node comes to them after
   * they have forgotten removals. Others are written {@linkplain Store#renew anew} then, and hold.
   */
  default boolean yields(Key key, Cell cell) {
    return false;
  }

  /** The order of {@link #LATEST}. */
  final class Latest {

    static final Comparator<Cell> ORDER =
        Comparator.comparingLong(Cell::hlc).thenComparing(Cell::dot);

    private Latest() {}
  }
}
