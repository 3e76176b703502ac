package io.starling.store.log;

import io.starling.store.disk.DiskFile;
import io.starling.store.log.SegmentIndex.Summary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The keys of one segment's entries in memory. A row is a key in the upper half and the entry's
 * ordinal in the segment in the lower half, so sorted rows list each key's entries in order.
 *
 * <p>Threads: one at a time.
 */
final class SegmentKeys {

  private static final int READ_BYTES = 64 << 10;

  /** An entry that has a key, and where in its segment it starts. */
  record Hit(int ordinal, int position) {}

  private final long base;
  private long[] rows = new long[64];
  private int[] positions = new int[64];
  private int rowCount;
  private int entries;
  private long end = Segment.HEADER;

  SegmentKeys(long base) {
    this.base = base;
  }

  static long row(int key, int ordinal) {
    return (long) key << Integer.SIZE | ordinal;
  }

  static int keyOf(long row) {
    return (int) (row >> Integer.SIZE);
  }

  long base() {
    return base;
  }

  /** Returns whether all entries of the segment are indexed. */
  boolean covers(Summary segment) {
    return entries >= segment.count();
  }

  /** Indexes the segment's remaining entries; returns false if the keys of one are unknown. */
  boolean extend(Summary segment, DiskFile file, Journal journal, KeyIndex.Keys keys)
      throws IOException {
    FrameReader frames = new FrameReader(file, end, READ_BYTES);
    while (!covers(segment)) {
      Frame frame = frames.next(base + entries);
      JournalEntry entry = frame == null ? null : journal.entry(frame);
      if (entry == null || !keys.of(entry, this::add)) {
        return false;
      }
      if (entries == positions.length) {
        positions = Arrays.copyOf(positions, 2 * entries);
      }
      positions[entries++] = Math.toIntExact(end);
      end = frames.offset();
    }
    return true;
  }

  private void add(int key) {
    long row = row(key, entries);
    for (int i = rowCount - 1; i >= 0 && (int) rows[i] == entries; i--) {
      if (rows[i] == row) {
        return;
      }
    }
    if (rowCount == rows.length) {
      rows = Arrays.copyOf(rows, 2 * rowCount);
    }
    rows[rowCount++] = row;
  }

  /** Returns the entries with a key, from an ordinal on in steps of 1 or -1. */
  List<Hit> find(int key, int from, int step, int most) {
    List<Hit> hits = new ArrayList<>();
    for (int i = step > 0 ? 0 : rowCount - 1;
        i >= 0 && i < rowCount && hits.size() < most;
        i += step) {
      int ordinal = (int) rows[i];
      if (keyOf(rows[i]) == key && (ordinal - from) * step >= 0 && ordinal < entries) {
        hits.add(new Hit(ordinal, positions[ordinal]));
      }
    }
    return hits;
  }

  long bytes() {
    return (long) Long.BYTES * rows.length + (long) Integer.BYTES * positions.length;
  }

  int rowCount() {
    return rowCount;
  }

  /** Sorts the rows of a full segment, and writes each with the position of its entry. */
  void writeTo(RowTable.Writer table) {
    Arrays.sort(rows, 0, rowCount);
    for (int i = 0; i < rowCount; i++) {
      table.add(rows[i], positions[(int) rows[i]]);
    }
    table.end();
  }
}
