package io.starling.store.log;

import static io.starling.store.log.RowTable.checksum;

import io.starling.store.disk.DamagedException;
import io.starling.store.disk.Disk;
import io.starling.store.disk.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The index of a full segment, in the file {@code index-NUMBER}, so that memory does not grow with
 * the journal. A look-up reads a few blocks. Big-endian:
 *
 * <pre>
 *  0  u64  magic
 *  8  u64  number of the first entry
 * 16  u32  number of entries
 * 20  u64  latest time of an entry
 * 28  u64  length of the segment
 * 36  u32  CRC-32C of the above
 * 40       for each entry in order: u64 latest time up to it, u32 offset in the segment
 *          for each id in order: u64 id, u32 ordinal of its entry
 * </pre>
 *
 * <p>Both are a {@link RowTable}.
 *
 * <p>Threads: one at a time.
 */
final class IndexFile implements SegmentIndex, Closeable {

  private static final String PREFIX = "index-";
  private static final long MAGIC = 0x5354_4152_4c49_4401L; // "STARLID", version 1
  private static final int HEADER = 40;

  private final DiskFile file;
  private final Summary segment;
  private final RowTable places;
  private final RowTable ids;

  private IndexFile(Disk disk, DiskFile file, Summary segment) {
    String location = disk.locate(name(segment.base()));
    this.file = file;
    this.segment = segment;
    this.places = new RowTable(file, location, HEADER, segment.count());
    this.ids =
        new RowTable(file, location, HEADER + RowTable.bytes(segment.count()), segment.count());
  }

  static String name(long base) {
    return Names.numbered(PREFIX, base);
  }

  /** Returns the base of the segment that an index file belongs to; -1 for any other file. */
  static long baseOf(String name) {
    return Names.numberOf(PREFIX, name);
  }

  // ---------------------------------------------------------------------------- writing

  /**
   * Writes and syncs the index of a full segment. The sync ensures that an older index of the same
   * segment cannot reappear.
   */
  static void write(Disk disk, OpenIndex index) throws IOException {
    Summary segment = index.summary();
    ByteBuffer out =
        ByteBuffer.allocate(Math.toIntExact(HEADER + 2 * RowTable.bytes(segment.count())));
    out.putLong(MAGIC).putLong(segment.base()).putInt(segment.count());
    out.putLong(segment.millis()).putLong(segment.bytes()).putInt(checksum(out, 0, out.position()));
    RowTable.Writer rows = new RowTable.Writer(out);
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

  // ---------------------------------------------------------------------------- reading

  /**
   * Opens the index of a segment.
   *
   * @throws java.nio.file.NoSuchFileException if there is none
   * @throws DamagedException if it is corrupt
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
            disk.locate(name(base)), 0, "the header does not belong to this index");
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
    return places.value(Math.toIntExact(number - segment.base()));
  }

  @Override
  public long find(long id) throws IOException {
    int row = ids.search(id);
    return row < segment.count() && ids.key(row) == id ? segment.base() + ids.value(row) : -1;
  }

  @Override
  public long since(long millis) throws IOException {
    int row = places.search(millis);
    return row < segment.count() ? segment.base() + row : -1;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
