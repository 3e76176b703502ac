package io.starling.store;

import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The tombstones that the nodes have agreed to discard. It is stored as a shared entry, so nodes
 * that have seen the same writes keep the same tombstones.
 *
 * <p>A tombstone is discarded in two steps. It is <em>settled</em> once all nodes have seen it and
 * all concurrent writes. It then removes nothing that arrives later, so a new entry with its key
 * need not list it in its context. It is <em>gone</em> once all nodes know that it is settled.
 *
 * @param settled writes that all nodes have seen
 * @param gone the settled writes whose tombstones are discarded
 */
record Agreement(Clock settled, Clock gone) {

  static final Key KEY = new Key("", "removals", "");

  /** The field that stores {@code gone}. {@code settled} is in {@code Cell.WHOLE}. */
  static final String GONE = "gone";

  private static final Agreement NONE = new Agreement(Clock.EMPTY, Clock.EMPTY);

  /** Reads the agreement that is stored in an index. */
  static Agreement of(Index index) {
    @Nullable Entry entry = index.get(KEY);
    return entry == null ? NONE : new Agreement(join(entry, Cell.WHOLE), join(entry, GONE));
  }

  /**
   * Joins the clocks that nodes wrote concurrently. A value corrupted in memory is ignored until it
   * is repaired from other nodes.
   */
  private static Clock join(Entry entry, String field) {
    Clock joined = Clock.EMPTY;
    byte[] last = null;
    for (Cell cell : entry.cellArray()) {
      byte[] value = cell.bytes();
      if (value != null && cell.field().equals(field) && !Arrays.equals(value, last)) {
        last = value; // Many nodes write the same value concurrently.
        try {
          joined = joined.join(WireForm.clock(value));
        } catch (IOException damaged) {
          // Merkle repair detects it.
        }
      }
    }
    return joined;
  }

  boolean isSettled(Cell removal) {
    return settled.has(removal.dot());
  }

  boolean isGone(Cell cell) {
    return cell.isTombstone() && gone.has(cell.dot());
  }
}
