package io.starling.store.log;

import io.starling.store.disk.DamagedException;
import io.starling.store.disk.Disk;
import io.starling.store.disk.DiskFile;
import io.starling.store.log.KeyIndex.SearchKey;
import io.starling.store.log.SegmentIndex.Summary;
import io.starling.store.log.SegmentKeys.Hit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link SegmentKeys} of a full segment, in the file {@code keys-NUMBER}. The file is never
 * synced, because it can be built again. Big-endian:
 *
 * <pre>
 *  0  u64  magic
 *  8  u64  number of the segment's first entry
 * 16  u32  number of its entries
 * 20  u64  latest time of an entry
 * 28  u64  length of the segment
 * 36  u32  number of rows
 * 40  u32  CRC-32C of the above
 * 44       a {@link RowTable}
 *     u32  {@linkplain KeyIndex.Keys#version version of the keys}; 0 if the file ends before it
 * </pre>
 */
final class KeyFile {

  private static final String PREFIX = "keys-";
  private static final long MAGIC = 0x5354_4152_4c4b_5901L; // "STARLKY", version 1
  private static final int ROWS_AT = 36;
  private static final int HEADER = 44;

  private KeyFile() {}

  static String name(long base) {
    return Names.numbered(PREFIX, base);
  }

  /** Returns the segment that a file belongs to; -1 for a file of another kind. */
  static long baseOf(String name) {
    return Names.numberOf(PREFIX, name);
  }

  static void write(Disk disk, Summary segment, SegmentKeys keys, int version) throws IOException {
    ByteBuffer out =
        ByteBuffer.allocate(Math.toIntExact(versionAt(keys.rowCount()) + Integer.BYTES));
    keys.writeTo(new RowTable.Writer(out.put(header(segment, keys.rowCount()))));
    String name = name(segment.base());
    disk.delete(name + Names.UNFINISHED);
    try (DiskFile file = disk.create(name + Names.UNFINISHED)) {
      file.write(0, out.putInt(version).flip());
    }
    disk.rename(name + Names.UNFINISHED, name);
  }

  private static ByteBuffer header(Summary segment, int rows) {
    ByteBuffer out = ByteBuffer.allocate(HEADER);
    out.putLong(MAGIC).putLong(segment.base()).putInt(segment.count());
    out.putLong(segment.millis()).putLong(segment.bytes()).putInt(rows);
    return out.putInt(RowTable.checksum(out, 0, out.position())).flip();
  }

  private static long versionAt(int rows) {
    return HEADER + RowTable.bytes(rows);
  }

  private static int version(DiskFile file, RowTable table) throws IOException {
    ByteBuffer version = ByteBuffer.allocate(Integer.BYTES);
    file.read(versionAt(table.size()), version);
    return version.hasRemaining() ? 0 : version.getInt(0);
  }

  /**
   * Like {@link SegmentKeys#find}. Returns null if the file is older than the key.
   *
   * @throws java.nio.file.NoSuchFileException if there is no file
   * @throws DamagedException if it is damaged, or was written for other entries
   */
  static @Nullable List<Hit> find(
      Disk disk, Summary segment, SearchKey key, int from, int step, int most) throws IOException {
    try (DiskFile file = disk.open(name(segment.base()))) {
      RowTable table = table(disk, file, segment);
      if (key.since() > 0 && key.since() > version(file, table)) {
        return null;
      }
      List<Hit> hits = new ArrayList<>();
      int row =
          step > 0
              ? table.search(SegmentKeys.row(key.hash(), from))
              : table.search(SegmentKeys.row(key.hash(), from + 1)) - 1;
      while (row >= 0
          && row < table.size()
          && hits.size() < most
          && SegmentKeys.keyOf(table.key(row)) == key.hash()) {
        hits.add(new Hit((int) table.key(row), table.value(row)));
        row += step;
      }
      return hits;
    }
  }

  /** Reads all keys of a segment, and fails as {@link #find} does. */
  static KeyFilter filter(Disk disk, Summary segment) throws IOException {
    try (DiskFile file = disk.open(name(segment.base()))) {
      RowTable table = table(disk, file, segment);
      IntStream.Builder keys = IntStream.builder();
      long previous = Long.MIN_VALUE;
      for (int row = 0; row < table.size(); row++) {
        int key = SegmentKeys.keyOf(table.key(row));
        if (key != previous) {
          keys.add(key);
        }
        previous = key;
      }
      return new KeyFilter(keys.build().toArray(), version(file, table));
    }
  }

  private static RowTable table(Disk disk, DiskFile file, Summary segment) throws IOException {
    String name = name(segment.base());
    ByteBuffer header = ByteBuffer.allocate(HEADER);
    file.read(0, header);
    int rows = header.getInt(ROWS_AT);
    if (!header.flip().equals(header(segment, rows))) {
      throw new DamagedException(
          disk.locate(name), 0, "the key file does not belong to its segment");
    }
    return new RowTable(file, disk.locate(name), HEADER, rows);
  }
}
