package io.starling.events;

import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Place.Mark;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.TopicPattern;
import io.starling.store.disk.DamagedException;
import io.starling.store.disk.Disk;
import io.starling.store.log.Journal;
import io.starling.store.log.JournalEntry;
import io.starling.store.log.JournalKeys;
import io.starling.store.log.JournalReader;
import io.starling.store.log.JournalSettings;
import io.starling.store.log.KeyIndex.Numbered;
import io.starling.store.log.Redaction;
import io.starling.wamp.uri.Uri;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The events of a history in a journal, found by their publication or by their position.
 *
 * <p>Threads: one at a time adds, trims and closes; all may read meanwhile. All methods may wait
 * for the disk.
 */
final class EventLog implements Closeable {

  private static final Logger LOG = LoggerFactory.getLogger(EventLog.class);

  /** What is read at once, but for the last event of it. */
  static final long BYTES_AT_ONCE = 4 << 20;

  /** The oldest go a segment at a time, so there have to be some. */
  private static final int SEGMENTS = 16;

  private static final long SEGMENT_MIN = 64 << 10;
  private static final UUID UNUSED_IDENTITY = new UUID(0, 0);
  private static final Duration FOR_EVER = Duration.ofDays(1_000_000);

  /** Takes the place of an event that cannot be read any more, in copies. */
  private static final JournalEntry LOST = new JournalEntry(0, 0, new byte[0]);

  private final Disk disk;
  private final Journal journal;
  private final EventWriter writer;
  private final long segment;
  private final long sequence;
  private final LogStarts starts;
  private final EarlySends earlySends;
  private volatile boolean isClosed;
  private final TopicIndex index;
  private final StampSearch byStamp = new StampSearch(this);

  /** The events that were found to be unreadable since the log was opened. */
  private final Ranges damaged = new Ranges();

  /** The most events that are shown; on disk a segment more may be left. */
  private volatile int shownMax;

  /** The number of the first event that stays whatever the bounds say, and for whom. */
  private volatile long held = Long.MAX_VALUE;

  /** Null while it cannot be told where they are. */
  private @Nullable List<Place> readers = List.of();

  private volatile List<Long> times = List.of();

  /** Readers that have caught up check this event at every read. */
  private volatile @Nullable Latest latestAppended;

  private record Latest(long number, Mark mark) {}

  /** The number of the oldest event whose time was noted. */
  private long timedFrom;

  /** Some events, and the number of the one behind them. */
  record Page(List<Entry> events, long next) {}

  private EventLog(
      Disk disk,
      Journal journal,
      Uri realm,
      long segment,
      long sequence,
      LogStarts starts,
      HistorySettings bounds)
      throws IOException {
    this.earlySends = new EarlySends(disk);
    this.index = new TopicIndex(bounds, journal, disk);
    this.starts = starts;
    this.disk = disk;
    this.journal = journal;
    this.segment = segment;
    this.sequence = sequence;
    this.shownMax = bounds.events();
    this.writer = new EventWriter(realm);
  }

  /**
   * Which events a log has.
   *
   * @param sequence tells where they come from; 0 for a sequence of its own
   * @param first the number of the first one, should the log be new
   */
  record Numbers(long sequence, long first) {

    static final Numbers OWN = new Numbers(0, 1);
  }

  /**
   * Opens the events on a disk. What is damaged is set aside.
   *
   * @param disk of their own, closed with them
   * @param keys encrypt it
   */
  static EventLog open(
      Disk disk, Uri realm, HistorySettings bounds, JournalKeys keys, Numbers numbers)
      throws IOException {
    try {
      long segment =
          Math.clamp(bounds.bytes() / SEGMENTS, SEGMENT_MIN, JournalSettings.SEGMENT_BYTES);
      JournalSettings settings = journalSettings(bounds, segment, UUID.randomUUID()).withKeys(keys);
      Journal journal = Journal.open(disk, settings.beginningWith(numbers.first));
      long sequence = numbers.sequence == 0 ? journal.identity() : numbers.sequence;
      LogStarts starts =
          numbers.sequence == 0
              ? LogStarts.begin(disk, journal, ThreadLocalRandom.current())
              : LogStarts.UNKNOWN;
      EventLog opened = new EventLog(disk, journal, realm, segment, sequence, starts, bounds);
      opened.note();
      return opened;
    } catch (IOException | RuntimeException failure) {
      disk.close();
      throw failure;
    }
  }

