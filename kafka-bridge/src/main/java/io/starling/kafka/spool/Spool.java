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
 * A queue on disk. What was read stays until it is confirmed: so after a crash some entries are
 * read again, and none is missing.
 *
 * <p>Any {@link FlatFile}s are read before the journal, and then removed.
 *
 * <p>Threads: safe for all. {@link #confirm} never waits for the disk.
 */
public final class Spool implements AutoCloseable {

  private static final long SEGMENT_MAX = 4 << 20;
  private static final Duration FOR_EVER = Duration.ofDays(100_000);

  /** An entry that was read; {@link #confirm} says that it has arrived. */
  public static final class Entry {
    private final @Nullable FlatFile file;
    final long number;
    private final byte[] bytes;

    /**
     * @param file null for one of the journal
     * @param number in the journal
     */
    Entry(@Nullable FlatFile file, long number, byte[] bytes) {
      this.file = file;
      this.number = number;
      this.bytes = bytes;
    }

    /** Returns its number in the journal; 0 for an entry of a flat file. */
    public long number() {
      return number;
    }

    /** Returns what was added. */
    public byte[] bytes() {
      return bytes;
    }
  }

  private final Path directory;

  /** The folder that must exist for a write: its own, or the parent of a nested spool. */
  private final Path home;

  private final JournalSettings settings;
  private final Deque<FlatFile> flatFiles;

  /** Null until something waits. */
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
   * Opens a spool with what it has.
   *
   * @param bytesMax the size at which it is full
   * @param keys encrypt it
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

  /** Returns whether a folder has a spool, of which something may wait. */
  public static boolean isThere(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files.anyMatch(Files::isRegularFile);
    } catch (IOException _) { // When something is wrong with it, whoever opens it is told.
      return Files.exists(directory);
    }
  }

  /** Returns the queue, which is opened when it is first needed, or when it has failed. */
  private Queue queue() throws IOException {
    Queue present = queue;
    if (present != null && !present.hasFailed()) {
      return present;
    }
    if (present != null) {
      queue = null;
      present.close();
    }
    if (!Files.isDirectory(home)) { // Its disk is not there, and would hide what is written.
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

  /** Returns the size of its files; 0 when nothing waits. */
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

  /** Returns whether no more is to be added. */
  public boolean isFull() {
    return !hasRoomFor(0);
  }

  /** Returns whether it would not be full with so many more bytes. */
  public boolean hasRoomFor(long more) {
    return bytes() + more < settings.bytes();
  }

  /** Adds entries behind all others. When it returns, they are on disk; when it throws, none is. */
  public synchronized void append(List<byte[]> entries) throws IOException {
    queue().append(entries);
  }

  /**
   * Adds entries that are on their way already, when all others were read: they come before what is
   * added next.
   *
   * @return what to confirm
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

  /** Says that an entry is where it was to go. */
  public void confirm(Entry entry) {
    Queue there = queue;
    if (entry.file != null) {
      entry.file.confirm();
    } else if (there != null) {
      there.confirm(entry);
    }
  }

  /** Removes the files that nobody needs any more. */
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

  /** Returns whether an entry that was read is still there. */
  public synchronized boolean has(Entry entry) {
    return entry.file != null ? flatFiles.contains(entry.file) : queue != null && queue.has(entry);
  }

  /** Closes the files, which stay. */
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
