package io.starling.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** Knows when cells expire, and when removals need not be remembered any longer. */
final class Forgetting {

  private record Due(long millis, Key key) {}

  private final PriorityQueue<Due> queue =
      new PriorityQueue<>(Comparator.comparingLong(Due::millis));
  private final long removalsKeptMillis;

  /** Whether there is no other node that has to learn of removals. */
  private final boolean isAlone;

  /** What was seen, and may have been forgotten: all of it while there was no other node. */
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

  /** Returns the keys that have something to forget; perhaps others too, and some twice. */
  List<Key> due(long now) {
    List<Key> keys = new ArrayList<>();
    for (Due due = queue.peek(); due != null && due.millis <= now; due = queue.peek()) {
      keys.add(due.key);
      queue.remove();
    }
    return keys;
  }

  /** Returns what is to be remembered of an entry. */
  List<Cell> kept(Entry entry, long now) {
    List<Cell> kept = new ArrayList<>();
    String field = null;
    boolean isForgotten = false;
    for (Cell cell : entry.cellArray()) {
      if (!cell.field().equals(field)) { // Of each field, first comes the cell that holds.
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
    // Other nodes may not know of a removal yet; it expires when that does not matter any more.
    return cell.expires() > 0 && cell.expires() <= now;
  }
}
