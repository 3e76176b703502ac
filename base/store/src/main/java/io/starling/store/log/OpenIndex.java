package io.starling.store.log;

import java.util.Arrays;

/**
 * The in-memory index of the open segment.
 *
 * <p>Threads: one adds; others may read concurrently.
 */
final class OpenIndex implements SegmentIndex {

  private final long base;
  private long[] ids = new long[64];

  /** The running maximum of the entries' times, which stays sorted if the clock is set back. */
  private long[] times = new long[64];

  private int[] positions = new int[64];
  private int count;
  private long bytes = Segment.HEADER;

  OpenIndex(long base) {
    this.base = base;
  }

  /**
   * Adds the next entry.
   *
   * @param length the size of its frame in bytes
   */
  synchronized void add(long id, long millis, int length) {
    if (count == ids.length) {
      ids = Arrays.copyOf(ids, 2 * count);
      times = Arrays.copyOf(times, 2 * count);
      positions = Arrays.copyOf(positions, 2 * count);
    }
    ids[count] = id;
    times[count] = count == 0 ? millis : Math.max(millis, times[count - 1]);
    positions[count++] = Math.toIntExact(bytes);
    bytes += length;
  }

  synchronized Summary summary() {
    return new Summary(base, count, count == 0 ? Long.MIN_VALUE : times[count - 1], bytes);
  }

  @Override
  public synchronized long position(long number) {
    return positions[Math.toIntExact(number - base)];
  }

  @Override
  public synchronized long find(long id) {
    for (int i = count - 1; i >= 0; i--) { // Most lookups are for recent entries.
      if (ids[i] == id) {
        return base + i;
      }
    }
    return -1;
  }

  @Override
  public synchronized long since(long millis) {
    int low = 0;
    int high = count;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (times[middle] < millis) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low == count ? -1 : base + low;
  }

  /** Writes a row per entry, in order: the latest time up to it, and its offset. */
  void places(RowTable.Writer to) {
    for (int i = 0; i < count; i++) {
      to.add(times[i], positions[i]);
    }
  }

  /** Writes the sorted ids, each with its entry's ordinal in the segment. */
  void ids(RowTable.Writer to) {
    long[] sorted = Arrays.copyOf(ids, count);
    Arrays.sort(sorted);
    int[] places = new int[count];
    for (int i = 0; i < count; i++) {
      places[Arrays.binarySearch(sorted, ids[i])] = i;
    }
    for (int i = 0; i < count; i++) {
      to.add(sorted[i], places[i]);
    }
  }
}
