package io.starling.store.log;

import io.starling.store.disk.DamagedException;
import io.starling.store.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A table in an index file. Each row is a u64 key and a u32 value. A CRC-32C follows every 341 rows
 * and the last one, so a look-up reads and checks only a few blocks.
 *
 * <p>Threads: one at a time.
 */
final class RowTable {

  private static final int ROW = Long.BYTES + Integer.BYTES;
  private static final int ROWS = 341;
  private static final int BLOCK = ROWS * ROW + Integer.BYTES;

  private final DiskFile file;
  private final String location;
  private final long start;
  private final int rows;
  private final ByteBuffer block = ByteBuffer.allocate(BLOCK);

  /** The number of the block that was read last; -1 for none. */
  private int loaded = -1;

  /**
   * Reads the table that starts at an offset of a file.
   *
   * @param location names the file in errors
   */
  RowTable(DiskFile file, String location, long start, int rows) {
    this.file = file;
    this.location = location;
    this.start = start;
    this.rows = rows;
  }

  /** Appends tables to a buffer. */
  static final class Writer {

    private final ByteBuffer out;
    private int count;

    Writer(ByteBuffer out) {
      this.out = out;
    }

    void add(long key, int value) {
      out.putLong(key).putInt(value);
      if (++count == ROWS) {
        end();
      }
    }

    /** Ends a table. */
    void end() {
      if (count > 0) {
        int length = count * ROW;
        out.putInt(checksum(out, out.position() - length, length));
        count = 0;
      }
    }
  }

  /** Returns the size of a table. */
  static long bytes(int rows) {
    return (long) rows * ROW + (long) Math.ceilDiv(rows, ROWS) * Integer.BYTES;
  }

  static int checksum(ByteBuffer bytes, int from, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.array(), bytes.arrayOffset() + from, length);
    return (int) crc.getValue();
  }

  int size() {
    return rows;
  }

  /** Returns the first row of a sorted table with at least this key; the size if there is none. */
  int search(long key) throws IOException {
    int low = 0;
    int high = rows;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (key(middle) < key) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  long key(int row) throws IOException {
    load(row / ROWS);
    return block.getLong(row % ROWS * ROW);
  }

  int value(int row) throws IOException {
    load(row / ROWS);
    return block.getInt(row % ROWS * ROW + Long.BYTES);
  }

  private void load(int number) throws IOException {
    if (number == loaded) {
      return;
    }
    loaded = -1;
    long at = start + (long) number * BLOCK;
    int length = Math.min(ROWS, rows - number * ROWS) * ROW;
    file.read(at, block.clear().limit(length + Integer.BYTES));
    if (block.hasRemaining() || block.getInt(length) != checksum(block, 0, length)) {
      throw new DamagedException(location, at, "the checksum of the block does not match");
    }
    loaded = number;
  }
}
