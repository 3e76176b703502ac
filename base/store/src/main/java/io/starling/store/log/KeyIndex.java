package io.starling.store.log;

import io.starling.store.disk.DamagedException;
import io.starling.store.disk.Disk;
import io.starling.store.disk.DiskFile;
import io.starling.store.log.SegmentIndex.Summary;
import io.starling.store.log.SegmentKeys.Hit;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the entries of a {@link Journal} that have a key, without reading the others.
 *
 * <p>Appending never touches the index. The keys of a full segment go into a {@link KeyFile} when
 * they are first needed, and the keys of the open segment are in memory. A search stops at damage
 * and at entries whose keys are unknown; a {@link JournalReader} has to take over there.
 *
 * <p>A file with an earlier {@linkplain Keys#version version} of the keys stays in use, until a
 * search needs a key that it lacks.
 *
 * <p>Threads: safe for all; waits for the disk.
 */
public final class KeyIndex {

  private static final Logger LOG = LoggerFactory.getLogger(KeyIndex.class);

  /** Bounds the time of one search. */
  private static final int SEGMENTS_MAX = 256;

  private static final int READ_BYTES = 1 << 10;

  /** Hits that are at most this far apart on average share their reads. */
  private static final int DENSE_BYTES = 4 << 10;

  /**
   * What a search looks for.
   *
   * @param since the first {@linkplain Keys#version version} that has this kind of key
   */
  public record SearchKey(int hash, int since) {}

  /** Computes the keys of entries. Each version must give all keys of the earlier ones. */
  @FunctionalInterface
  public interface Keys {

    /** Passes on the keys of an entry; returns false if they are unknown. */
    boolean of(JournalEntry entry, IntConsumer keys);

    /** Returns a number that increases whenever entries get a further kind of key. */
    default int version() {
      return 0;
    }
  }

  /** The memory account for a part of the index. Without memory, searches read more from disk. */
  @FunctionalInterface
  public interface Memory {
    /** Sets the charged bytes. Returns false, and changes nothing, if there is no room. */
    boolean tryResize(long bytes);
  }

  /** An entry with its number. */
  public record Numbered(long number, JournalEntry entry) {}

  private final Journal journal;
  private final Disk disk;
  private final Keys keys;
  private final Memory filterMemory;
  private final Memory openMemory;

  /** The segments that cannot be indexed. */
  private final Set<Long> unindexed = ConcurrentHashMap.newKeySet();

  /** For the newest full segments, so that a search for a rare key opens none of their files. */
  private final NavigableMap<Long, KeyFilter> filters = new ConcurrentSkipListMap<>();

  /** Lets only one thread at a time hold the keys of a full segment in memory. */
  private final Object building = new Object();

  private SegmentKeys open = new SegmentKeys(0);

  /** The size of the open segment's keys when they were last read, even if they did not fit. */
  private long openBytes;

  private volatile long builtUpTo;

  /** Creates the index of a journal, which is on this disk. */
  public KeyIndex(Journal journal, Disk disk, Keys keys, Memory filterMemory, Memory openMemory) {
    this.journal = journal;
    this.disk = disk;
    this.keys = keys;
    this.filterMemory = filterMemory;
    this.openMemory = openMemory;
  }

  /**
   * Searches the entries from one number towards another, in either direction.
   *
   * @param wanted at least one key. Only the first one causes files to be built; in each segment,
   *     the search follows the rarest one that is indexed.
   * @param bytes the search stops after the entry that reaches this total size
   * @return at least the entries with all of the keys up to where the search stopped, and the last
   *     entry searched, whatever its keys; none if the index cannot be used at {@code from}
   */
  public List<Numbered> find(List<SearchKey> wanted, long from, long to, int most, long bytes)
      throws IOException {
    return new Search(wanted, from, to, most, bytes).run();
  }

  /** Prepares the next full segment ahead of its first use, if there is one. */
  public void buildNext() throws IOException {
    Summary segment = fullSegmentAt(builtUpTo);
    if (segment != null) {
      addFilter(segment);
    }
    filters.headMap(journal.first()).clear();
    while (filters.size() > SEGMENTS_MAX || (!chargeFilters() && !filters.isEmpty())) {
      filters.pollFirstEntry();
    }
  }

  private boolean chargeFilters() {
    return filterMemory.tryResize(filters.values().stream().mapToLong(KeyFilter::bytes).sum());
  }

  private void addFilter(Summary segment) throws IOException {
    builtUpTo = segment.end();
    build(segment, new SearchKey(0, 0), 0, 1, 0);
    try {
      filters.put(segment.base(), KeyFile.filter(disk, segment));
    } catch (NoSuchFileException | DamagedException _) {
      // Searches work without a filter.
    }
  }

  private @Nullable Summary fullSegmentAt(long number) {
    Summary segment = journal.segmentOf(journal.from(number));
    return segment == null || journal.isOpen(segment) ? null : segment;
  }

  private final class Search {

    private final List<SearchKey> wanted;
    private final long from;
    private final long to;
    private final int step;
    private final int most;
    private final List<Numbered> found = new ArrayList<>();
    private long room;
    private boolean hasBuilt;

    /** The number after the last entry that was searched. */
    private long next;

    Search(List<SearchKey> wanted, long from, long to, int most, long bytes) {
      this.wanted = wanted;
      this.from = from;
      this.to = to;
      this.step = to < from ? -1 : 1;
      this.most = most;
      this.room = bytes;
      this.next = from;
    }

    List<Numbered> run() throws IOException {
      try {
        int segments = 0;
        while (next != to + step && segments < SEGMENTS_MAX && !hasBuilt && searchSegment()) {
          segments++;
        }
        addLastSearched();
      } catch (NoSuchFileException | DamagedException _) { // Trimmed, or for a reader to report.
        return found;
      }
      return found;
    }

    /** Returns whether the search can continue in the next segment. */
    private boolean searchSegment() throws IOException {
      Summary segment = journal.segmentOf(next);
      List<Hit> hits = segment == null ? null : hits(segment);
      if (segment == null || hits == null || !read(segment, hits)) {
        return false;
      }
      next = step > 0 ? Math.min(segment.end(), to + 1) : Math.max(segment.base(), to) - 1;
      return true;
    }

    private @Nullable List<Hit> hits(Summary segment) throws IOException {
      if (unindexed.contains(segment.base())) {
        return null;
      }
      int ordinal = Math.toIntExact(next - segment.base());
      boolean isOpen = journal.isOpen(segment);
      List<Hit> hits = indexed(segment, isOpen, wanted.getFirst(), ordinal);
      if (hits == null && !isOpen) {
        hasBuilt = true;
        hits = build(segment, wanted.getFirst(), ordinal, step, most - found.size());
      }
      for (int i = 1; i < wanted.size() && hits != null && !hits.isEmpty(); i++) {
        List<Hit> others = indexed(segment, isOpen, wanted.get(i), ordinal);
        hits = others != null && areRarer(others, hits) ? others : hits;
      }
      return hits;
    }

    private @Nullable List<Hit> indexed(Summary segment, boolean isOpen, SearchKey key, int ordinal)
        throws IOException {
      if (isOpen) {
        return fromMemory(segment, key, ordinal, step, most - found.size());
      }
      KeyFilter filter = filters.get(segment.base());
      return filter != null && filter.lacks(key)
          ? List.of()
          : fromFile(segment, key, ordinal, step, most - found.size());
    }

    /** If both lists were cut at the same length, the rarer hits reach further. */
    private boolean areRarer(List<Hit> some, List<Hit> others) {
      return some.size() == others.size()
          ? (some.getLast().ordinal() - others.getLast().ordinal()) * step > 0
          : some.size() < others.size();
    }

    /** Returns false if the search ends among these hits. */
    private boolean read(Summary segment, List<Hit> hits) throws IOException {
      if (hits.isEmpty()) {
        return true;
      }
      try (DiskFile file = disk.open(new Segment(segment.base()).name())) {
        FrameReader frames = new FrameReader(file, hits.getFirst().position(), readBytes(hits));
        for (Hit hit : hits) {
          long number = segment.base() + hit.ordinal();
          if ((number - to) * step > 0) {
            break;
          }
          frames.seek(hit.position());
          Frame frame = frames.next(number);
          JournalEntry entry = frame == null ? null : journal.entry(frame);
          if (entry == null) {
            next = number;
            return false;
          }
          found.add(new Numbered(number, entry));
          next = number + step;
          room -= entry.bytes().length;
          if (found.size() == most || room <= 0) {
            return false;
          }
        }
      }
      return true;
    }

    private static int readBytes(List<Hit> hits) {
      int span = hits.getLast().position() - hits.getFirst().position();
      return span / hits.size() > DENSE_BYTES
          ? READ_BYTES
          : Math.clamp(span, READ_BYTES, Journal.READ_BYTES);
    }

    private void addLastSearched() throws IOException {
      long last = next - step;
      if (next != from && (found.isEmpty() || found.getLast().number != last)) {
        try (JournalReader reader = journal.read(last)) {
          reader.next(1).forEach(entry -> found.add(new Numbered(last, entry)));
        }
      }
    }
  }

  private synchronized @Nullable List<Hit> fromMemory(
      Summary segment, SearchKey key, int from, int step, int most) throws IOException {
    if (open.base() != segment.base()) {
      open = new SegmentKeys(segment.base());
      openBytes = 0;
    }
    if (!openMemory.tryResize(openBytes)) {
      return null;
    }
    try {
      return extend(open, segment) ? open.find(key.hash(), from, step, most) : null;
    } finally {
      openBytes = open.bytes();
      if (!openMemory.tryResize(openBytes)) {
        open = new SegmentKeys(segment.base());
        openMemory.tryResize(0);
      }
    }
  }

  private @Nullable List<Hit> fromFile(Summary segment, SearchKey key, int from, int step, int most)
      throws IOException {
    try {
      return KeyFile.find(disk, segment, key, from, step, most);
    } catch (NoSuchFileException | DamagedException _) {
      return null;
    }
  }

  private @Nullable List<Hit> build(Summary segment, SearchKey key, int from, int step, int most)
      throws IOException {
    synchronized (building) {
      List<Hit> builtByOthers = fromFile(segment, key, from, step, most);
      SegmentKeys built = new SegmentKeys(segment.base());
      if (builtByOthers != null || !extend(built, segment)) {
        return builtByOthers;
      }
      try {
        KeyFile.write(disk, segment, built, keys.version());
        if (journal.first() > segment.base()) { // It was trimmed in the meantime.
          disk.delete(KeyFile.name(segment.base()));
        }
      } catch (IOException full) {
        LOG.atWarn()
            .addKeyValue("error", full)
            .log("an index cannot be written; the next search tries again");
      }
      return built.find(key.hash(), from, step, most);
    }
  }

  private boolean extend(SegmentKeys some, Summary segment) throws IOException {
    if (some.covers(segment)) {
      return true;
    }
    try (DiskFile file = disk.open(new Segment(segment.base()).name())) {
      if (some.extend(segment, file, journal, keys)) {
        return true;
      }
    }
    unindexed.removeIf(base -> base < journal.first());
    unindexed.add(segment.base());
    return false;
  }
}
