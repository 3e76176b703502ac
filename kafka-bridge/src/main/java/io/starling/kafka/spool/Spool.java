package io.starling.kafka.spool;

import io.starling.store.disk.Disk;
import io.starling.store.disk.FileDisk;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.JournalKeys;
import io.starling.store.log.JournalSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A durable queue with at-least-once delivery. An entry stays until it is confirmed, so a crash can
 * repeat entries but loses none.
 *
 * <p>Any {@link FlatFile}s are read before the journal, and then removed.
 *
 * <p>Threads: safe for all. {@link #confirm} never waits for the disk.
 */
public final class Spool implements AutoCloseable {

  private static final long SEGMENT_MAX = 4 << 20;
  private static final Duration FOR_EVER = Duration.ofDays(100_000);

  /** An entry that was read, to be passed to {@link #confirm} after delivery. */
  public static final class Entry {
    private final @Nullable FlatFile file;
    final long number;
    private final byte[] bytes;

    /** Creates an entry of a flat file, or of the journal if {@code file} is null. */
    Entry(@Nullable FlatFile file, long number, byte[] bytes) {
      this.file = file;
      this.number = number;
      this.bytes = bytes;
    }

    /** Returns its number in the journal; 0 for an entry of a flat file. */
    public long number() {
      return number;
    }

    public byte[] bytes() {
      return bytes;
    }
  }

  private final Path directory;

  /** The folder that must exist for a write: its own, or the parent of a nested spool. */
  private final Path home;

  private final JournalSettings settings;
  private final Deque<FlatFile> flatFiles;

  /** Null until the spool has an entry. */
  private volatile @Nullable Queue queue;

  private Spool(Path directory, Path home, long bytesMax, JournalKeys keys) throws IOException {
    this.directory = directory;
    this.home = home;
    this.settings =
        new JournalSettings(
                Math.min(SEGMENT_MAX, bytesMax / 4), 0, bytesMax, FOR_EVER, true, UUID.randomUUID())
            .withKeys(keys);
    this.flatFiles = directory.equals(home) ? FlatFile.all(directory) : new ArrayDeque<>();
    if (isThere(directory)) {
      queue();
    }
  }

  /**
   * Opens or creates a spool.
   *
   * @param bytesMax the size at which it is full
   * @param keys the encryption keys
   */
  public static Spool open(Path directory, long bytesMax, JournalKeys keys) throws IOException {
    return new Spool(Files.createDirectories(directory), directory, bytesMax, keys);
  }

  /**
   * Opens another spool with the same size and keys, in a subfolder that its first entry creates.
   */
  public Spool openNested(String name) throws IOException {
    return new Spool(directory.resolve(name), directory, settings.bytes(), settings.keys());
  }

  /** Returns whether a folder contains spool files, which may have entries. */
  public static boolean isThere(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.anyMatch(Files::isRegularFile);
    } catch (IOException _) { // Opening the spool will report the error.
      return Files.exists(directory);
    }
  }

  /** Returns the queue. Opens it on first use, and reopens it after a failure. */
  private Queue queue() throws IOException {
    Queue present = queue;
    if (present != null && !present.hasFailed()) {
      return present;
    }
    if (present != null) {
      queue = null;
      present.close();
    }
    if (!Files.isDirectory(home)) { // Its volume is missing, and mounting would hide new files.
      throw new NoSuchFileException(home.toString());
    }
    Disk disk = FileDisk.open(directory);
    try {
      present = Queue.open(disk, settings);
    } catch (IOException | RuntimeException failure) {
      disk.close();
      throw failure;
    }
    queue = present;
    return present;
  }

  /** Returns whether all entries were read. */
  public synchronized boolean isRead() {
    return flatFiles.stream().allMatch(FlatFile::isRead) && (queue == null || queue.isRead());
  }

  /** Returns the number of unconfirmed entries. A flat file counts as one. */
  public synchronized long size() {
    return flatFiles.stream().filter(file -> !file.isDone()).count()
        + (queue == null ? 0 : queue.size());
  }

  /** Returns the number of the last entry. */
  public synchronized long last() {
    return queue == null ? 0 : queue.last();
  }

  /** Returns some unconfirmed entries from a number on, and leaves them in the spool. */
  public synchronized List<JournalEntry> peek(long from) throws IOException {
    if (!flatFiles.isEmpty()) {
      throw new IOException("it has *.spool files, which must be sent first");
    }
    return queue == null ? List.of() : queue.peek(from);
  }

  /** Returns the size of its files; 0 if it has no entries. */
  public synchronized long bytes() {
    return flatFiles.stream().mapToLong(FlatFile::bytes).sum()
        + (queue == null ? 0 : queue.bytes());
  }

  /**
   * Returns how many records of each document were not read yet. It returns null if that is not
   * known: a large spool is counted over several calls, and flat files not at all.
   */
  public synchronized @Nullable Map<String, Long> unread() {
    if (!flatFiles.stream().allMatch(FlatFile::isRead)) {
      return null;
    }
    try {
      return queue == null ? Map.of() : queue.unread();
    } catch (IOException _) { // The writer reports a disk that cannot be read.
      return null;
    }
  }

  public boolean isFull() {
    return !hasRoomFor(0);
  }

  /** Returns whether it stays below its size limit with {@code more} bytes. */
  public boolean hasRoomFor(long more) {
    return bytes() + more < settings.bytes();
  }

  /** Appends entries. If it returns, all are on disk; if it throws, none is. */
  public synchronized void append(List<byte[]> entries) throws IOException {
    queue().append(entries);
  }

  /**
   * Appends entries that are already in flight, so that they precede later ones. All earlier
   * entries must have been read.
   *
   * @return the entries to confirm
   */
  public synchronized List<Entry> appendRead(List<byte[]> entries) throws IOException {
    return queue().appendRead(entries);
  }

  /**
   * Reads the next entry; null when all were read.
   *
   * @param damaged receives the number of damaged entries that were skipped
   */
  public synchronized @Nullable Entry next(LongConsumer damaged) throws IOException {
    for (FlatFile file : flatFiles) {
      byte[] entry = file.next();
      if (entry != null) {
        return new Entry(file, 0, entry);
      }
    }
    return queue == null ? null : queue.next(damaged);
  }

  /** Marks an entry as delivered. */
  public void confirm(Entry entry) {
    Queue there = queue;
    if (entry.file != null) {
      entry.file.confirm();
    } else if (there != null) {
      there.confirm(entry);
    }
  }

  /** Deletes the files whose entries are all confirmed. */
  public synchronized void tidy() throws IOException {
    while (!flatFiles.isEmpty() && flatFiles.getFirst().isDone()) {
      flatFiles.removeFirst().delete();
    }
    if (queue != null) {
      queue.tidy();
    }
  }

  /**
   * Removes the oldest entries while it is full.
   *
   * @return how many of them were never read, by document
   */
  public synchronized Map<String, Long> makeRoom() throws IOException {
    Map<String, Long> lost = new HashMap<>();
    while (isFull() && !flatFiles.isEmpty()) {
      FlatFile oldest = flatFiles.removeFirst();
      for (byte[] entry = oldest.next(); entry != null; entry = oldest.next()) {
        lost.merge(RecordForm.documentOf(entry), 1L, Long::sum);
      }
      oldest.delete();
    }
    if (queue != null) {
      queue.makeRoom().forEach((document, count) -> lost.merge(document, count, Long::sum));
    }
    return lost;
  }

  /** Returns whether an entry that was read has not been dropped since. */
  public synchronized boolean has(Entry entry) {
    return entry.file != null ? flatFiles.contains(entry.file) : queue != null && queue.has(entry);
  }

  /** Closes the files without deleting them. */
  @Override
  public synchronized void close() throws IOException {
    for (FlatFile file : flatFiles) {
      file.close();
    }
    if (queue != null) {
      queue.close();
    }
  }
}
