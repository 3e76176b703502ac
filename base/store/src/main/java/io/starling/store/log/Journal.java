package io.starling.store.log;

import io.starling.store.disk.DamagedException;
import io.starling.store.disk.Disk;
import io.starling.store.log.SegmentIndex.Summary;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Numbered entries on disk, with limits that evict the oldest. They are read from the files, so
 * memory does not grow with their number.
 *
 * <pre>{@code
 * long last = journal.append(List.of(new JournalEntry(id, millis, bytes))); // synced
 * try (JournalReader reader = journal.read(journal.find(id) + 1)) {
 *   reader.next(100).forEach(...);
 * }
 * }</pre>
 *
 * <p>Threads: one at a time appends, trims and closes; others may read concurrently.
 */
public final class Journal implements Closeable {

  /** The kinds of records. */
  private static final int CLEAR = 1;

  private static final int SEALED = 2;

  static final int READ_BYTES = 64 << 10;
  private static final int ENTRY_HEADER = 2 * Long.BYTES;

  private final Disk disk;
  private volatile JournalSettings settings;
  private final Log log;
  private final Indexes indexes;

  /** Null for an unencrypted journal. */
  private final @Nullable Sealing sealing;

  private volatile Parts parts;
  private volatile Redaction redaction = Redaction.NONE;
  private final Purge purge;

  /**
   * Keeps the files open during a purge's writes. Closing cannot take the journal's own lock,
   * because an append holds that while it runs its caller's task.
   */
  private final Object closing = new Object();

  private boolean isClosed;

  private Journal(Disk disk, JournalSettings settings, Log log) throws IOException {
    this.disk = disk;
    this.settings = settings;
    this.log = log;
    this.indexes = new Indexes(disk);
    this.purge = new Purge(this, disk);
    this.sealing = Sealing.open(disk, settings.keys());
    List<Summary> full = indexes.full(log.all(), settings.cutsDamage());
    OpenIndex open = indexes.scan(log.all().getLast()).whole();
    this.parts = Parts.of(full, open, log.last());
  }

  /**
   * Opens or creates a journal.
   *
   * @throws DamagedException if acknowledged data in the last segment is missing or corrupt, or
   *     whole segments are missing, unless the settings allow truncating damage
   * @throws IOException if its encryption key is not available, among other causes
   */
  public static Journal open(Disk disk, JournalSettings settings) throws IOException {
    Log log = Log.open(disk, settings.log());
    try {
      return new Journal(disk, settings, log);
    } catch (IOException | RuntimeException failure) {
      log.close();
      throw failure;
    }
  }

  /**
   * Appends entries, and returns once all are synced. A batch costs little more than one entry.
   *
   * <p>If it throws and {@link #failure()} is null, nothing was appended, and the call can be
   * retried.
   *
   * @return the number of the last entry
   * @throws LogFailedException if the state on disk is unknown
   */
  public long append(List<JournalEntry> entries) throws IOException {
    return append(entries, () -> {});
  }

  /**
   * Like the other method, with a task that overlaps with the sync. Once the task has run, the
   * entries are either appended or the journal has a {@link #failure()}.
   */
  public synchronized long append(List<JournalEntry> entries, Runnable beforeSync)
      throws IOException {
    List<ByteBuffer> payloads = new ArrayList<>(entries.size());
    long number = log.last();
    for (JournalEntry entry : entries) {
      payloads.add(payload(++number, redaction.apply(entry), sealing));
    }
    Parts present = parts;
    if (log.end().size() >= settings.segmentBytes()) {
      IndexFile.write(disk, present.open()); // First: nothing may fail after the append.
    }
    long last = log.append(sealing == null ? CLEAR : SEALED, payloads, beforeSync);
    log.mentionAcknowledged();
    present = present.rolledTo(log.all().getLast().base());
    for (ByteBuffer payload : payloads) {
      present.open().add(payload.getLong(0), payload.getLong(8), Frame.HEADER + payload.limit());
    }
    parts = present.upTo(last);
    return last;
  }

  private static ByteBuffer payload(long number, JournalEntry entry, @Nullable Sealing sealing) {
    byte[] bytes = sealing == null ? entry.bytes() : sealing.seal(number, entry);
    ByteBuffer payload = ByteBuffer.allocate(ENTRY_HEADER + bytes.length);
    return payload.putLong(entry.id()).putLong(entry.millis()).put(bytes).flip();
  }

  // ---------------------------------------------------------------------------- redacting

  /** Applies a redaction to all entries that are appended or read from now on. */
  public void redactWith(Redaction other) {
    redaction = other;
  }

  /**
   * Removes redacted content from the files, from any thread. It is cheap if the redaction has not
   * changed since the last call. Damaged entries are left as they are.
   *
   * @return the number of entries that were overwritten
   */
  public long purge() throws IOException {
    return purge.run(redaction);
  }

