package io.starling.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** Tracks when cells expire, and when removals can be discarded. */
final class Forgetting {

  private record Due(long millis, Key key) {}

  private final PriorityQueue<Due> queue =
      new PriorityQueue<>(Comparator.comparingLong(Due::millis));
  private final long removalsKeptMillis;

  /** True on a single node, where removals need not be replicated. */
  private final boolean isAlone;

  /** Writes whose tombstones may be discarded, including all from the time as a single node. */
  private volatile Clock stable = Clock.EMPTY;

  Forgetting(StoreSettings settings) {
    this.removalsKeptMillis = settings.removalsKept().toMillis();
    this.isAlone = settings.shared() == null;
  }

  Clock stable() {
    return stable;
  }

  void stable(Clock clock) {
    stable = clock;
  }

  boolean isEmpty() {
    return queue.isEmpty();
  }

  boolean isDue(long now) {
    return !queue.isEmpty() && queue.peek().millis <= now;
  }

  void note(Entry entry) {
    for (Cell cell : entry.cellArray()) {
      note(entry.key(), cell);
    }
  }

  void note(Key key, Cell cell) {
    if (cell.isRemoval() && isAlone) {
      queue.add(new Due(Hlc.millis(cell.hlc()) + removalsKeptMillis, key));
    } else if (cell.expires() > 0) {
      queue.add(new Due(cell.expires(), key));
    }
  }

  /** Dequeues the keys with cells to discard. May include duplicates and other keys. */
  List<Key> due(long now) {
    List<Key> keys = new ArrayList<>();
    for (Due due = queue.peek(); due != null && due.millis <= now; due = queue.peek()) {
      keys.add(due.key);
      queue.remove();
    }
    return keys;
  }

  /** Returns the cells of an entry that must be kept. */
  List<Cell> kept(Entry entry, long now) {
    List<Cell> kept = new ArrayList<>();
    String field = null;
    boolean isForgotten = false;
    for (Cell cell : entry.cellArray()) {
      if (!cell.field().equals(field)) { // A field's winning cell is first.
        field = cell.field();
        isForgotten = cell.isRemoval() && !cell.isTombstone() && isDue(cell, now);
      }
      if (!isForgotten && !isDue(cell, now)) {
        kept.add(cell);
      }
    }
    return kept;
  }

  private boolean isDue(Cell cell, long now) {
    if (cell.isRemoval() && isAlone) {
      return Hlc.millis(cell.hlc()) + removalsKeptMillis <= now;
    }
    // Other nodes may not have seen a removal yet, so it expires only once that is harmless.
    return cell.expires() > 0 && cell.expires() <= now;
  }
}
