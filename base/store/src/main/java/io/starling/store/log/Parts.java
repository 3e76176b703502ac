package io.starling.store.log;

import io.starling.store.log.SegmentIndex.Summary;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a journal has. It is replaced as a whole, so that readers see no half of a change.
 *
 * @param full the full segments in order
 * @param open the index of the last segment, to which more may have been added since
 * @param last the number of the last entry on the medium
 * @param fullBytes the length of the full segments
 */
record Parts(List<Summary> full, OpenIndex open, long last, long fullBytes) {

  static Parts of(List<Summary> full, OpenIndex open, long last) {
    return new Parts(full, open, last, full.stream().mapToLong(Summary::bytes).sum());
  }

  /** Returns these with a later last entry. */
  Parts upTo(long newLast) {
    return new Parts(full, open, newLast, fullBytes);
  }

  /** Returns these with the open segment that begins with a number: these, if it is theirs. */
  Parts rolledTo(long base) {
    Summary segment = open.summary();
    if (segment.base() == base) {
      return this;
    }
    List<Summary> more = new ArrayList<>(full);
    more.add(segment);
    return of(more, new OpenIndex(base), last);
  }

  /** Returns these without the oldest segment, which is full. */
  Parts withoutOldest() {
    return of(List.copyOf(full.subList(1, full.size())), open, last);
  }

  long bytes() {
    return fullBytes + open.summary().bytes();
  }

  /** Returns the number of the first entry that is left, or that will come. */
  long first() {
    return full.isEmpty() ? open.summary().base() : full.getFirst().base();
  }

  /** Returns the number of the first entry that is there at or behind a number. */
  long from(long number) {
    int index = indexOf(number);
    if (index < full.size() && number < full.get(index).base()) {
      return full.get(index).base();
    }
    return index == full.size() ? Math.max(number, open.summary().base()) : number;
  }

  /** Returns the segment with an entry; null when there is none, or the entry will come. */
  @Nullable Summary segmentOf(long number) {
    if (number > last) {
      return null;
    }
    int index = indexOf(number);
    Summary found = index < full.size() ? full.get(index) : open.summary();
    return number < found.base() ? null : found;
  }

  /** Returns the first full segment that ends behind a number. */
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
