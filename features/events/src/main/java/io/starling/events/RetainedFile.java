package io.starling.events;

import io.starling.kit.data.Damage;
import io.starling.kit.report.Subject;
import io.starling.router.memory.RetainedEvents;
import io.starling.router.memory.RetainedEvents.Change;
import io.starling.router.memory.RetainedEvents.Part;
import io.starling.router.port.Outlet.Failure;
import io.starling.store.disk.DamagedException;
import io.starling.store.disk.Disk;
import io.starling.store.disk.FileDisk;
import io.starling.store.log.Cut;
import io.starling.store.log.Journal;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.JournalKeys;
import io.starling.store.log.JournalReader;
import io.starling.store.log.JournalSettings;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The retained events of a realm on disk: a journal in which the last {@linkplain RetainedRecord
 * record} of each topic wins. It is compacted when it is several times the size of its live
 * records.
 *
 * <p>Threads: safe for all. {@link #changed} and {@link #trouble} never wait for the disk.
 */
final class RetainedFile {

  private static final Logger LOG = LoggerFactory.getLogger(RetainedFile.class);

  private static final long BYTES_AT_ONCE = 4 << 20;
  private static final long SEGMENT_BYTES = 1 << 20;
  private static final Duration FOR_EVER = Duration.ofDays(1_000_000);

  /** The journal is compacted when it has grown by this factor. */
  private static final int GROWTH = 4;

  private static final long ROOM = 4 << 20;

  /** While writes fail, more changed topics than this are replaced by one full rewrite. */
  private static final int CHANGED_MAX = 100_000;

  private static final long[] KNOWS_NOTHING = {};

  private static final Failure NOT_WRITTEN =
      Failure.unstored("the event was delivered, but retained events cannot be written to disk");

  private final Path folder;
  private final Uri realm;
  private final int incarnation;
  private final RetainedOwner owner;
  private final JournalKeys keys;
  private final InstantSource clock;
  private final EventWriter writer;

  private final Set<Uri> changed = ConcurrentHashMap.newKeySet();
  private final Set<Cut> cuts = ConcurrentHashMap.newKeySet();

  /** The publishers that wait for the next write. It has its own lock, which no write holds. */
  private final List<Consumer<@Nullable Failure>> waiters = new ArrayList<>();

  private volatile @Nullable RetainedEvents events;
  private volatile @Nullable String trouble;

  private @Nullable Disk disk;
  private @Nullable Journal journal;
  private boolean mustRewrite;
  private boolean hasEnded;
  private boolean isOwnerRecorded;

  /**
   * Whether the realm has loaded the files. If not, they are an older realm's, and are replaced.
   */
  private boolean isRead;

  /** The size of the live records at the last compaction or read. */
  private long counted;

  /** Opens no file yet. */
  RetainedFile(Path folder, Uri realm, int incarnation, JournalKeys keys, InstantSource clock) {
    this.folder = folder;
    this.realm = realm;
    this.incarnation = incarnation;
    this.owner = new RetainedOwner(folder);
    this.keys = keys;
    this.clock = clock;
    this.writer = new EventWriter(realm);
  }

  static Subject subjectIn(Uri realm) {
    return new Subject(realm, "retained", "events");
  }

  Uri realm() {
    return realm;
  }

  int incarnation() {
    return incarnation;
  }

  // -------------------------------------------------------------------------------- writing

  /** Marks a topic as changed. {@code now} is the realm's current event table. */
  void changed(Uri topic, RetainedEvents now) {
    if (!changed.contains(topic)) { // A writer reads a topic only after it unmarks it.
      events = now;
      changed.add(topic);
    }
  }

  /** Returns why writes fail, or null. */
  @Nullable String trouble() {
    return trouble;
  }

  /** Returns true for the first waiter, whose caller must schedule {@link #writeForWaiters}. */
  boolean addWaiter(Consumer<@Nullable Failure> then) {
    synchronized (waiters) {
      waiters.add(then);
      return waiters.size() == 1;
    }
  }

  /** Writes the topics that have changed, and reports the outcome to the waiters. */
  void writeForWaiters() {
    List<Consumer<@Nullable Failure>> served;
    synchronized (waiters) {
      served = List.copyOf(waiters);
      waiters.clear();
    }
    Failure failure = isWritten() ? null : NOT_WRITTEN;
    served.forEach(waiter -> waiter.accept(failure));
  }

  private synchronized boolean isWritten() {
    return !hasEnded && write();
  }

  /** Writes the topics that have changed. Returns false if a retry is needed. */
  synchronized boolean write() {
    RetainedEvents present = events;
    if (hasEnded || present == null || (changed.isEmpty() && trouble == null)) {
      return true;
    }
    try {
      Journal open = open();
      recordOwner();
      mustRewrite |= !isRead && open.last() > 0;
      isRead = true;
      if (!mustRewrite) {
        writeChanged(open, present);
      }
      if (mustRewrite || open.bytes() > GROWTH * counted + ROOM) {
        rewrite(open, present);
      }
      if (trouble != null) {
        trouble = null;
        LOG.atInfo().addKeyValue("realm", realm).log("writing retained events to disk works again");
      }
      return true;
    } catch (IOException | RuntimeException failure) {
      failed(failure);
      return false;
    }
  }

  private void recordOwner() throws IOException {
    if (!isOwnerRecorded) {
      owner.set(incarnation);
      isOwnerRecorded = true;
    }
  }

  private void failed(Exception failure) {
    if (trouble == null) {
      LOG.atError()
          .addKeyValue("realm", realm)
          .addKeyValue("error", failure)
          .log("retained events cannot be written to disk; a restart would lose the latest ones");
    }
    trouble = String.valueOf(failure.getMessage());
    if (changed.size() > CHANGED_MAX) {
      mustRewrite = true;
      changed.clear();
    }
  }

  private void writeChanged(Journal open, RetainedEvents present) throws IOException {
    Iterator<Uri> topics = changed.iterator();
    while (topics.hasNext()) {
      List<Uri> taken = new ArrayList<>();
      List<RetainedRecord> records = new ArrayList<>();
      for (long bytes = 0; topics.hasNext() && bytes < BYTES_AT_ONCE; ) {
        Uri topic = topics.next();
        topics.remove(); // First, since it may change again.
        taken.add(topic);
        records.add(record(topic, present.changes(topic, System.nanoTime())));
        bytes += records.getLast().bytes().length;
      }
      try {
        append(open, records);
      } catch (IOException | RuntimeException failure) {
        changed.addAll(taken);
        throw failure;
      }
    }
  }

  private RetainedRecord record(Uri topic, List<Change> changes) {
    return RetainedRecord.of(topic, changes, writer, clock.millis());
  }

  private static void append(Journal open, List<RetainedRecord> records) throws IOException {
    List<JournalEntry> entries = new ArrayList<>();
    for (RetainedRecord record : records) {
      entries.add(new JournalEntry(open.last() + entries.size() + 1, 0, record.bytes()));
    }
    if (!entries.isEmpty()) {
      open.append(entries);
    }
  }

  /** Rewrites the files, so that they contain no event that was cleared or replaced. */
  synchronized void purge(RetainedEvents present) throws IOException {
    if (!hasEnded && exists()) {
      Journal open = open();
      open.roll();
      rewrite(open, present);
    }
  }

  /** Appends records from a backup, and closes the files. */
  synchronized void restore(List<RetainedRecord> records) throws IOException {
    try {
      append(open(), records);
    } finally {
      close();
    }
  }

  /** Compacts the journal. The old records stay valid until the new ones are complete. */
  private void rewrite(Journal open, RetainedEvents present) throws IOException {
    if (Files.getFileStore(folder).getUsableSpace() < 2 * present.bytes() + ROOM) {
      throw new IOException("there is not enough disk space to rewrite the retained events");
    }
    mustRewrite = true; // Until it has succeeded.
    changed.clear(); // First, since topics may change again.
    long first = open.last() + 1;
    Uri after = null;
    do {
      Part part = present.missing(KNOWS_NOTHING, after, System.nanoTime());
      Map<Uri, List<Change>> topics =
          part.changes().stream()
              .collect(
                  Collectors.groupingBy(Change::topic, LinkedHashMap::new, Collectors.toList()));
      List<RetainedRecord> records = new ArrayList<>();
      topics.forEach((topic, changes) -> records.add(record(topic, changes)));
      append(open, records);
      after = part.next();
    } while (after != null);
    append(open, List.of(RetainedRecord.from(first)));
    open.trimTo(first);
    counted = open.bytes();
    mustRewrite = false;
  }

  private Journal open() throws IOException {
    Journal present = journal;
    if (present != null && present.failure() == null) {
      return present;
    }
    close();
    owner.deleteUnlessOf(incarnation);
    Disk opened = FileDisk.open(folder);
    disk = opened;
    Journal made =
        Journal.open(
            opened,
            new JournalSettings(SEGMENT_BYTES, 0, Long.MAX_VALUE, FOR_EVER, true, UUID.randomUUID())
                .withKeys(keys));
    journal = made;
    cuts.addAll(made.cuts());
    return made;
  }

  // -------------------------------------------------------------------------------- reading

  /** Returns the records that were cut off or could not be read. It never waits for the disk. */
  Stream<Damage> damage() {
    return cuts.stream().map(cut -> Damage.of(subjectIn(realm), cut, Damage.Replicas.EVERYWHERE));
  }

  /** Returns whether anything was ever written. */
  boolean exists() {
    return Files.isDirectory(folder);
  }

  /** Returns the live records, and closes the files. */
  synchronized Collection<RetainedRecord> read() throws IOException {
    try {
      List<RetainedRecord> records =
          latest(open()).stream()
              .map(entry -> new RetainedRecord(entry.bytes()))
              .filter(record -> !record.isEmpty())
              .toList();
      counted = records.stream().mapToLong(record -> record.bytes().length).sum();
      isRead = true;
      try {
        recordOwner();
      } catch (IOException full) { // The events are still served, and the next write tries again.
        LOG.atWarn()
            .addKeyValue("realm", realm)
            .addKeyValue("error", full)
            .log(
                "cannot record which realm the retained events belong to; the next write tries"
                    + " again");
      }
      return records;
    } finally {
      close();
    }
  }

  private Collection<JournalEntry> latest(Journal open) throws IOException {
    Map<String, JournalEntry> latest = new LinkedHashMap<>();
    try (JournalReader reader = open.read(open.first())) {
      while (reader.number() <= open.last()) {
        long first = reader.number();
        List<JournalEntry> entries = next(reader);
        if (entries.isEmpty()) {
          cuts.add(new Cut(open.identity(), first, reader.number() - 1));
        }
        for (JournalEntry entry : entries) {
          RetainedRecord record = new RetainedRecord(entry.bytes());
          String topic = record.topic();
          if (topic.isEmpty()) {
            latest.values().removeIf(older -> older.id() < record.first());
          } else {
            latest.put(topic, entry);
          }
        }
      }
    }
    return latest.values();
  }

  private List<JournalEntry> next(JournalReader reader) throws IOException {
    try {
      List<JournalEntry> entries = reader.next(Integer.MAX_VALUE, BYTES_AT_ONCE);
      if (entries.isEmpty()) {
        reader.skip(); // A whole file is missing.
      }
      return entries;
    } catch (DamagedException damage) {
      LOG.atWarn()
          .addKeyValue("realm", realm)
          .addKeyValue("error", damage.getMessage())
          .log("the file of retained events is damaged, and some of them are lost");
      if (reader.skip() == 0) {
        throw damage;
      }
      return List.of();
    }
  }

  // ------------------------------------------------------------------------------- the rest

  /** Closes the files, which stay, and writes nothing more. */
  synchronized void end() {
    hasEnded = true;
    try {
      close();
    } catch (IOException failure) {
      LOG.atWarn()
          .addKeyValue("realm", realm)
          .addKeyValue("error", failure)
          .log("cannot close the file of retained events");
    }
  }

  private void close() throws IOException {
    Journal open = journal;
    Disk opened = disk;
    journal = null;
    disk = null;
    try {
      if (open != null) {
        open.close();
      }
    } finally {
      if (opened != null) {
        opened.close();
      }
    }
  }
}
