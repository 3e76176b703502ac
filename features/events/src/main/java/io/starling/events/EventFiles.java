package io.starling.events;

import io.starling.events.EventLog.Numbers;
import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.Place;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.Full;
import io.starling.store.log.JournalKeys;
import io.starling.store.log.Redaction;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a node has of a history on disk: its own events, and copies of those of other nodes, each in
 * a {@linkplain CopyName folder}. They have the numbers of their originals, without gaps.
 *
 * <p>Threads: safe for all. All methods may wait for the disk, but for {@link #size}, {@link
 * #bytes} and {@link #times}.
 */
final class EventFiles {

  private static final Logger LOG = LoggerFactory.getLogger(EventFiles.class);

  /** A log that is full has a part free that is less than this one. */
  private static final int SPARE = 8;

  private final Path folder;
  private final EventWork work;
  private final Uri realm;
  private final JournalKeys keys;
  private final Supplier<List<Place>> readers;
  private final Generations.Inspection deleted;
  private final Redaction erased;
  private final OwnSequence ownSequence;

  /** Several nodes may send the same events at once. Taken before the lock of this. */
  private final Object repairing = new Object();

  // Written under the lock of this.
  private volatile @Nullable EventLog own;
  private volatile @Nullable Map<CopyName, EventLog> copies;
  private boolean hasEnded;
  private boolean isPrepared;
  private volatile long generation;

  /** Replaces {@link #generation} when the files are next used. */
  private final AtomicLong nextGeneration;

  /**
   * Opens nothing yet.
   *
   * @param generation of the history
   * @param readers see {@link HistoryContext#readers}
   * @param deleted is shown the events of older generations
   */
  EventFiles(
      Path folder,
      EventWork work,
      Uri realm,
      JournalKeys keys,
      long generation,
      Supplier<List<Place>> readers,
      Generations.Inspection deleted,
      Redaction erased) {
    this.erased = erased;
    this.deleted = deleted;
    this.readers = readers;
    this.folder = folder;
    this.work = work;
    this.realm = realm;
    this.keys = keys;
    this.generation = generation;
    this.nextGeneration = new AtomicLong(generation);
    this.ownSequence = new OwnSequence(folder, sequence -> folderOf(CopyName.of(sequence)));
  }

  /** Returns the generation of the events that are here. Never waits. */
  long generation() {
    return generation;
  }

  /**
   * Deletes the events of older generations before the files are next used. Never waits.
   *
   * @return the generation that was set before
   */
  long setGeneration(long next) {
    return nextGeneration.getAndSet(next);
  }

  private void prepare() throws IOException {
    long next = nextGeneration.get();
    if (!isPrepared || next != generation) {
      requireGoingOn();
      close();
      work.generations().enter(folder, next, deleted);
      generation = next;
      isPrepared = true;
    }
  }

  /**
   * Returns whether a sequence has an open log here; those of older generations have none. Never
   * waits.
   */
  boolean has(long sequence) {
    return openLogs().anyMatch(log -> log.sequence() == sequence);
  }

  private Stream<EventLog> openLogs() {
    Map<CopyName, EventLog> present = copies;
    return Stream.concat(
        present == null ? Stream.of() : present.values().stream(), Stream.ofNullable(own));
  }

  /** Returns this node's own events; opened anew when the disk has failed. */
  synchronized EventLog own(HistorySettings bounds) throws IOException {
    prepare();
    EventLog present = own;
    if (present != null && present.isUsable()) {
      return present;
    }
    if (present != null) {
      own = null;
      present.close();
    }
    EventLog opened = openOwn(bounds);
    own = opened;
    if (copies != null) {
      openMissing(copies, bounds); // What was this node's own may be among them now.
    }
    return opened;
  }

  private EventLog openOwn(HistorySettings bounds) throws IOException {
    requireGoingOn();
    ownSequence.finishEnding();
    EventLog opened = open(folder, bounds, Numbers.OWN);
    try {
      if (ownSequence.note(opened)) {
        return opened;
      }
    } catch (IOException | RuntimeException failure) {
      opened.close();
      throw failure;
    }
    opened.close();
    ownSequence.end();
    return openOwn(bounds);
  }

  /**
   * Continues this node's events in a new sequence, because replicas have events that the log has
   * lost, or may have. Does nothing if the log was replaced.
   */
  synchronized void renew(EventLog log) throws IOException {
    if (!log.equals(own)) {
      return;
    }
    boolean isPrefix = log.earlySends().isInDoubt(); // It has added nothing since its loss.
    if (!isPrefix) {
      ownSequence.forget(); // Its latest events may have the numbers of others: all come again.
      log.renew();
    }
    own = null;
    log.close();
    if (isPrefix) {
      ownSequence.end();
    }
  }

  private EventLog open(Path where, HistorySettings bounds, Numbers numbers) throws IOException {
    requireGoingOn();
    EventLog log = EventLog.open(work.openFiles().open(where), realm, bounds, keys, numbers);
    log.redactWith(erased);
    hold(log, bounds);
    return log;
  }

  private void requireGoingOn() throws IOException {
    if (hasEnded) {
      throw new IOException("the history has ended");
    }
  }

  /** Has a log forget what its bounds leave no room for. */
  void trim(EventLog log, HistorySettings bounds) throws IOException {
    hold(log, bounds);
    log.trim(bounds, work.retention().millis(bounds.time()));
  }

  private void hold(EventLog log, HistorySettings bounds) {
    log.holdFor(bounds.full() == Full.REFUSE ? readers.get() : List.of());
  }

  private synchronized Map<CopyName, EventLog> copies(HistorySettings bounds) throws IOException {
    prepare();
    Map<CopyName, EventLog> present = copies;
    if (present == null) {
      present = new ConcurrentSkipListMap<>();
      openMissing(present, bounds);
      copies = present;
    }
    return present;
  }

  /** Returns the copies, unless the history was deleted since a page of a generation arrived. */
  private Map<CopyName, EventLog> copies(HistorySettings bounds, long ofGeneration)
      throws IOException {
    Map<CopyName, EventLog> all = copies(bounds);
    if (ofGeneration != generation) {
      throw new IOException("the history was deleted");
    }
    return all;
  }

  /** Opens copies that are not open, as when the disk was full before. */
  private void openMissing(Map<CopyName, EventLog> present, HistorySettings bounds)
      throws IOException {
    for (CopyName name : names()) {
      if (present.containsKey(name)) {
        continue;
      }
      try {
        Numbers numbers = new Numbers(name.sequence(), Math.max(1, name.first()));
        present.put(name, open(folderOf(name), bounds, numbers));
      } catch (IOException unusable) { // Without it the rest is found.
        LOG.atError()
            .addKeyValue("error", unusable)
            .log("skipping replicas of another node's events");
      }
    }
  }

  private List<CopyName> names() throws IOException {
    return HistoryFolders.behind(CopyName.PREFIX, folder).stream().map(CopyName::parse).toList();
  }

  /**
   * Keeps events of another node that follow those which are here, and returns when they are on the
   * medium.
   *
   * @param ofGeneration the generation that the page belongs to
   * @return the number of the last one that is here; 0 when there is none; or {@link
   *     Copying#DIVERGED}; but see {@link #repair}
   */
  long keep(CopyPage page, long ofGeneration, HistorySettings bounds) throws IOException {
    if (page.isOfRepair()) {
      synchronized (repairing) {
        return repair(page, ofGeneration, bounds);
      }
    }
    forgetRepaired(page.sequence(), page.oldest(), bounds);
    EventLog copy = copy(page, ofGeneration, bounds);
    if (copy == null) {
      return 0;
    }
    synchronized (copy) {
      if (copy.differs(page.first(), page.events())) {
        return Copying.DIVERGED;
      }
      copy.follow(page.first(), page.events());
      copy.forget(page.oldest());
      hold(copy, bounds);
      copy.trim(bounds, 0); // Not by age: the owner has just said what has expired.
      return copy.latest();
    }
  }

  /** Returns the copy that events belong to: a new one when those of the present one are over. */
  private synchronized @Nullable EventLog copy(
      CopyPage page, long ofGeneration, HistorySettings bounds) throws IOException {
    Map<CopyName, EventLog> all = copies(bounds, ofGeneration);
    CopyName name = CopyName.of(page.sequence());
    EventLog copy = all.get(name);
    boolean isOver = copy != null && (copy.size() == 0 || copy.latest() + 1 < page.oldest());
    if (copy != null && !isOver && copy.isUsable()) {
      return copy;
    }
    Path where = folderOf(name);
    if (copy != null) {
      all.remove(name);
      copy.close();
    }
    if (isOver) {
      HistoryFolders.delete(where);
    }
    if ((page.events().isEmpty() || page.isEarly()) && !Files.exists(where)) {
      return null;
    }
    EventLog opened = open(where, bounds, new Numbers(page.sequence(), page.first()));
    all.put(name, opened);
    return opened;
  }

  /**
   * Keeps those events of a {@link Repair} that are missing here.
   *
   * @return up to which number they are here without a gap, from their first on; or {@link
   *     Repair#OWNED}
   */
  private long repair(CopyPage page, long ofGeneration, HistorySettings bounds) throws IOException {
    if (own(bounds).sequence() == page.sequence()) {
      return Repair.OWNED;
    }
    long missing = page.events().size();
    for (EventLog copy : held(bounds)) {
      if (copy.sequence() == page.sequence() && copy.has(page.first())) {
        return copy.latest();
      }
      if (copy.sequence() == page.sequence() && copy.oldest() > page.first()) {
        missing = Math.min(missing, copy.oldest() - page.first());
      }
    }
    if (missing == 0) {
      return page.first() - 1;
    }
    EventLog copy = repaired(page, ofGeneration, bounds);
    synchronized (copy) {
      copy.follow(page.first(), page.events().subList(0, (int) missing));
      return copy.latest();
    }
  }

  /** Stores replacements for damaged events, like the events of a repair. */
  void keepReplacements(CopyPage page, long ofGeneration, HistorySettings bounds)
      throws IOException {
    synchronized (repairing) {
      EventLog copy = repaired(page, ofGeneration, bounds);
      synchronized (copy) {
        copy.follow(page.first(), page.events());
      }
    }
  }

  /** Returns the copy that a repair goes on with, or a new one. */
  private synchronized EventLog repaired(CopyPage page, long ofGeneration, HistorySettings bounds)
      throws IOException {
    Map<CopyName, EventLog> all = copies(bounds, ofGeneration);
    for (CopyName name : repairsOf(page.sequence(), all)) {
      EventLog copy = Objects.requireNonNull(all.get(name));
      if (copy.isUsable() && copy.latest() + 1 == page.first()) {
        return copy;
      }
    }
    CopyName name = new CopyName(page.sequence(), page.first());
    EventLog failed = all.remove(name);
    if (failed != null) {
      failed.close();
    }
    EventLog opened = open(folderOf(name), bounds, new Numbers(page.sequence(), page.first()));
    all.put(name, opened);
    return opened;
  }

  private static List<CopyName> repairsOf(long sequence, Map<CopyName, EventLog> all) {
    return all.keySet().stream()
        .filter(name -> name.sequence() == sequence && name.isOfRepair())
        .toList();
  }

  /** Deletes what repairs have brought, when the original has forgotten all of it. */
  private synchronized void forgetRepaired(long sequence, long oldest, HistorySettings bounds)
      throws IOException {
    Map<CopyName, EventLog> all = copies(bounds);
    for (CopyName name : repairsOf(sequence, all)) {
      long latest = Objects.requireNonNull(all.get(name)).latest();
      if (Math.max(latest, name.first()) < oldest) { // A new one is still empty.
        delete(name, all);
      }
    }
  }

  private void delete(CopyName name, Map<CopyName, EventLog> all) throws IOException {
    EventLog copy = all.remove(name);
    if (copy != null) {
      copy.close();
    }
    HistoryFolders.delete(folderOf(name));
  }

  /** Returns the position of the latest event, also of other nodes; 0 when there is none. */
  long latest(HistorySettings bounds) throws IOException {
    long latest = 0;
    for (EventLog log : all(bounds)) {
      try {
        Entry last = log.last();
        latest = Math.max(latest, last == null ? 0 : last.position());
      } catch (IOException unreadable) { // Whoever searches there is told.
        LOG.atWarn().addKeyValue("error", unreadable).log("an event cannot be read");
      }
    }
    return latest;
  }

  /** Returns the copies. */
  synchronized List<EventLog> held(HistorySettings bounds) throws IOException {
    own(bounds); // Opening it may make one.
    return List.copyOf(copies(bounds).values());
  }

  /** Returns the logs that this node has written by their folders: its own, and ended ones. */
  synchronized Map<Path, EventLog> authored(HistorySettings bounds) throws IOException {
    Map<Path, EventLog> authored = new HashMap<>(Map.of(folder, own(bounds)));
    for (Map.Entry<CopyName, EventLog> copy : copies(bounds).entrySet()) {
      if (OwnSequence.wasOwn(folderOf(copy.getKey()))) {
        authored.put(folderOf(copy.getKey()), copy.getValue());
      }
    }
    return authored;
  }

  /** Returns the copies, and last this node's own events. */
  synchronized List<EventLog> all(HistorySettings bounds) throws IOException {
    EventLog mine = own(bounds); // First: opening it may make a copy.
    List<EventLog> all = new ArrayList<>(copies(bounds).values());
    all.add(mine);
    return all;
  }

  /**
   * Forgets copies whose last event is over, or beyond a bound by what came later, and of others
   * what is.
   */
  synchronized void tidy(HistorySettings bounds) throws IOException {
    long unixMillis = work.retention().millis(bounds.time());
    EventLog mine = own;
    if (mine != null) {
      forgetRepaired(mine.sequence(), mine.oldest(), bounds);
    }
    Map<CopyName, EventLog> present = copies(bounds);
    openMissing(present, bounds);
    Iterator<Map.Entry<CopyName, EventLog>> all = present.entrySet().iterator();
    while (all.hasNext()) {
      Map.Entry<CopyName, EventLog> copy = all.next();
      EventLog log = copy.getValue();
      synchronized (log) {
        hold(log, bounds);
        if (log.unread() == 0 && isOver(log, bounds, unixMillis)) {
          all.remove();
          log.close(); // Who is about to add to it fails, and says so.
          HistoryFolders.delete(folderOf(copy.getKey()));
        } else if (log.isUsable()) {
          log.trim(bounds, unixMillis); // Its node may be lost, or the disk too full to hear of it.
        }
      }
    }
  }

  private boolean isOver(EventLog copy, HistorySettings bounds, long unixMillis) {
    if (copy.times().isEmpty()) {
      return false;
    }
    long end = copy.times().getLast();
    long time = bounds.time().toMillis();
    List<EventLog> later =
        openLogs()
            .filter(log -> !log.times().isEmpty() && log.times().getFirst() > end)
            .filter(log -> log.times().getFirst() <= unixMillis) // Else its clock is ahead.
            .toList();
    long events = later.stream().mapToLong(EventLog::size).sum();
    long bytes = later.stream().mapToLong(EventLog::bytes).sum();
    return (time > 0 && end + time < unixMillis)
        || (bounds.events() > 0 && events >= bounds.events())
        || bytes >= bounds.bytes() - bounds.bytes() / SPARE;
  }

  private Path folderOf(CopyName name) {
    return folder.resolve(name.folder());
  }

  /** Returns the logs that are open, including replicas. Never waits. */
  Stream<EventLog> open() {
    Map<CopyName, EventLog> replicas = copies;
    return Stream.concat(
        Stream.ofNullable(own), replicas == null ? Stream.empty() : replicas.values().stream());
  }

  /** Returns the number of this node's own events, 0 when they are not open. */
  long size() {
    EventLog present = own;
    return present == null ? 0 : present.size();
  }

  /** Returns how many bytes this node's own events take. */
  long bytes() {
    EventLog present = own;
    return present == null ? 0 : present.bytes();
  }

  /** Returns when this node's oldest and latest event came; nothing when they are not open. */
  List<Long> times() {
    EventLog present = own;
    return present == null ? List.of() : present.times();
  }

  /** Deletes all events, also those of other nodes. This node's go on with the next number. */
  synchronized void clear(HistorySettings bounds) throws IOException {
    EventLog log = own(bounds); // First: opening it may make a copy.
    for (CopyName name : names()) {
      delete(name, copies(bounds));
    }
    log.forget(log.latest() + 1);
  }

  /** Closes the files for ever; they stay. */
  synchronized void end() {
    hasEnded = true;
    close();
  }

  private void close() {
    List<EventLog> open = openLogs().toList();
    own = null;
    copies = null;
    for (EventLog log : open) {
      try {
        log.close();
      } catch (IOException failure) {
        LOG.atWarn()
            .addKeyValue("folder", folder)
            .addKeyValue("error", failure)
            .log("closes badly");
      }
    }
  }
}
