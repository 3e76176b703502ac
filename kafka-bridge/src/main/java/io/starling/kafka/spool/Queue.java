package io.starling.kafka.spool;

import io.starling.kafka.spool.Spool.Entry;
import io.starling.store.disk.DamagedException;
import io.starling.store.disk.Disk;
import io.starling.store.disk.DiskFile;
import io.starling.store.log.Journal;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.JournalReader;
import io.starling.store.log.JournalSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A journal that is read once. Its file {@code place} saves the confirmed position on close.
 *
 * <pre>
 *   arrived | under way | read ahead | to be read
 *           ^ needed                 ^ reader
 * </pre>
 *
 * <p>Threads: one at a time, except for {@link #confirm}.
 */
final class Queue implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Queue.class);
  private static final String PLACE = "place";
  private static final int AHEAD_MAX = 500;
  private static final long AHEAD_BYTES = 1 << 20;

  private final Disk disk;
  private final Journal journal;
  private final UnreadCounts unread;
  private JournalReader reader;
  private final Deque<Entry> ahead = new ArrayDeque<>();

  /** The numbers of the entries that are read but not confirmed. */
  private final NavigableSet<Long> underWay = new ConcurrentSkipListSet<>();

  private Queue(Disk disk, Journal journal, long needed) {
    this.disk = disk;
    this.journal = journal;
    this.unread = new UnreadCounts(journal);
    long end = journal.last() + 1; // Below needed if recovery cut off a damaged tail.
    this.reader = journal.read(Math.max(journal.first(), Math.min(needed, end)));
  }

  /** Opens or creates a queue, which takes ownership of the disk. */
  static Queue open(Disk disk, JournalSettings settings) throws IOException {
    Journal journal = Journal.open(disk, settings);
    try {
      return new Queue(disk, journal, takePlace(disk));
    } catch (IOException | RuntimeException failure) {
      journal.close();
      throw failure;
    }
  }

  /** Reads the saved position and deletes its file, which would become stale. */
  private static long takePlace(Disk disk) throws IOException {
    ByteBuffer place = ByteBuffer.allocate(Long.BYTES);
    try (DiskFile file = disk.open(PLACE)) {
      file.read(0, place);
    } catch (NoSuchFileException _) {
      return 0;
    }
    disk.delete(PLACE);
    disk.syncDirectory();
    return place.hasRemaining() ? 0 : place.getLong(0);
  }

  private void leavePlace() throws IOException {
    String draft = PLACE + ".tmp";
    disk.delete(draft);
    try (DiskFile file = disk.create(draft)) {
      file.write(0, ByteBuffer.allocate(Long.BYTES).putLong(0, needed()));
      file.sync();
    }
    disk.rename(draft, PLACE);
    disk.syncDirectory();
  }

  /** Returns whether it must be reopened, because the state on disk is unknown. */
  boolean hasFailed() {
    return journal.failure() != null;
  }

  long bytes() {
    return journal.first() > journal.last() ? 0 : journal.bytes();
  }

  /** Returns the number of unconfirmed entries. */
  long size() {
    return journal.last() - toBeRead() + 1 + underWay.size();
  }

  long last() {
    return journal.last();
  }

  List<JournalEntry> peek(long from) throws IOException {
    try (JournalReader copy = journal.read(Math.max(from, needed()))) {
      return copy.next(Integer.MAX_VALUE, AHEAD_BYTES);
    }
  }

  boolean isRead() {
    return ahead.isEmpty() && reader.number() > journal.last();
  }

  /** Appends entries durably and atomically. */
  void append(List<byte[]> entries) throws IOException {
    long id = journal.last();
    long time = System.currentTimeMillis();
    List<JournalEntry> made = new ArrayList<>(entries.size());
    for (byte[] entry : entries) {
      made.add(new JournalEntry(++id, time, entry));
    }
    journal.append(made);
  }

  /** Appends entries that are already in flight. All earlier entries must have been read. */
  List<Entry> appendRead(List<byte[]> entries) throws IOException {
    if (!isRead()) { // It was reopened, and has unconfirmed entries.
      throw new IOException("the spool has older events that must be sent first");
    }
    long number = reader.number();
    append(entries);
    List<Entry> added = new ArrayList<>(entries.size());
    for (byte[] entry : entries) {
      underWay.add(number);
      added.add(new Entry(null, number++, entry));
    }
    reader.close();
    reader = journal.read(number);
    return added;
  }

  /**
   * Reads the next entry; null when all were read.
   *
   * @param damaged receives the number of damaged entries that were skipped
   */
  @Nullable Entry next(LongConsumer damaged) throws IOException {
    while (!isRead() && ahead.isEmpty()) {
      readAhead(damaged);
    }
    Entry next = ahead.poll();
    if (next != null) {
      underWay.add(next.number);
    }
    return next;
  }

  private void readAhead(LongConsumer damaged) throws IOException {
    long number = reader.number();
    try {
      for (JournalEntry entry : reader.next(AHEAD_MAX, AHEAD_BYTES)) {
        ahead.add(new Entry(null, number++, entry.bytes()));
      }
    } catch (DamagedException damage) {
      long lost = reader.skip();
      LOG.atError()
          .addKeyValue("events", lost)
          .setCause(damage)
          .log("spooled events for Kafka are lost");
      damaged.accept(lost);
    }
  }

  /** Marks an entry as delivered. */
  void confirm(Entry entry) {
    underWay.remove(entry.number);
  }

  boolean has(Entry entry) {
    return entry.number >= journal.first();
  }

  /** See {@link UnreadCounts#from}. */
  @Nullable Map<String, Long> unread() throws IOException {
    return unread.from(toBeRead());
  }

  private long toBeRead() {
    return ahead.isEmpty() ? reader.number() : ahead.getFirst().number;
  }

  /** Returns the number of the first unconfirmed entry. */
  private long needed() {
    long toBeRead = toBeRead();
    Long first = underWay.ceiling(0L);
    return first == null ? toBeRead : Math.min(first, toBeRead);
  }

  /** Trims the journal up to the first unconfirmed entry. */
  void tidy() throws IOException {
    journal.trimTo(needed());
  }

  /**
   * Drops the oldest entries if the journal exceeds its size limit.
   *
   * @return how many of them were never read, by document
   */
  Map<String, Long> makeRoom() throws IOException {
    Map<String, Long> dropped = new HashMap<>(unread.allFrom(toBeRead()));
    journal.trim(0);
    underWay.headSet(journal.first()).clear();
    long lost = 0;
    while (!ahead.isEmpty() && !has(ahead.getFirst())) {
      ahead.remove();
      lost++;
    }
    lost += reader.skip();
    unread
        .allFrom(toBeRead())
        .forEach((document, left) -> dropped.merge(document, -left, Long::sum));
    long damaged = lost - dropped.values().stream().mapToLong(Long::longValue).sum();
    dropped.merge(RecordForm.UNKNOWN_DOCUMENT, damaged, Long::sum);
    dropped.values().removeIf(count -> count <= 0);
    return dropped;
  }

  /** Saves the position, and closes the files. */
  @Override
  public void close() throws IOException {
    try (disk;
        journal;
        JournalReader _ = reader) {
      if (!hasFailed()) {
        tidy();
      }
      leavePlace();
    }
  }
}
