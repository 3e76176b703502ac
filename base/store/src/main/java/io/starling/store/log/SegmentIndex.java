package io.starling.store.log;

import java.io.IOException;

/**
 * Finds the entries of one segment. A full segment's index is a file; the open one's is in memory.
 */
interface SegmentIndex {

  /**
   * The facts about a segment that need no index lookup.
   *
   * @param base the number of its first entry
   * @param millis the latest time of an entry
   * @param bytes its length
   */
  record Summary(long base, int count, long millis, long bytes) {

    /** Returns the number after its last entry. */
    long end() {
      return base + count;
    }
  }

  /** Returns an entry's offset in the segment. */
  long position(long number) throws IOException;

  /** Returns the number of an entry by its id; -1 when it is not here. */
  long find(long id) throws IOException;

  /** Returns the number of the first entry made at or after a time; -1 when there is none. */
  long since(long millis) throws IOException;
}
