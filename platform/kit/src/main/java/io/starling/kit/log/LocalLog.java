package io.starling.kit.log;

import io.starling.router.port.Reservation;
import io.starling.store.disk.DamagedException;
import io.starling.store.disk.Disk;
import io.starling.store.disk.Folder;
import io.starling.store.log.Cut;
import io.starling.store.log.Journal;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.JournalReader;
import io.starling.store.log.JournalSettings;
import io.starling.store.log.KeyIndex;
import io.starling.store.log.KeyIndex.Numbered;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Consecutive entries of one sequence on this node's disk: the origin's own, or a replica. Users of
 * a {@link ReplicatedLog} read from it, and get it from {@link LocalLogs}.
 *
 * <p>An entry that cannot be read is <i>lost</i>. A placeholder without content takes its number,
 * so replicas keep the numbers of their origin.
 *
 * <p>Threads: one at a time appends, evicts and closes; all may read concurrently. Methods that
 * throw {@link IOException} may wait for the disk.
 */
public final class LocalLog {

  private static final Logger LOG = LoggerFactory.getLogger(LocalLog.class);

  /** A read ends with the entry that reaches this size. */
  public static final long PAGE_BYTES = 4 << 20;

  /** Entries are evicted a segment at a time, so a log needs several. */
  private static final int SEGMENTS = 16;

  private static final long SEGMENT_BYTES_MIN = 64 << 10;
  private static final int SEEK_BYTES = 1 << 10;
  private static final int BATCH_ENDS_MAX = 8;
  private static final UUID UNUSED_IDENTITY = new UUID(0, 0);
  private static final Duration UNLIMITED_AGE = Duration.ofDays(1_000_000);
  private static final JournalEntry LOST = new JournalEntry(0, 0, new byte[0]);

  /** Some intact entries, and the number at which reading continues. */
  public record Page(List<JournalEntry> entries, long next) {}

  /** An entry without its content. */
  public record Header(long number, long id, long millis) {}

  /**
   * Identifies a log's entries.
   *
   * @param sequence 0 for this node's own, which the journal identifies
   * @param first the number of the first entry, if the log is new
   */
  record Numbering(long sequence, long first) {
    static final Numbering OWN = new Numbering(0, 1);
  }

  private final Disk disk;
  private final Journal journal;
  private final long segmentBytes;
  private final long sequence;
  private final LogStarts starts;
  private final EarlySends earlySends;
  private final LateStart lateStart;
  private final @Nullable KeyIndex index;
  private final List<Reservation> indexMemory = new ArrayList<>(0);

  /** The entries that were found to be unreadable since the log was opened. */
  private final Ranges damaged = new Ranges();

  /** The limit for readers. The disk can have one more segment. */
  private volatile int entriesMax;

  private final HeldEntries held = new HeldEntries();
  private final HeldEntries heldFromExpiry = new HeldEntries();

  /** The last entries of the latest batches. A reader that keeps up checks one at every read. */
  private volatile List<Header> batchEnds = List.of();

  private volatile List<Long> times = List.of();

  /** The number of the entry whose time is the first of {@link #times}. */
  private long timedFrom;

  private volatile boolean isClosed;

  private LocalLog(
      Disk disk, LogFiles files, LogPolicy policy, Numbering numbering, RandomGenerator random)
      throws IOException {
    this.disk = disk;
    this.segmentBytes =
        Math.clamp(policy.bytesMax() / SEGMENTS, SEGMENT_BYTES_MIN, JournalSettings.SEGMENT_BYTES);
    JournalSettings settings = settings(policy, new UUID(random.nextLong(), random.nextLong()));
    this.journal =
        Journal.open(disk, settings.withKeys(files.keys()).beginningWith(numbering.first));
    boolean isOwn = numbering.sequence == 0;
    this.sequence = isOwn ? journal.identity() : numbering.sequence;
    this.starts = isOwn ? LogStarts.begin(disk, journal, random) : LogStarts.UNKNOWN;
    this.earlySends = new EarlySends(disk);
    this.lateStart = new LateStart(disk);
    LogFiles.Index wanted = files.index();
    this.index =
        wanted == null
            ? null
            : new KeyIndex(journal, disk, wanted.keys(), reserve(wanted), reserve(wanted));
    this.entriesMax = policy.entriesMax();
  }

