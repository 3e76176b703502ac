package io.starling.store.log;

import io.starling.store.log.SegmentIndex.Summary;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a journal's segments. It is replaced atomically, so readers never see a partial
 * change.
 *
 * @param full the full segments in order
 * @param open the index of the last segment, which may have grown since
 * @param last the number of the last synced entry
 * @param fullBytes the total size of the full segments
 */
record Parts(List<Summary> full, OpenIndex open, long last, long fullBytes) {

  static Parts of(List<Summary> full, OpenIndex open, long last) {
    return new Parts(full, open, last, full.stream().mapToLong(Summary::bytes).sum());
  }

  Parts upTo(long newLast) {
    return new Parts(full, open, newLast, fullBytes);
  }

  /** Starts a new open segment at {@code base}, unless the open one already starts there. */
  Parts rolledTo(long base) {
    Summary segment = open.summary();
    if (segment.base() == base) {
      return this;
    }
    List<Summary> more = new ArrayList<>(full);
    more.add(segment);
    return of(more, new OpenIndex(base), last);
  }

  /** Returns a copy without the oldest full segment. */
  Parts withoutOldest() {
    return of(List.copyOf(full.subList(1, full.size())), open, last);
  }

  long bytes() {
    return fullBytes + open.summary().bytes();
  }

  /** Returns the number of the oldest entry or, if there is none, of the next one. */
  long first() {
    return full.isEmpty() ? open.summary().base() : full.getFirst().base();
  }

  /** Returns the number of the first remaining entry at or after a number. */
  long from(long number) {
    int index = indexOf(number);
    if (index < full.size() && number < full.get(index).base()) {
      return full.get(index).base();
    }
    return index == full.size() ? Math.max(number, open.summary().base()) : number;
  }

  /** Returns an entry's segment; null if the entry is missing or not yet appended. */
  @Nullable Summary segmentOf(long number) {
    if (number > last) {
      return null;
    }
    int index = indexOf(number);
    Summary found = index < full.size() ? full.get(index) : open.summary();
    return number < found.base() ? null : found;
  }

  /** Returns the index of the first full segment that ends after a number. */
  private int indexOf(long number) {
    int low = 0;
    int high = full.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (full.get(middle).end() <= number) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