  /** Returns {@link #last} after any running append has finished. */
  synchronized long lastAfterAppend() {
    return last();
  }

  /** Replaces entries of one segment with their redacted form. */
  synchronized void overwrite(SortedSet<Long> numbers, Redaction by) throws IOException {
    whileOpen(() -> rewrite(numbers, by));
  }

  private void rewrite(SortedSet<Long> numbers, Redaction by) throws IOException {
    if (numbers.first() >= parts.open().summary().base()) {
      roll();
    }
    Summary segment = segmentOf(numbers.first());
    if (segment == null) {
      return; // It was just removed.
    }
    SortedMap<Long, Long> byOffset = new TreeMap<>();
    for (long number : numbers) {
      byOffset.put(position(segment, number), number);
    }
    new SegmentRewrite(disk, new Segment(segment.base()))
        .replace(
            byOffset,
            frame ->
                payload(
                    frame.number(),
                    by.apply(Objects.requireNonNull(stored(frame))),
                    frame.kind() == SEALED ? sealing : null));
  }

  /** A change to the files. */
  interface Change {
    void run() throws IOException;
  }

  void whileOpen(Change change) throws IOException {
    synchronized (closing) {
      if (isClosed || failure() != null) {
        throw new IOException("the journal is closed or has failed");
      }
      change.run();
    }
  }

  // ---------------------------------------------------------------------------- removing

  /** Starts a new segment, so that {@link #trimTo} can remove all present entries. */
  public synchronized void roll() throws IOException {
    try {
      // Without an index, one damaged entry would make the whole segment unreadable.
      if (parts.open().summary().count() > 0) {
        IndexFile.write(disk, parts.open());
      }
    } catch (IOException _) {
      // A full disk must not prevent trimming. The first look-up builds the index.
    }
    log.roll();
    parts = parts.rolledTo(log.all().getLast().base());
  }

  /** Changes the size and age limits. The other settings apply only when a journal is opened. */
  public void setBounds(JournalSettings others) {
    settings = others;
  }

  /**
   * Removes the oldest segments that exceed the limits.
   *
   * @param millis the current time in epoch milliseconds
   */
  public void trim(long millis) throws IOException {
    trim(millis, Long.MAX_VALUE);
  }

  /**
   * Removes the oldest segments that exceed the limits, unless they are still needed.
   *
   * @param millis the current time in epoch milliseconds
   * @param needed the number of the first entry that must be kept
   */
  public void trim(long millis, long needed) throws IOException {
    removeWhile(segment -> segment.end() <= needed && isBeyondBounds(segment, millis));
  }

  private boolean isBeyondBounds(Summary oldest, long millis) {
    boolean hasYounger = oldest.end() <= last();
    return oldest.millis() < millis - settings.age().toMillis()
        || (hasYounger && bytes() > settings.bytes())
        || (settings.entries() > 0 && last() - oldest.end() + 1 >= settings.entries());
  }

  /** Removes the segments whose entries are all before a number. */
  public void trimTo(long number) throws IOException {
    removeWhile(segment -> segment.end() <= number);
  }

  private synchronized void removeWhile(Predicate<Summary> isOver) throws IOException {
    while (!parts.full().isEmpty() && isOver.test(parts.full().getFirst())) {
      removeOldest();
    }
    Summary open = parts.open().summary();
    if (parts.full().isEmpty() && open.count() > 0 && isOver.test(open)) {
      roll();
      removeOldest();
    }
  }

  /** Removes a segment, and those that could not be removed earlier. */
  private void removeOldest() throws IOException {
    parts = parts.withoutOldest(); // First, so that readers know why the file is missing.
    while (log.all().getFirst().base() < first()) {
      disk.delete(IndexFile.name(log.all().getFirst().base()));
      disk.delete(KeyFile.name(log.all().getFirst().base()));
      log.dropFirst();
    }
  }

  // ---------------------------------------------------------------------------- reading

  /** Returns a unique id of this journal, which changes when it loses entries. */
  public long identity() {
    return Log.identityOf(log.node(), log.generation());
  }

  /** Changes the {@link #identity}, because other nodes know of entries that it has lost. */
  public void renew() throws IOException {
    log.beginGeneration();
  }

  /**
   * Returns how many entries were cut off with a damaged end when the journal was opened. After a
   * power cut, the true number can be higher.
   */
  public long cutEntries() {
    return log.cutRecords();
  }

  /** See {@link Log#cuts}. */
  public List<Cut> cuts() {
    return log.cuts();
  }

  /** Returns the size of its segments. */
  public long bytes() {
    return parts.bytes();
  }

