package io.starling.store;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the writes that another store has not seen. */
final class Missing {

  /** The maximum number of entries scanned per delta, which takes a few milliseconds. */
  private static final int ENTRIES = 50_000;

  private static final int WRITE_BYTES = 100;

  /** The maximum size of a dot in a context, which can have one for each start of each node. */
  private static final int DOT_BYTES = 12;

  private Missing() {}

  /**
   * Returns the delta that starts after a key.
   *
   * @param authors decides which entries are shared
   * @param after null for the first delta
   * @param bytes the approximate size limit; the last entry may exceed it
   */
  static Delta find(
      View view,
      Forgetting forgetting,
      Authors authors,
      Clock seen,
      @Nullable Key after,
      int bytes) {
    List<Write> writes = new ArrayList<>();
    Iterator<Entry> entries = view.index().from(after == null ? new Key("", "", "") : after);
    Key last = after;
    long rest = bytes;
    for (int i = 0; i < ENTRIES && rest > 0 && entries.hasNext(); i++) {
      Entry entry = entries.next();
      last = entry.key();
      if (last.equals(after) || !authors.isShared().test(last)) {
        continue;
      }
      for (Cell cell : entry.cellArray()) {
        if (!seen.has(cell.dot())) {
          writes.add(new Write.OfCell(last, view.incarnation(last.realm()), cell));
          int known = cell.context().dots().size();
          rest -= WRITE_BYTES + last.id().length() + cell.length() + known * DOT_BYTES;
        }
      }
    }
    return new Delta(
        view.sharedClock(),
        forgetting.stable().join(view.settled()),
        view.incarnations(),
        after,
        entries.hasNext() ? last : null,
        writes);
  }
}
