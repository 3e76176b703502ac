package io.starling.store;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Searches a store for what another has not seen. */
final class Missing {

  /** So many entries are looked at for one part: the search is over within a few milliseconds. */
  private static final int ENTRIES = 50_000;

  private static final int WRITE_BYTES = 100;

  /** Of what a write knows of, at most: it may know of each start of each node. */
  private static final int DOT_BYTES = 12;

  private Missing() {}

  /**
   * Returns the part behind a key.
   *
   * @param authors know which entries others may have
   * @param after null for the first part
   * @param bytes about how much it may have; the last entry may be beyond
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