  /** Returns the size in bytes of the entries from a number onwards. */
  public long bytesFrom(long number) throws IOException {
    Parts present = parts;
    long first = present.from(number);
    Summary segment = present.segmentOf(first);
    if (segment == null) {
      return 0;
    }
    long before =
        present.full().stream()
            .filter(earlier -> earlier.base() < segment.base())
            .mapToLong(Summary::bytes)
            .sum();
    return present.bytes() - before - position(segment, first);
  }

  /**
   * Returns the number of the first entry that a limit of bytes leaves. Full segments are evicted
   * as a whole. The open one is evicted later, so only its entries within the limit count.
   */
  public long firstWithin(long bytes) throws IOException {
    Parts present = parts;
    long left = present.bytes();
    for (Summary segment : present.full()) {
      if (left <= bytes) {
        return segment.base();
      }
      left -= segment.bytes();
    }
    long low = present.open().summary().base();
    long high = last();
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (bytesFrom(middle) > bytes) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Returns the number of the oldest entry or, if there is none, of the next one. */
  public long first() {
    return parts.first();
  }

  /** Returns the number of the last entry; 0 when there never was one. */
  public long last() {
    return parts.last();
  }

  /** Returns the number of the entry with an id; -1 if there is none. */
  public long find(long id) throws IOException {
    return find(id, 0);
  }

  /** Like the other method, but skips the segments that end before a number. */
  public long find(long id, long from) throws IOException {
    Parts present = parts;
    long found = present.open().find(id);
    for (int i = present.full().size() - 1;
        i >= 0 && found < 0 && present.full().get(i).end() > from;
        i--) {
      found = ask(present.full().get(i), index -> index.find(id));
    }
    return found > present.last() ? -1 : found;
  }

  /**
   * Returns the number of the first entry at or after a time or, if there is none, of the next
   * entry to be appended.
   *
   * @param millis in epoch milliseconds
   */
  public long since(long millis) throws IOException {
    Parts present = parts;
    long found = -1;
    for (Summary segment : present.full()) {
      if (found < 0 && segment.millis() >= millis) {
        found = ask(segment, index -> index.since(millis));
      }
    }
    if (found < 0) {
      found = present.open().since(millis);
    }
    return found < 0 ? present.last() + 1 : Math.min(found, present.last() + 1);
  }

  /** Returns -1 if the segment was deleted. */
  private long ask(Summary segment, Indexes.Question question) throws IOException {
    try {
      return indexes.ask(segment.base(), question);
    } catch (NoSuchFileException gone) {
      return -1;
    }
  }

  /**
   * Returns a reader, which also sees entries that are appended later.
   *
   * @param from the number of the first entry to read
   */
  public JournalReader read(long from) {
    return read(from, READ_BYTES);
  }

  /** Like {@link #read(long)}, with a buffer size. A small one suits scattered entries. */
  public JournalReader read(long from, int bufferBytes) {
    return new JournalReader(this, disk, from, redaction, bufferBytes);
  }

  /** Returns the number of the first remaining entry at or after a number. */
  long from(long number) {
    return parts.from(number);
  }

  /** Returns an entry's segment; null if the entry was removed or is not yet appended. */
  @Nullable Summary segmentOf(long number) {
    return parts.segmentOf(number);
  }

  /** Returns whether a segment can still grow, or could when its summary was taken. */
  boolean isOpen(Summary segment) {
    Parts present = parts;
    return segment.base() == present.open().summary().base()
        || !segment.equals(present.segmentOf(segment.base()));
  }

  /** Returns an entry's offset in its segment. */
  long position(Summary segment, long number) throws IOException {
    OpenIndex open = parts.open();
    return segment.base() == open.summary().base()
        ? open.position(number)
        : indexes.ask(segment.base(), index -> index.position(number));
  }

  /** Returns the entry of a frame; null when it cannot be decrypted. */
  @Nullable JournalEntry entry(Frame frame) {
    JournalEntry entry = stored(frame);
    return entry == null ? null : redaction.apply(entry);
  }

  /** Like {@link #entry}, without the redaction. */
  @Nullable JournalEntry stored(Frame frame) {
    ByteBuffer payload = frame.payload();
    long id = payload.getLong();
    long millis = payload.getLong();
    if (frame.kind() == SEALED) {
      byte @Nullable [] opened =
          sealing == null ? null : sealing.open(frame.number(), id, millis, payload);
      return opened == null ? null : new JournalEntry(id, millis, opened);
    }
    byte[] bytes = new byte[payload.remaining()];
    payload.get(bytes);
    return new JournalEntry(id, millis, bytes);
  }

  /** Returns why the journal has failed; null if it has not. */
  public @Nullable LogFailedException failure() {
    return log.failure();
  }

  /** Closes the files without deleting them. */
  @Override
  public void close() throws IOException {
    synchronized (closing) {
      isClosed = true;
    }
    log.close();
  }
}