  private KeyIndex.Memory reserve(LogFiles.Index wanted) {
    Reservation memory = wanted.memory().open();
    indexMemory.add(memory);
    return memory::tryResize;
  }

  /** Opens or creates a log. A damaged end is cut off, which gives an own log a new sequence. */
  static LocalLog open(
      LogFiles files, LogPolicy policy, Numbering numbering, RandomGenerator random)
      throws IOException {
    Disk disk = files.folder().open();
    try {
      LocalLog log = new LocalLog(disk, files, policy, numbering, random);
      log.updateTimes();
      log.journal.redactWith(files.redaction());
      return log;
    } catch (IOException | RuntimeException failure) {
      disk.close();
      throw failure;
    }
  }

  private JournalSettings settings(LogPolicy policy, UUID identity) {
    Duration age = policy.ageMax().isZero() ? UNLIMITED_AGE : policy.ageMax();
    return new JournalSettings(
        segmentBytes, policy.entriesMax(), policy.bytesMax(), age, true, identity);
  }

  // --------------------------------------------------------------------------------- numbers

  /** Returns the id of the sequence, which is the same on all nodes. */
  public long sequence() {
    return sequence;
  }

  /** Returns the number of the oldest entry on disk, or of the next entry. */
  public long oldest() {
    return journal.first();
  }

  /** Returns the number of the oldest entry that is within the limit of entries, or held. */
  public long first() {
    int limit = entriesMax;
    long bound = limit == 0 ? 0 : journal.last() - limit + 1;
    return Math.max(journal.first(), Math.min(bound, held.first()));
  }

  /** Like {@link #first}, but also skips the entries before a time unless they are held. */
  public long firstUnexpired(long unixMillis) throws IOException {
    return Math.max(first(), Math.min(firstHeldFromExpiry(), journal.since(unixMillis)));
  }

  /** Returns the number of the first entry that a limit of bytes would leave. */
  public long firstWithin(long bytes) throws IOException {
    return journal.firstWithin(bytes);
  }

  /** Returns the number of the first entry with at least this time, or of the next entry. */
  public long firstSince(long unixMillis) throws IOException {
    return journal.since(unixMillis);
  }

  /** Returns the number of the latest entry; if there is none, the number before the next. */
  public long latest() {
    return journal.last();
  }

  /** Returns the number of the entry with an id; 0 if there is none from {@link #first} on. */
  public long numberOf(long id) throws IOException {
    return numberOf(id, 0);
  }

  /** Like the other method, but may miss an entry before a number. */
  long numberOf(long id, long from) throws IOException {
    long number = journal.find(id, from);
    return number < first() ? 0 : number;
  }

  /** Returns the start of a tail that fits both limits, or that has only one entry. */
  public long tail(int entries, long bytes) throws IOException {
    long last = latest();
    long from = Math.max(oldest(), last - entries + 1);
    while (from < last && journal.bytesFrom(from) > bytes) {
      from += Math.ceilDiv(last - from, 4);
    }
    return from;
  }

  /** Returns whether the entry of a number is on disk, even if it is lost. */
  public boolean has(long number) {
    return oldest() <= number && number <= latest();
  }

  /** Returns the number of entries from {@link #first} on. */
  public long size() {
    return journal.last() - first() + 1;
  }

  /** Returns the size on disk. */
  public long bytes() {
    return journal.bytes();
  }

  /** Returns the times of the first and the latest entry; empty if they are unknown. */
  public List<Long> times() {
    return times;
  }

  /** Identifies the latest starts of an own log; 0 for a replica. Readers save it. */
  public long lineage() {
    return starts.lineage();
  }

  /**
   * Returns the first number that a restored disk may have given to another entry than a reader of
   * this {@link #lineage} has seen; 0 if any number may.
   */
  public long divergence(long lineage) {
    return starts.divergence(lineage);
  }