  private static JournalSettings journalSettings(
      HistorySettings bounds, long segment, UUID identity) {
    return new JournalSettings(
        segment,
        bounds.events(),
        bounds.bytes(),
        bounds.time().isZero() ? FOR_EVER : bounds.time(),
        true,
        identity);
  }

  /** Returns whether it takes more, or has to be opened again. */
  boolean isUsable() {
    return journal.failure() == null;
  }

  boolean isClosed() {
    return isClosed;
  }

  /** Adds events, and returns when all are on the medium. */
  void add(List<Entry> events, Horizon horizon) throws IOException {
    append(encode(events, horizon), _ -> {});
  }

  /**
   * Like the other method, but passes the events on while they are synced; see {@link EarlySends}.
   */
  void add(List<Entry> events, Horizon horizon, Consumer<List<JournalEntry>> sender)
      throws IOException {
    earlySends.record();
    append(encode(events, horizon), sender);
  }

  private List<JournalEntry> encode(List<Entry> events, Horizon horizon) {
    return events.stream()
        .map(entry -> writer.write(entry, horizon.of(entry.unixMillis())))
        .toList();
  }

  EarlySends earlySends() {
    return earlySends;
  }

  /**
   * Adds events that another node has written, and returns when all are on the medium. It leaves
   * out those that are there, and all when others are missing before them.
   *
   * @param first the number of the first one
   */
  void follow(long first, List<JournalEntry> events) throws IOException {
    long known = latest() + 1 - first;
    if (known >= 0 && known < events.size()) {
      append(events.subList((int) known, events.size()), _ -> {});
    }
  }

  /** Returns whether the first of some events is another one than this log has by its number. */
  boolean differs(long first, List<JournalEntry> events) throws IOException {
    List<JournalEntry> here = events.isEmpty() ? List.of() : only(first);
    if (here.isEmpty()) {
      return false;
    }
    long one = here.getFirst().id();
    long other = events.getFirst().id();
    return one != other && one != LOST.id() && other != LOST.id();
  }

  private void append(List<JournalEntry> events, Consumer<List<JournalEntry>> beforeSync)
      throws IOException {
    long number = journal.append(events, () -> beforeSync.accept(events));
    noteLost(number - events.size() + 1, events);
    latestAppended = isLost(events.getLast()) ? null : new Latest(number, markOf(events.getLast()));
    long first = times.isEmpty() ? events.getFirst().millis() : times.getFirst();
    long latest = events.getLast().millis();
    long before = times.isEmpty() ? first : times.getLast();
    times = List.of(first, latest == 0 ? before : latest); // That of a lost event is not known.
  }

  /** Tells where the events come from: another number for each log that is no copy. */
  long sequence() {
    return sequence;
  }

  StampSearch byStamp() {
    return byStamp;
  }

  TopicIndex index() {
    return index;
  }

  LogStarts starts() {
    return starts;
  }

  /** Gives it another sequence, from when it is opened again. */
  void renew() throws IOException {
    journal.renew();
  }

  /** Returns the number of the oldest event on disk, or of the one that will come. */
  long oldest() {
    return journal.first();
  }

  /** Returns the number of the latest event; of the one before the first when none has come. */
  long latest() {
    return journal.last();
  }

  /** Returns the number from which on there are at most so many events and bytes, or one event. */
  long tail(int events, long bytes) throws IOException {
    long last = latest();
    long from = Math.max(oldest(), last - events + 1);
    while (from < last && journal.bytesFrom(from) > bytes) {
      from += Math.ceilDiv(last - from, 4);
    }
    return from;
  }

  /** Returns some events from a number on as they are on disk, none left out. */
  List<JournalEntry> page(long from) throws IOException {
    return page(from, BYTES_AT_ONCE);
  }

  /** Returns null for an event that is deleted or damaged. */
  @Nullable Mark mark(long number) throws IOException {
    Latest latest = latestAppended;
    return latest != null && latest.number == number && has(number)
        ? latest.mark
        : only(number).stream()
            .filter(entry -> !isLost(entry))
            .map(this::markOf)
            .findAny()
            .orElse(null);
  }

  private Mark markOf(JournalEntry entry) {
    return new Mark(entry.id(), entry.millis(), starts.lineage());
  }

  /** Returns one event as it is on disk; none when it is forgotten or has yet to come. */
  List<JournalEntry> only(long number) throws IOException {
    return has(number) ? page(number, 1).stream().limit(1).toList() : List.of();
  }

