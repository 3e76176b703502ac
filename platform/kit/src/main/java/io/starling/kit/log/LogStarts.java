package io.starling.kit.log;

import io.starling.store.disk.DamagedException;
import io.starling.store.disk.Disk;
import io.starling.store.disk.DiskFile;
import io.starling.store.log.Journal;
import io.starling.store.log.JournalReader;
import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the entry number at which each start of a log continued. A restored log reuses the
 * numbers of the entries that it lost, and these records show from which number on, without a
 * clock.
 *
 * <p>Each start draws a random tag. Its <i>lineage</i> is that tag together with the tags of the
 * two starts before it, each mixed with the last entry of that start. Readers keep the lineage in
 * their position. The reader and the log agree on all entries up to the end of the latest start
 * that ended with the same entry for both. A tag alone proves nothing, because a virtual machine
 * that is resumed from a memory snapshot continues the same start with other entries.
 *
 * <p>The file has a lineage and a first number for each start, and then a CRC-32C.
 *
 * <p>Threads: immutable.
 */
final class LogStarts {

  /** For a replica, or a log whose starts cannot be recorded. */
  static final LogStarts UNKNOWN = new LogStarts(List.of());

  private static final Logger LOG = LoggerFactory.getLogger(LogStarts.class);

  private static final String FILE = "starts";
  private static final String UNFINISHED = FILE + ".tmp";
  private static final int STARTS_MAX = 64;
  private static final int ROW_BYTES = 2 * Long.BYTES;
  private static final int TAG_BITS = 21;

  private record Start(long lineage, long first) {}

  private final List<Start> starts;

  private LogStarts(List<Start> starts) {
    this.starts = starts;
  }

  /** Records a start that continues after the last entry of a journal. */
  static LogStarts begin(Disk disk, Journal journal, RandomGenerator random) throws IOException {
    long next = journal.last() + 1;
    List<Start> starts = read(disk);
    starts.removeIf(start -> start.first >= next); // Those starts have left no entries.
    long parent = starts.isEmpty() ? 0 : starts.getLast().lineage ^ fingerprint(journal);
    long tag = random.nextLong(1, 1L << TAG_BITS);
    starts.add(new Start((parent << TAG_BITS | tag) & Long.MAX_VALUE, next));
    List<Start> kept = starts.subList(Math.max(0, starts.size() - STARTS_MAX), starts.size());
    try {
      write(disk, kept);
      return new LogStarts(List.copyOf(kept));
    } catch (IOException full) { // Stored entries must stay readable on a full disk.
      LOG.atWarn()
          .addKeyValue("error", FailureText.of(full))
          .log(
              "cannot record the position at which a durable history continues after it is opened");
      disk.delete(FILE);
      disk.syncDirectory();
      return UNKNOWN;
    }
  }

  /** Returns as many bits as a tag has, which identify the last entry of a journal. */
  private static long fingerprint(Journal journal) throws IOException {
    ByteBuffer end = ByteBuffer.allocate(3 * Long.BYTES).putLong(journal.last());
    if (journal.first() <= journal.last()) {
      try (JournalReader reader = journal.read(journal.last())) {
        reader.next(1, 1).forEach(entry -> end.putLong(entry.id()).putLong(entry.millis()));
      } catch (DamagedException _) {
        LOG.debug(
            "the last event of a durable history is damaged; after a restore from a backup, readers"
                + " may get more events twice");
      }
    }
    return checksum(end, end.position()) & ((1L << TAG_BITS) - 1);
  }

  /** Returns the lineage of the current start; 0 if unknown. */
  long lineage() {
    return starts.isEmpty() ? 0 : starts.getLast().lineage;
  }

  /**
   * Returns the first number that may belong to another entry than a reader of this lineage has
   * seen; 0 if any number may.
   */
  long divergence(long lineage) {
    for (int unknown = TAG_BITS; unknown <= 2 * TAG_BITS; unknown += TAG_BITS) {
      long ended = lineage >>> unknown;
      for (Start start : starts) {
        if (ended != 0 && (start.lineage >>> TAG_BITS & Long.MAX_VALUE >>> unknown) == ended) {
          return start.first;
        }
      }
    }
    return 0;
  }

  /** A missing or damaged file has no starts. */
  private static List<Start> read(Disk disk) throws IOException {
    List<Start> starts = new ArrayList<>();
    ByteBuffer in = ByteBuffer.allocate(STARTS_MAX * ROW_BYTES + Integer.BYTES);
    try (DiskFile file = disk.open(FILE)) {
      file.read(0, in);
    } catch (NoSuchFileException _) {
      return starts;
    }
    int rows = in.position() - Integer.BYTES;
    if (rows > 0 && rows % ROW_BYTES == 0 && in.getInt(rows) == checksum(in, rows)) {
      for (int at = 0; at < rows; at += ROW_BYTES) {
        starts.add(new Start(in.getLong(at), in.getLong(at + Long.BYTES)));
      }
    }
    return starts;
  }

  private static void write(Disk disk, List<Start> starts) throws IOException {
    ByteBuffer out = ByteBuffer.allocate(starts.size() * ROW_BYTES + Integer.BYTES);
    starts.forEach(start -> out.putLong(start.lineage).putLong(start.first));
    out.putInt(checksum(out, out.position()));
    try (DiskFile file = disk.create(UNFINISHED)) { // Opening the journal has removed an old one.
      file.write(0, out.flip());
      file.sync();
    }
    disk.rename(UNFINISHED, FILE);
    disk.syncDirectory();
  }

  private static int checksum(ByteBuffer bytes, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.slice(0, length));
    return (int) crc.getValue();
  }
}
