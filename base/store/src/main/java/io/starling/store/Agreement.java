package io.starling.store;

import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Which removals nodes agree to forget. It is an entry that nodes share, so those who have seen the
 * same writes remember the same.
 *
 * <p>A removal goes in two steps. First, all nodes have seen it, and all that was written without
 * knowledge of it: it is settled. From then on it removes nothing that comes later, so a new entry
 * of the same key need not know of it. When all nodes know that it is settled, it goes.
 *
 * @param settled writes that all nodes have seen
 * @param gone those of them whose removals are not remembered any more
 */
record Agreement(Clock settled, Clock gone) {

  static final Key KEY = new Key("", "removals", "");

  /** The field of what is gone; what is settled has the entry's first field. */
  static final String GONE = "gone";

  private static final Agreement NONE = new Agreement(Clock.EMPTY, Clock.EMPTY);

  /** Returns what the nodes have agreed on that wrote an index. */
  static Agreement of(Index index) {
    @Nullable Entry entry = index.get(KEY);
    return entry == null ? NONE : new Agreement(join(entry, Cell.WHOLE), join(entry, GONE));
  }

  /**
   * What several nodes have written at once holds together. What faulty memory has changed counts
   * as nothing, until other nodes mend it.
   */
  private static Clock join(Entry entry, String field) {
    Clock joined = Clock.EMPTY;
    byte[] last = null;
    for (Cell cell : entry.cellArray()) {
      byte[] value = cell.bytes();
      if (value != null && cell.field().equals(field) && !Arrays.equals(value, last)) {
        last = value; // Many nodes write the same at once.
        try {
          joined = joined.join(WireForm.clock(value));
        } catch (IOException damaged) {
          // The comparison with other nodes finds it.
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