  private List<JournalEntry> page(long from, long bytes) throws IOException {
    try (JournalReader reader = journal.read(from)) {
      try {
        List<JournalEntry> events = reader.next(Integer.MAX_VALUE, bytes);
        if (!events.isEmpty() || from < journal.first()) {
          noteLost(from, events);
          return events;
        }
      } catch (DamagedException damage) {
        if (!reader.hasMissed()) {
          throw damage;
        }
      }
      return Collections.nCopies(Math.toIntExact(skipDamage(reader)), LOST); // None at the end.
    }
  }

  private long skipDamage(JournalReader reader) throws IOException {
    long first = reader.number();
    long skipped = reader.skip();
    damaged.add(Math.max(first, oldest()), first + skipped - 1);
    return skipped;
  }

  private void noteLost(long first, List<JournalEntry> events) {
    for (int i = 0; i < events.size(); i++) {
      if (isLost(events.get(i))) {
        damaged.add(first + i, first + i);
      }
    }
  }

  /** Returns whether an entry is the placeholder for an event that could not be read. */
  static boolean isLost(JournalEntry entry) {
    return entry.bytes().length == 0;
  }

  /** Returns the events that were found to be unreadable, unless they were evicted since. */
  List<Ranges.Range> damaged() {
    damaged.remove(0, first() - 1);
    return damaged.list();
  }

  /** See {@link Journal#redactWith}. */
  void redactWith(Redaction erased) {
    journal.redactWith(erased);
  }

  /** See {@link Journal#purge}. */
  long purge() throws IOException {
    return journal.purge();
  }

  /** Forgets all events before a number, as soon as a file has no others. */
  void forget(long before) throws IOException {
    journal.trimTo(before);
    note();
  }

  /** Sets other bounds, and forgets what they leave no room for. */
  void trim(HistorySettings bounds, long unixMillis) throws IOException {
    shownMax = bounds.events();
    journal.setBounds(journalSettings(bounds, segment, UNUSED_IDENTITY));
    journal.trim(unixMillis, held);
    note();
  }

  /** Keeps the events behind these places beyond all bounds. */
  void holdFor(List<Place> places) {
    if (places.equals(readers)) {
      return;
    }
    try {
      long first = Long.MAX_VALUE;
      for (Place place : places) {
        first = Math.min(first, next(place));
      }
      held = first;
      readers = places;
    } catch (IOException unreadable) {
      held = 0; // All, until it can be told.
      readers = null;
    }
  }

  /** Returns the number of the first event behind a place. */
  long next(Place place) throws IOException {
    return place.has(sequence) ? place.of(sequence) + 1 : journal.since(place.newSequencesSince());
  }

  /** Returns the number of the first event that was published at or after a time. */
  long firstSince(long unixMillis) throws IOException {
    return journal.since(unixMillis);
  }

  /** Returns how many events are held for readers. */
  long unread() {
    return Math.max(0, journal.last() - Math.max(held, journal.first()) + 1);
  }

  /** Returns how many more events may come before those that are held reach a bound. */
  long room(HistorySettings bounds) throws IOException {
    if (held == Long.MAX_VALUE) {
      return Long.MAX_VALUE;
    }
    if (journal.bytes() >= bounds.bytes() && journal.bytesFrom(held) >= bounds.bytes()) {
      return 0;
    }
    return bounds.events() == 0 ? Long.MAX_VALUE : bounds.events() - unread();
  }

  /** Returns the latest event, or null. */
  @Nullable Entry last() throws IOException {
    return read(journal.last());
  }

  /** Returns the {@link Horizon} of an event; null when the event is not or no longer there. */
  @Nullable Place horizon(long number) throws IOException {
    return only(number).stream().map(EventReader::horizon).findFirst().orElse(null);
  }

  /** Returns the event of a publication, or null when it is not or no longer there. */
  @Nullable Entry find(long publication) throws IOException {
    return read(number(publication));
  }

  /** Returns the number of the event of a publication; 0 when it is not or no longer there. */
  long number(long publication) throws IOException {
    long number = journal.find(publication);
    return number < first() ? 0 : number;
  }

  /** Returns the number of the oldest event within the limit of events. */
  long first() {
    int shown = shownMax;
    long bound = shown == 0 ? 0 : journal.last() - shown + 1;
    return Math.max(journal.first(), Math.min(bound, held));
  }

