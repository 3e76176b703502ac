package io.starling.store;

import java.util.Comparator;
import java.util.List;

/**
 * Resolves conflicts between concurrent writes, which two nodes made without seeing each other's. A
 * store that has only its own node's writes never uses it.
 *
 * <p>All nodes must decide the same way. Threads: any.
 */
public interface Conflicts {

  /** The last write wins, and a removal wins over a concurrent change. */
  Conflicts LATEST = new Conflicts() {};

  /** Returns whether removing an entry wins over a concurrent change to it. */
  default boolean removalWins(Key key) {
    return true;
  }

  /** Returns the order of a field's concurrent writes; the greatest wins. */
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
   * Returns whether a write yields to the other nodes' state if its node joins them after they have
   * discarded tombstones. Writes that do not yield are {@linkplain Store#renew rewritten}, and
   * survive.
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