  /** Returns whether replicas may have entries that this log lost in a crash or a revert. */
  public boolean isInDoubt() {
    return earlySends.isInDoubt();
  }

  /** Returns whether this replica began at a number, and other nodes have entries before it. */
  public boolean startsLateAt(long number) {
    return lateStart.isAt(number);
  }

  /** Returns whether {@link #startsLateAt} is certain. A replica from a backup does not know. */
  public boolean knowsItsStart() {
    return lateStart.isRecorded();
  }

  // --------------------------------------------------------------------------------- reading

  /** Returns whether an entry is the placeholder for one that could not be read. */
  public static boolean isLost(JournalEntry entry) {
    return entry.bytes().length == 0;
  }

  /** Returns consecutive entries from a number on, including placeholders; none at the end. */
  public List<JournalEntry> page(long from) throws IOException {
    return page(from, PAGE_BYTES);
  }

  /** Like the other method, but ends with the entry that reaches a size. */
  public List<JournalEntry> page(long from, long bytes) throws IOException {
    try (JournalReader reader = journal.read(from)) {
      try {
        List<JournalEntry> entries = reader.next(Integer.MAX_VALUE, bytes);
        if (!entries.isEmpty() || from < journal.first()) {
          noteLost(from, entries);
          return entries;
        }
      } catch (DamagedException damage) {
        if (!reader.hasMissed()) {
          throw damage;
        }
      }
      return Collections.nCopies(Math.toIntExact(skipDamage(reader)), LOST);
    }
  }

  /** Returns the entry or placeholder of a number; none if it is not on disk. */
  public List<JournalEntry> only(long number) throws IOException {
    return has(number) ? page(number, 1).stream().limit(1).toList() : List.of();
  }

  /** Returns null for an entry that is evicted or lost. */
  public @Nullable JournalEntry get(long number) throws IOException {
    if (number < 1) {
      return null;
    }
    Page page = intact(number, 1);
    return page.entries.isEmpty() || page.next != number + 1 ? null : page.entries.getFirst();
  }

  /** Like {@link #get}, but needs no disk for the end of a recent batch. */
  public @Nullable Header header(long number) throws IOException {
    for (Header end : batchEnds) {
      if (end.number == number && has(number)) {
        return end;
      }
    }
    List<JournalEntry> found = only(number);
    return found.isEmpty() ? null : header(number, found.getFirst());
  }

  private static @Nullable Header header(long number, JournalEntry entry) {
    return isLost(entry) ? null : new Header(number, entry.id(), entry.millis());
  }

  /** Returns entries from a number on, without the lost ones; none only at the end. */
  public Page intact(long from, int countMax) throws IOException {
    try (JournalReader reader = journal.read(from)) {
      List<JournalEntry> next;
      List<JournalEntry> found;
      do {
        next = nextReadable(reader, countMax);
        found = next.stream().filter(entry -> !isLost(entry)).toList();
      } while (found.isEmpty() && !next.isEmpty());
      return new Page(found, reader.number());
    }
  }

  private List<JournalEntry> nextReadable(JournalReader reader, int countMax) throws IOException {
    while (true) {
      try {
        List<JournalEntry> entries = reader.next(countMax, PAGE_BYTES);
        if (!entries.isEmpty() || skipDamage(reader) == 0) { // Whole files may be missing.
          return entries;
        }
      } catch (DamagedException damage) {
        LOG.atError()
            .addKeyValue("error", damage.getMessage())
            .log("skipping a damaged event in a durable history");
        if (skipDamage(reader) == 0) {
          throw damage;
        }
      }
    }
  }

  /**
   * Returns consecutive intact entries from one number down towards another. It skips damage at the
   * start, and ends before later damage, so that a replica can supply those entries.
   */
  public List<Numbered> backwards(long from, long to, int countMax, long bytes) throws IOException {
    List<Numbered> found = new ArrayList<>();
    long room = bytes;
    try (JournalReader reader = journal.read(from, SEEK_BYTES)) {
      for (long number = from; number >= to && found.size() < countMax && room > 0; number--) {
        JournalEntry entry = entryAt(reader, number);
        if (!isLost(entry)) {
          found.add(new Numbered(number, entry));
          room -= entry.bytes().length;
        } else if (!found.isEmpty()) {
          break;
        }
      }
    }
    return found;
  }