  /** Returns null for an event that is deleted or damaged. */
  @Nullable Entry read(long number) throws IOException {
    if (number < 1) {
      return null;
    }
    Page page = read(number, 1);
    return page.events.isEmpty() || page.next != number + 1 ? null : page.events.getFirst();
  }

  /** Reads events; those that are damaged are left out. */
  Page read(long from, int most) throws IOException {
    EventReader events = EventReader.ofThread();
    List<Entry> found = new ArrayList<>();
    try (JournalReader reader = journal.read(from)) {
      List<JournalEntry> next;
      do {
        next = next(reader, most);
        next.stream().map(events::read).filter(Objects::nonNull).forEach(found::add);
      } while (found.isEmpty() && !next.isEmpty());
      return new Page(found, reader.number());
    }
  }

  private List<JournalEntry> next(JournalReader reader, int most) throws IOException {
    while (true) {
      try {
        List<JournalEntry> events = reader.next(most, BYTES_AT_ONCE);
        if (!events.isEmpty() || skipDamage(reader) == 0) { // Whole files may be missing.
          return events;
        }
      } catch (DamagedException damage) {
        LOG.atError().addKeyValue("error", damage.getMessage()).log("skipping a damaged event");
        if (skipDamage(reader) == 0) {
          throw damage;
        }
      }
    }
  }

  /**
   * Returns some events behind a place.
   *
   * @param isOwn whether this is no copy
   * @param bytes ends with the event that makes them as large as this
   * @param since the time of the oldest that is shown, in milliseconds since 1970
   * @param topics events of other topics may be left out; null for all
   */
  DiskRun behind(Place place, boolean isOwn, long bytes, long since, @Nullable TopicPattern topics)
      throws IOException {
    long from = Math.max(next(place), first());
    long last = journal.last(); // Before reading: there may be more by then.
    if (topics != null && from <= last) {
      long shown = Math.max(from, firstShown(since));
      List<Numbered> indexed =
          shown > last ? List.of() : index.find(topics, shown, last, Integer.MAX_VALUE, bytes);
      if (!indexed.isEmpty()) {
        return DiskRun.sparse(sequence, isOwn, shown, last, indexed, starts.lineage());
      }
    }
    List<JournalEntry> events = page(from, bytes);
    if (events.isEmpty() ? first() > from : events.getFirst().millis() < since) {
      // Those before are forgotten, or over. One that is lost has no time: never back from it.
      from = Math.max(from, firstShown(since));
      events = page(from, bytes);
    }
    return new DiskRun(
        sequence, isOwn, from, last, untilDamage(events), List.of(), null, starts.lineage());
  }

  /** Ends a run before damage, so that another log can supply the damaged events. */
  private static List<JournalEntry> untilDamage(List<JournalEntry> events) {
    for (int i = 1; i < events.size(); i++) {
      if (isLost(events.get(i)) && !isLost(events.get(i - 1))) {
        return events.subList(0, i);
      }
    }
    return events;
  }

  /**
   * Returns the number of the first event that readers get.
   *
   * @param since the time of the oldest that is shown, in milliseconds since 1970
   */
  long firstShown(long since) throws IOException {
    return Math.max(first(), Math.min(held, journal.since(since)));
  }

  /** Returns whether the event of a number is on disk. */
  boolean has(long number) {
    return oldest() <= number && number <= latest();
  }

  /** Returns the number of events. */
  long size() {
    return journal.last() - first() + 1;
  }

  /** Returns when the oldest and the latest came; or nothing. Never waits. */
  List<Long> times() {
    return times;
  }

  /** Notes the times, when the oldest event is another one. */
  private void note() {
    long first = first();
    if (first == timedFrom) {
      return;
    }
    timedFrom = first;
    try {
      Entry oldest = read(first);
      Entry latest = last();
      times =
          oldest == null || latest == null
              ? List.of()
              : List.of(oldest.unixMillis(), latest.unixMillis());
    } catch (IOException unreadable) {
      times = List.of(); // Whoever searches is told why.
    }
  }

  /** Returns how many bytes they take on disk. */
  long bytes() {
    return journal.bytes();
  }

  @Override
  public void close() throws IOException {
    isClosed = true;
    try {
      journal.close();
      if (isUsable()) {
        earlySends.end();
      }
    } finally {
      disk.close();
    }
  }
}
