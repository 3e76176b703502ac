package io.starling.store.log;

import java.io.IOException;

/**
 * Finds the entries of one segment. Of a full one it is a file, of the open one it is in memory.
 */
interface SegmentIndex {

  /**
   * What is known of a segment without a look into its index.
   *
   * @param base the number of its first entry
   * @param millis the latest time of an entry
   * @param bytes its length
   */
  record Summary(long base, int count, long millis, long bytes) {

    /** Returns the number behind its last entry. */
    long end() {
      return base + count;
    }
  }

  /** Returns where in the segment an entry begins. */
  long position(long number) throws IOException;

  /** Returns the number of an entry by its id; -1 when it is not here. */
  long find(long id) throws IOException;

  /** Returns the number of the first entry made at or after a time; -1 when there is none. */
  long since(long millis) throws IOException;
}