  private JournalEntry entryAt(JournalReader reader, long number) throws IOException {
    try {
      reader.seek(number);
      return reader.next(1).stream().findAny().orElse(LOST);
    } catch (DamagedException _) {
      damaged.add(number, number);
      return LOST;
    }
  }

  /** See {@link KeyIndex#find}. Finds nothing without an {@linkplain LogFiles#index index}. */
  public List<Numbered> search(
      List<KeyIndex.SearchKey> keys, long from, long to, int countMax, long bytes)
      throws IOException {
    return index == null ? List.of() : index.find(keys, from, to, countMax, bytes);
  }

  /** Indexes one more full segment, so that the first reader does not have to. */
  void indexNext() throws IOException {
    if (index != null) {
      index.buildNext();
    }
  }

  private long skipDamage(JournalReader reader) throws IOException {
    long first = reader.number();
    long skipped = reader.skip();
    damaged.add(Math.max(first, oldest()), first + skipped - 1);
    return skipped;
  }

  private void noteLost(long first, List<JournalEntry> entries) {
    for (int i = 0; i < entries.size(); i++) {
      if (isLost(entries.get(i))) {
        damaged.add(first + i, first + i);
      }
    }
  }

  /** Returns the entries that were found to be lost, unless they were evicted since. */
  List<Ranges.Range> damaged() {
    damaged.remove(0, first() - 1);
    return damaged.list();
  }

  // --------------------------------------------------------------------------------- writing

  /** Appends entries, and returns when they are synced. */
  void append(List<JournalEntry> entries) throws IOException {
    appended(journal.append(entries), entries);
  }

  /** Like the other method, with a task that sends the entries during the sync. */
  void append(List<JournalEntry> entries, Runnable sendEarly) throws IOException {
    earlySends.record();
    appended(journal.append(entries, sendEarly), entries);
  }

  /** Must return before entries are sent that are not appended yet. */
  void recordEarlySend() throws IOException {
    earlySends.record();
  }

  private void appended(long last, List<JournalEntry> entries) {
    noteLost(last - entries.size() + 1, entries);
    Header end = header(last, entries.getLast());
    if (end != null) {
      List<Header> ends = new ArrayList<>(BATCH_ENDS_MAX);
      ends.add(end);
      ends.addAll(batchEnds.subList(0, Math.min(batchEnds.size(), BATCH_ENDS_MAX - 1)));
      batchEnds = ends;
    }
    long first = times.isEmpty() ? entries.getFirst().millis() : times.getFirst();
    long before = times.isEmpty() ? first : times.getLast();
    long latest = entries.getLast().millis();
    times = List.of(first, latest == 0 ? before : latest); // A placeholder has no time.
  }

  /** Appends those entries of another node that are missing, unless that would leave a gap. */
  void follow(long first, List<JournalEntry> entries) throws IOException {
    long known = latest() + 1 - first;
    if (known >= 0 && known < entries.size()) {
      append(entries.subList((int) known, entries.size()));
    }
  }

  /** Must return before the entries of a batch are stored in this replica. */
  void recordLateStart(ReplicationBatch batch) throws IOException {
    if (has(oldest())) {
      recoverLateStart(batch);
    } else if (batch.knowsEntriesBefore(oldest())) {
      lateStart.record(oldest());
    } else {
      lateStart.recordNone();
    }
  }

  /** Learns from any batch of its sequence whether a replica without that record began late. */
  void recoverLateStart(ReplicationBatch batch) throws IOException {
    if (lateStart.isRecorded() || !has(oldest())) {
      return;
    }
    if (batch.knowsEntriesBefore(oldest())) {
      lateStart.record(oldest());
    } else if (batch.isFromOrigin()) { // Any other sender may lack the earlier entries too.
      lateStart.recordNone();
    }
  }

