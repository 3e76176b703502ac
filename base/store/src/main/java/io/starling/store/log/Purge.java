package io.starling.store.log;

import io.starling.store.disk.DamagedException;
import io.starling.store.disk.Disk;
import java.io.IOException;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the entries in a journal's files that a {@link Redaction} changes, and has their segments
 * rewritten. An empty file {@code purged-VERSION} records the progress, so a restart scans nothing.
 *
 * <p>Threads: safe for all; waits for the disk. The journal is locked only while a segment is
 * rewritten.
 */
final class Purge {

  private static final String MARKER = "purged-";
  private static final long BYTES_AT_ONCE = 1 << 20;

  private final Journal journal;
  private final Disk disk;

  /** The version that the files reflect; null until the marker was read. */
  private @Nullable Long version;

  Purge(Journal journal, Disk disk) {
    this.journal = journal;
    this.disk = disk;
  }

  /** Returns the number of entries that were overwritten. */
  synchronized long run(Redaction redaction) throws IOException {
    long wanted = redaction.version();
    long present = version == null ? readMarker() : version;
    long purged = 0;
    if (present != wanted) {
      long last = journal.lastAfterAppend(); // Later entries were redacted when they were appended.
      Collection<Long> ids = redaction.idsSince(present);
      purged = ids == null ? purge(redaction, journal.first(), last) : purge(redaction, ids);
      writeMarker(wanted);
    }
    version = wanted;
    return purged;
  }

  private long purge(Redaction redaction, Collection<Long> ids) throws IOException {
    long purged = 0;
    for (long id : ids) {
      long number = journal.find(id);
      purged += number < 0 ? 0 : purge(redaction, number, number);
    }
    return purged;
  }

  private long purge(Redaction redaction, long first, long last) throws IOException {
    long purged = 0;
    long next = journal.from(first);
    while (next <= last) {
      SegmentIndex.Summary segment = journal.segmentOf(next);
      long end = segment == null ? next + 1 : Math.min(segment.end(), last + 1);
      SortedSet<Long> numbers = changed(redaction, next, end);
      if (!numbers.isEmpty()) {
        journal.overwrite(numbers, redaction);
        purged += numbers.size();
      }
      next = journal.from(end);
    }
    return purged;
  }

  /** Returns which entries before a number still have content that is redacted. */
  private SortedSet<Long> changed(Redaction redaction, long first, long end) throws IOException {
    SortedSet<Long> numbers = new TreeSet<>();
    try (JournalReader reader =
        new JournalReader(journal, disk, first, Redaction.NONE, Journal.READ_BYTES)) {
      while (reader.number() < end) {
        long number = reader.number();
        for (JournalEntry entry : next(reader, Math.toIntExact(end - number))) {
          if (isChanged(entry, redaction.apply(entry))) {
            numbers.add(number);
          }
          number++;
        }
      }
    }
    return numbers;
  }

  @SuppressWarnings("ReferenceEquality") // A redaction returns the entry itself if it is unchanged.
  private static boolean isChanged(JournalEntry entry, JournalEntry redacted) {
    return entry != redacted;
  }

  /** Returns nothing when it has skipped entries that are damaged or were just removed. */
  private static List<JournalEntry> next(JournalReader reader, int most) throws IOException {
    try {
      List<JournalEntry> entries = reader.next(most, BYTES_AT_ONCE);
      if (entries.isEmpty() && reader.skip() == 0) {
        throw new IOException("entry " + reader.number() + " cannot be read");
      }
      return entries;
    } catch (DamagedException damage) {
      if (reader.skip() == 0) {
        throw damage;
      }
      return List.of();
    }
  }

  private long readMarker() throws IOException {
    List<String> markers = markers();
    return markers.size() == 1
        ? HexFormat.fromHexDigitsToLong(markers.getFirst().substring(MARKER.length()))
        : 0;
  }

  /** A crash leaves no marker, or the old one, and then the files are scanned again. */
  private void writeMarker(long purged) throws IOException {
    journal.whileOpen(
        () -> {
          for (String old : markers()) {
            disk.delete(old);
          }
          if (purged != 0) {
            disk.create(MARKER + HexFormat.of().toHexDigits(purged)).close();
          }
        });
  }

  private List<String> markers() throws IOException {
    return disk.list().stream().filter(name -> name.matches(MARKER + "\\p{XDigit}{16}")).toList();
  }
}
