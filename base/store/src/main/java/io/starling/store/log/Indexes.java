package io.starling.store.log;

import io.starling.store.disk.DamagedException;
import io.starling.store.disk.Disk;
import io.starling.store.disk.DiskFile;
import io.starling.store.log.SegmentIndex.Summary;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The indexes of full segments. A missing or damaged index is rebuilt from its segment.
 *
 * <p>Threads: safe for all.
 */
final class Indexes {

  private static final Logger LOG = LoggerFactory.getLogger(Indexes.class);

  private final Disk disk;

  Indexes(Disk disk) {
    this.disk = disk;
  }

  /**
   * The result of reading a whole segment.
   *
   * @param index covers the entries before the damage
   */
  record Scan(OpenIndex index, @Nullable DamagedException damage) {

    OpenIndex whole() throws DamagedException {
      if (damage != null) {
        throw damage;
      }
      return index;
    }
  }

  /** Reads a whole segment. */
  Scan scan(Segment segment) throws IOException {
    OpenIndex index = new OpenIndex(segment.base());
    try (DiskFile file = disk.open(segment.name())) {
      FrameReader frames = new FrameReader(file, Segment.HEADER);
      long number = segment.base();
      for (Frame f = frames.next(number); f != null; f = frames.next(++number)) {
        int length = Frame.HEADER + f.payload().remaining();
        index.add(f.payload().getLong(), f.payload().getLong(), length);
      }
      String fault = frames.fault();
      return new Scan(
          index,
          fault == null
              ? null
              : new DamagedException(disk.locate(segment.name()), frames.offset(), fault));
    }
  }

  /**
   * Returns the summaries of all segments except the last, and deletes all other index files.
   *
   * @param toleratesGaps whether missing entries are skipped instead of causing an exception
   */
  List<Summary> full(List<Segment> segments, boolean toleratesGaps) throws IOException {
    List<Summary> full = new ArrayList<>();
    Set<Long> bases = new HashSet<>();
    for (int i = 0; i + 1 < segments.size(); i++) {
      long next = segments.get(i + 1).base();
      full.add(summary(segments.get(i), next, toleratesGaps));
      bases.add(segments.get(i).base());
    }
    for (String name : disk.list()) {
      long base = Math.max(IndexFile.baseOf(name), KeyFile.baseOf(name));
      if (base >= 0 && !bases.contains(base)) {
        disk.delete(name);
      }
    }
    return full;
  }

  private Summary summary(Segment segment, long next, boolean toleratesGaps) throws IOException {
    try (IndexFile index = IndexFile.open(disk, segment.base())) {
      if (index.summary().end() == next) {
        return index.summary();
      }
    } catch (NoSuchFileException | DamagedException _) {
      // It is rebuilt below.
    }
    Scan found = scan(segment);
    Summary summary = found.index.summary();
    if (summary.end() != next) {
      DamagedException damage =
          new DamagedException(
              disk.locate(segment.name()),
              summary.bytes(),
              "entries "
                  + summary.end()
                  + " to "
                  + (next - 1)
                  + " are missing"
                  + (found.damage == null ? "" : ": " + found.damage.getMessage()));
      if (!toleratesGaps) {
        throw damage;
      }
      LOG.error("{}; the journal skips these entries", damage.getMessage());
    }
    IndexFile.write(disk, found.index);
    return summary;
  }

  /** A lookup in an index. */
  interface Question {
    long ask(SegmentIndex index) throws IOException;
  }

  /**
   * Runs a lookup in the index of a full segment.
   *
   * @throws NoSuchFileException if the segment was deleted
   * @throws DamagedException if the segment is damaged and has no index
   */
  long ask(long base, Question question) throws IOException {
    try (IndexFile index = IndexFile.open(disk, base)) {
      return question.ask(index);
    } catch (NoSuchFileException | DamagedException _) {
      return question.ask(remake(base));
    }
  }

  private synchronized OpenIndex remake(long base) throws IOException {
    OpenIndex made = scan(new Segment(base)).whole();
    try {
      IndexFile.write(disk, made);
    } catch (IOException full) {
      LOG.atWarn().setCause(full).log("an index cannot be written; the next look-up tries again");
    }
    return made;
  }
}
