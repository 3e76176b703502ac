package io.starling.store.log;

import io.starling.store.disk.DamagedException;
import io.starling.store.disk.Disk;
import io.starling.store.disk.DiskFile;
import io.starling.store.log.SegmentIndex.Summary;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the entries of a {@link Journal} in order, each once. It never holds more entries than the
 * caller asked for.
 *
 * <p>Threads: one at a time.
 */
public final class JournalReader implements Closeable {

  private final Journal journal;
  private final Disk disk;
  private final Redaction redaction;
  private final int bufferBytes;
  private long next;

  /** The number of the first entry after the damage that was last reported. */
  private long behindDamage;

  private @Nullable DiskFile file;

  /** The index of the file's segment, once {@link #seek} has needed it. */
  private @Nullable IndexFile index;

  private long base;
  private long position;

  /** Valid up to {@code framesLast}, the journal's last entry when this was created. */
  private @Nullable FrameReader frames;

  private long framesLast;

  JournalReader(Journal journal, Disk disk, long from, Redaction redaction, int bufferBytes) {
    this.bufferBytes = bufferBytes;
    this.redaction = redaction;
    this.journal = journal;
    this.disk = disk;
    this.next = from;
  }

  /** Returns the number of the entry that comes next. */
  public long number() {
    return next;
  }

  /** Continues at another entry. Within one segment, that opens no file. */
  public void seek(long number) throws IOException {
    if (number == next) {
      return;
    }
    next = number;
    behindDamage = 0;
    frames = null;
    Summary segment = journal.segmentOf(number);
    if (segment == null || segment.base() != base || !moveWithin(segment)) {
      close();
    }
  }

  /** Returns false if the segment must be opened again, which also reports any damage. */
  private boolean moveWithin(Summary segment) throws IOException {
    DiskFile open = file;
    if (open == null) {
      return false;
    }
    try {
      if (index == null && !journal.isOpen(segment)) {
        index = IndexFile.open(disk, base);
      }
      position = index == null ? journal.position(segment, next) : index.position(next);
      return position < open.size();
    } catch (NoSuchFileException | DamagedException _) {
      return false;
    }
  }

  /**
   * Returns whether the next entries were removed or are damaged. {@link #skip} moves past them.
   */
  public boolean hasMissed() {
    return behindMissed() > next;
  }

  private long behindMissed() {
    return journal.from(Math.max(next, behindDamage));
  }

  /**
   * Moves to the oldest remaining entry, or past the damage.
   *
   * @return the number of skipped entries
   */
  public long skip() throws IOException {
    long missed = behindMissed() - next;
    if (missed > 0) {
      next += missed;
      close();
    }
    return missed;
  }

  /**
   * Reads up to {@code most} entries; none at the end, or if the next entry was removed.
   *
   * @throws DamagedException if the next entry is corrupt, or its file is missing
   */
  public List<JournalEntry> next(int most) throws IOException {
    return next(most, Long.MAX_VALUE);
  }

  /**
   * Reads up to {@code most} entries; none at the end, or if the next entry was removed.
   *
   * @param bytes reading stops after the entry that reaches this total size
   * @throws DamagedException if the next entry is corrupt, or its file is missing
   */
  public List<JournalEntry> next(int most, long bytes) throws IOException {
    List<JournalEntry> read = new ArrayList<>();
    long room = bytes;
    try {
      while (read.size() < most && room > 0 && next <= journal.last()) {
        Frame frame = frame();
        if (frame == null) {
          return read;
        }
        JournalEntry entry = journal.stored(frame);
        if (entry == null) {
          behindDamage = next + 1;
          throw damage(base, position, "the record is not encrypted with the key in its key file");
        }
        read.add(redaction.apply(entry));
        room -= entry.bytes().length;
        position += Frame.HEADER + frame.payload().limit();
        next++;
      }
    } catch (NoSuchFileException trimmed) { // The disk had closed the file in between.
      close();
    } catch (IOException failure) {
      close();
      if (read.isEmpty()) { // Otherwise the next call reports it.
        throw failure;
      }
    }
    if (next > framesLast) {
      frames = null; // Frees the buffer, because the next entry may be far off.
    }
    return read;
  }

  /** Returns the frame of the next entry, which must be synced; null if it was removed. */
  private @Nullable Frame frame() throws IOException {
    while (true) {
      DiskFile open = file == null ? open() : file;
      if (open == null) {
        return null;
      }
      FrameReader reader = frames;
      if (reader == null || next > framesLast) {
        framesLast = journal.last(); // Before the size: the file may end in a partial entry.
        reader = new FrameReader(open, position, bufferBytes);
        frames = reader;
      }
      Frame frame = reader.next(next);
      if (frame != null) {
        return frame;
      }
      String fault = reader.fault();
      close();
      if (fault != null) {
        behindDamage = next + 1;
        throw damage(base, position, fault);
      }
      // The segment has ended, so continue with the next one.
    }
  }

  /** Opens the segment of the next entry; null if it was removed. */
  private @Nullable DiskFile open() throws IOException {
    Summary segment = journal.segmentOf(next);
    if (segment == null) {
      return null;
    }
    base = segment.base();
    try {
      position = journal.position(segment, next);
      DiskFile opened = disk.open(new Segment(base).name());
      file = opened;
      if (opened.size() > position) {
        return opened;
      }
      throw damage(base, position, "the file ends before entry " + next);
    } catch (NoSuchFileException | DamagedException unusable) {
      close();
      if (journal.from(next) > next) {
        return null;
      }
      behindDamage = segment.end();
      throw unusable instanceof DamagedException
          ? unusable
          : damage(base, 0, "the file is missing");
    }
  }

  private DamagedException damage(long segment, long offset, String reason) {
    return new DamagedException(disk.locate(new Segment(segment).name()), offset, reason);
  }

  /** Closes the current file. The reader stays usable. */
  @Override
  public void close() throws IOException {
    try (DiskFile _ = file;
        IndexFile _ = index) {
      file = null;
      index = null;
      frames = null;
    }
  }
}