  /** Stores a batch of this replica's origin, and evicts what the origin has evicted. */
  void followOrigin(ReplicationBatch batch) throws IOException {
    recordLateStart(batch);
    follow(batch.first(), batch.entries());
    lateStart.evictedBefore(batch.oldest());
    evictBefore(batch.oldest());
  }

  /**
   * Returns whether this log has another entry under the last number that it shares with a batch.
   */
  boolean differs(ReplicationBatch batch) throws IOException {
    long number = Math.min(batch.end() - 1, latest());
    List<JournalEntry> here = number >= batch.first() ? only(number) : List.of();
    if (here.isEmpty()) {
      return false;
    }
    long one = here.getFirst().id();
    long other = batch.entries().get((int) (number - batch.first())).id();
    return one != other && one != LOST.id() && other != LOST.id();
  }

  /** Notes that these files may be an older copy. */
  void raiseDoubt() {
    earlySends.raiseDoubt();
  }

  /** Notes that no replica has more entries than this log. */
  void clearDoubt() {
    earlySends.clearDoubt();
  }

  /** Gives the entries another sequence when the log is next opened. */
  void renew() throws IOException {
    journal.renew();
  }

  /** See {@link Journal#purge}. */
  public long purge() throws IOException {
    return journal.purge();
  }

  /** Returns the rest of the names of the log's marker files that start with a prefix. */
  public List<String> markers(String prefix) throws IOException {
    return Folder.suffixes(prefix, disk.list());
  }

  /** Creates an empty file that stays with the entries, and returns when it is synced. */
  public void addMarker(String name) throws IOException {
    Markers.add(disk, name);
  }

  void removeMarker(String name) throws IOException {
    disk.delete(name);
    disk.syncDirectory();
  }

  // ------------------------------------------------------------------------------- retention

  /** Deletes the segments that have only entries before a number. */
  void evictBefore(long number) throws IOException {
    journal.trimTo(number);
    updateTimes();
  }

  /** Applies the limits of a policy at a time. */
  void trim(LogPolicy policy, long unixMillis) throws IOException {
    entriesMax = policy.entriesMax();
    journal.setBounds(settings(policy, UNUSED_IDENTITY));
    journal.trim(0, held.first()); // At this time, nothing has expired.
    journal.trim(unixMillis, firstHeldFromExpiry());
    updateTimes();
  }

  void setHolds(LocalLogs.Retention retention) {
    held.update(retention.hold(), this);
    heldFromExpiry.update(retention.expiryHold(), this);
  }

  private long firstHeldFromExpiry() {
    return Math.min(held.first(), heldFromExpiry.first());
  }

  boolean isHeldFromExpiry() {
    return firstHeldFromExpiry() <= latest();
  }

  long heldEntries() {
    return Math.max(0, journal.last() - Math.max(held.first(), journal.first()) + 1);
  }

  /** Returns how many more entries fit before the held ones reach a limit. */
  long room(LogPolicy policy) throws IOException {
    long from = held.first();
    if (from == Long.MAX_VALUE) {
      return Long.MAX_VALUE;
    }
    if (journal.bytes() >= policy.bytesMax() && journal.bytesFrom(from) >= policy.bytesMax()) {
      return 0;
    }
    return policy.entriesMax() == 0 ? Long.MAX_VALUE : policy.entriesMax() - heldEntries();
  }

  private void updateTimes() {
    long first = first();
    if (first == timedFrom) {
      return;
    }
    timedFrom = first;
    try {
      JournalEntry oldest = get(first);
      JournalEntry latest = get(latest());
      times =
          oldest == null || latest == null ? List.of() : List.of(oldest.millis(), latest.millis());
    } catch (IOException _) {
      times = List.of(); // Readers get the failure, and report it.
    }
  }

  /** Returns false after a failed write; the log has to be opened again then. */
  boolean isUsable() {
    return journal.failure() == null;
  }

  List<Cut> cuts() {
    return journal.cuts();
  }

  boolean isClosed() {
    return isClosed;
  }

  void close() throws IOException {
    isClosed = true;
    indexMemory.forEach(Reservation::close);
    try (disk) {
      journal.close();
      if (isUsable()) {
        earlySends.end();
      }
    }
  }
}
