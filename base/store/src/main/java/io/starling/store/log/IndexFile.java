package io.starling.store.log;

import io.starling.store.disk.DamagedException;
import io.starling.store.disk.Disk;
import io.starling.store.disk.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The index of a full segment, a file beside it ({@code index-NUMBER}), so that memory does not
 * grow with the journal. A look-up reads a few blocks. Big-endian:
 *
 * <pre>
 *  0  u64  magic
 *  8  u64  number of the first entry
 * 16  u32  number of entries
 * 20  u64  latest time of an entry
 * 28  u64  length of the segment
 * 36  u32  CRC-32C of the above
 * 40       for each entry in order: u64 latest time up to it, u32 where in the segment it begins
 *          for each id in order: u64 id, u32 place of its entry
 * </pre>
 *
 * <p>Behind each 341 rows, and behind the last one of both tables, is their CRC-32C.
 *
 * <p>Threads: one at a time.
 */
final class IndexFile implements SegmentIndex, Closeable {

  private static final String PREFIX = "index-";
  private static final long MAGIC = 0x5354_4152_4c49_4401L; // "STARLID", version 1
  private static final int HEADER = 40;
  private static final int ROW = Long.BYTES + Integer.BYTES;
  private static final int ROWS = 341;
  private static final int BLOCK = ROWS * ROW + Integer.BYTES;

  private final Disk disk;
  private final DiskFile file;
  private final Summary segment;
  private final ByteBuffer block = ByteBuffer.allocate(BLOCK);

  /** Where the block begins that was read last; -1 for none. */
  private long loaded = -1;

  private IndexFile(Disk disk, DiskFile file, Summary segment) {
    this.disk = disk;
    this.file = file;
    this.segment = segment;
  }

  static String name(long base) {
    return Names.numbered(PREFIX, base);
  }

  /** Returns whose index a file is: the number of a segment; -1 when it is none. */
  static long baseOf(String name) {
    return Names.numberOf(PREFIX, name);
  }

  // ---------------------------------------------------------------------------- writing

  /** Collects the rows of a table. */
  static final class Rows {
    private final ByteBuffer out;
    private int count;

    private Rows(ByteBuffer out) {
      this.out = out;
    }

    void add(long key, int value) {
      out.putLong(key).putInt(value);
      if (++count == ROWS) {
        end();
      }
    }

    private void end() {
      if (count > 0) {
        int length = count * ROW;
        out.putInt(checksum(out, out.position() - length, length));
        count = 0;
      }
    }
  }

  /**
   * Writes the index of a segment that is full, and returns when it is on the medium: an older one
   * of the same segment must not come back.
   */
  static void write(Disk disk, OpenIndex index) throws IOException {
    Summary segment = index.summary();
    ByteBuffer out = ByteBuffer.allocate(Math.toIntExact(HEADER + 2 * tableBytes(segment)));
    out.putLong(MAGIC).putLong(segment.base()).putInt(segment.count());
    out.putLong(segment.millis()).putLong(segment.bytes()).putInt(checksum(out, 0, out.position()));
    Rows rows = new Rows(out);
    index.places(rows);
    rows.end();
    index.ids(rows);
    rows.end();
    String name = name(segment.base());
    disk.delete(name + Names.UNFINISHED);
    try (DiskFile file = disk.create(name + Names.UNFINISHED)) {
      file.write(0, out.flip());
      file.sync();
    }
    disk.rename(name + Names.UNFINISHED, name);
    disk.syncDirectory();
  }

  private static long tableBytes(Summary segment) {
    long blocks = ((long) segment.count() + ROWS - 1) / ROWS;
    return (long) segment.count() * ROW + blocks * Integer.BYTES;
  }

  private static int checksum(ByteBuffer bytes, int from, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.array(), bytes.arrayOffset() + from, length);
    return (int) crc.getValue();
  }

  // ---------------------------------------------------------------------------- reading

  /**
   * Opens the index of a segment.
   *
   * @throws java.nio.file.NoSuchFileException when there is none
   * @throws DamagedException when it is not as it was written
   */
  static IndexFile open(Disk disk, long base) throws IOException {
    DiskFile file = disk.open(name(base));
    try {
      ByteBuffer header = ByteBuffer.allocate(HEADER);
      file.read(0, header);
      if (header.hasRemaining()
          || header.getInt(HEADER - Integer.BYTES) != checksum(header, 0, HEADER - Integer.BYTES)
          || header.getLong(0) != MAGIC
          || header.getLong(8) != base) {
        throw new DamagedException(
            disk.locate(name(base)), 0, "this is not the header of its index");
      }
      return new IndexFile(
          disk, file, new Summary(base, header.getInt(16), header.getLong(20), header.getLong(28)));
    } catch (IOException | RuntimeException failure) {
      file.close();
      throw failure;
    }
  }

  Summary summary() {
    return segment;
  }

  @Override
  public long position(long number) throws IOException {
    return value(0, Math.toIntExact(number - segment.base()));
  }

  @Override
  public long find(long id) throws IOException {
    int row = search(1, id);
    return row < segment.count() && key(1, row) == id ? segment.base() + value(1, row) : -1;
  }

  @Override
  public long since(long millis) throws IOException {
    int row = search(0, millis);
    return row < segment.count() ? segment.base() + row : -1;
  }

  /** Returns the first row of a table with a key that is no less; their number when none is. */
  private int search(int table, long key) throws IOException {
    int low = 0;
    int high = segment.count();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (key(table, middle) < key) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private long key(int table, int row) throws IOException {
    load(table, row);
    return block.getLong(row % ROWS * ROW);
  }

  private int value(int table, int row) throws IOException {
    load(table, row);
    return block.getInt(row % ROWS * ROW + Long.BYTES);
  }

  /** Reads the block with a row, unless it was the last one read. */
  private void load(int table, int row) throws IOException {
    int first = row - row % ROWS;
    long at = HEADER + table * tableBytes(segment) + (long) row / ROWS * BLOCK;
    if (at == loaded) {
      return;
    }
    loaded = -1;
    int length = Math.min(ROWS, segment.count() - first) * ROW;
    file.read(at, block.clear().limit(length + Integer.BYTES));
    if (block.hasRemaining() || block.getInt(length) != checksum(block, 0, length)) {
      throw new DamagedException(
          disk.locate(name(segment.base())), at, "the checksum of the block does not match");
    }
    loaded = at;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
