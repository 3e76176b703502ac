package io.starling.events;

import io.starling.kit.log.ConfirmedBatch;
import io.starling.kit.log.LocalLog;
import io.starling.kit.log.LogPolicy;
import io.starling.kit.log.LogUser;
import io.starling.kit.log.ReplicatedLog;
import io.starling.kit.log.ReplicationBatch;
import io.starling.kit.log.RetentionHold;
import io.starling.kit.log.ZoneRule;
import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.Place;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.KeptEvent;
import io.starling.router.memory.NamedPublications.Name;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.Full;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.Outlet.Taken;
import io.starling.store.log.JournalEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the events of a history in a {@link ReplicatedLog}. It gives each event a stamp, which
 * orders the events of all nodes, and its {@link ReplicaWatermarks}.
 *
 * <p>Threads: safe for all. Only the methods that the log calls wait for the disk.
 */
final class HistoryWriter implements LogUser<Entry> {

  private static final Logger LOG = LoggerFactory.getLogger(HistoryWriter.class);

  /** Keeps the events that follow some positions. */
  private record Unprocessed(List<Place> positions) implements RetentionHold {

    @Override
    public long firstNeeded(LocalLog log) throws IOException {
      long first = Long.MAX_VALUE;
      for (Place position : positions) {
        first = Math.min(first, new EventLog(log).next(position));
      }
      return first;
    }
  }

  /** The hold against expiry, and the second in which it was made. */
  private record ExpiryHold(long second, RetentionHold hold) {}

  private final EventStorage.OpenHistory history;
  private final EventWork work;
  private final ReplicatedLog<Entry> log;
  private final EventWriter encoder;
  private final HistoryCommits commits;
  private final ReplicaWatermarks watermarks = new ReplicaWatermarks();
  private final Consumer<List<JournalEntry>> onReplicas;

  private volatile HistorySettings settings;
  private volatile Stamps stamps;
  private volatile boolean hasEnded;
  private volatile @Nullable ExpiryHold expiryHold;

  /** The local log whose latest stamp has been restored. */
  private volatile @Nullable LocalLog resumed;

  /** The highest stamp that a {@link #restamp} has passed. Guarded by this. */
  private long restampedUpTo;

  /**
   * Opens no file yet.
   *
   * @param onReplicas takes the events of other nodes when they are on this node's disk
   */
  HistoryWriter(
      EventStorage.OpenHistory history,
      HistorySettings settings,
      Stamps stamps,
      Consumer<List<JournalEntry>> onReplicas) {
    this.history = history;
    this.work = history.work();
    this.settings = settings;
    this.stamps = stamps;
    this.onReplicas = onReplicas;
    this.encoder = new EventWriter(history.name().realm());
    this.commits =
        new HistoryCommits(
            this, history.network().incarnation(), history.setup().files().redaction());
    this.log = new ReplicatedLog<>(work.logs(), history.setup(), this, history.network());
  }

  static LogPolicy policyOf(HistorySettings settings) {
    boolean isStrict = settings.copiesMissing() == MissingCopies.REFUSE;
    ZoneRule zones =
        switch (settings.zoneReplication()) {
          case SYNC -> ZoneRule.SYNC;
          case STRICT -> ZoneRule.STRICT;
          case ASYNC -> ZoneRule.ASYNC;
        };
    return new LogPolicy(
        settings.events(), settings.bytes(), settings.ageMax(), settings.copies(), isStrict, zones);
  }

  ReplicatedLog<Entry> log() {
    return log;
  }

  HistoryCommits commits() {
    return commits;
  }

  HistorySettings settings() {
    return settings;
  }

  /**
   * Returns whether a replica on this node is enough to acknowledge a retry of its event. It is the
   * only copy if the origin lost power before its own sync, which a strict policy must not risk.
   */
  boolean isSafeAsCopy() {
    LogPolicy policy = policyOf(settings);
    return policy.copies() == 1 || (policy.copies() == 2 && !policy.requiresReplicas());
  }

  void setSettings(HistorySettings next) {
    settings = next;
    log.setPolicy(policyOf(next));
  }

  /** Continues with the stamps of a realm that was opened again. */
  void setStamps(Stamps next) {
    stamps = next;
    resumed = null;
  }

  /** Returns a stamp after all events that were added so far. */
  long position() {
    return stamps.next(work.unixMillis());
  }

  /** Returns when every event up to a stamp is queued, and later events get later stamps. */
  synchronized void skipStampsUpTo(long stamp) {
    stamps.seen(stamp);
  }

  /** Queues an event in the order of its stamp; returns false if the history has ended. */
  synchronized boolean add(KeptEvent event, long unixMillis) {
    return log.append(new Entry(stamps.next(unixMillis), unixMillis, event));
  }

  /** Reports when all events so far are on this node's disk and on their replicas. */
  Taken whenStored(Consumer<@Nullable Failure> then) {
    if (work.logs().isLeaving()) { // The hand-over may have missed the event.
      then.accept(Failure.LEAVING);
      return Taken.LATER;
    }
    boolean waits = log.whenReplicated(delay -> then.accept(delay == null ? null : defer(delay)));
    return waits ? Taken.LATER : Taken.AT_ONCE;
  }

  private Failure defer(String reason) {
    return Failure.unstored(
        hasEnded
            ? reason
            : "the event was delivered to subscribers, and will be stored later: " + reason);
  }

  /** Notes whether a member is missing. Call it once a second. */
  void tick() {
    long now = work.unixMillis();
    watermarks.update(now, history.network().isWhole());
    if (watermarks.isInOutage(now)) {
      log.announceLatest(watermarks.outageMillis());
    }
  }

  /** Closes the files, which stay, and takes no more events. */
  void end() {
    hasEnded = true;
    log.close();
  }

  // ---------------------------------------------------------------------- called by the log

  @Override
  public long bytesOf(Entry event) {
    return event.event().bytes();
  }

  /** After a crash, another node repeats an outbox's rows unless it finds them on a replica. */
  @Override
  public boolean goesToReplicaFirst(Entry event) {
    Name name = event.event().name();
    return name != null && name.isInWindow() && settings.copies() > 1 && isSafeAsCopy();
  }

  /** Continues after the stamps on disk. The clock may have been set back since they were made. */
  @Override
  public void beforeWrite(LocalLog own) throws IOException {
    if (own.equals(resumed)) {
      return;
    }
    EventLog events = new EventLog(own);
    long end = events.latestStamp();
    for (LocalLog each : log.local().all()) {
      try {
        stamps.seen(new EventLog(each).latestStamp());
      } catch (IOException unreadable) { // Readers of that log get the failure too.
        LOG.atWarn().addKeyValue("error", unreadable).log("an event cannot be read");
      }
    }
    watermarks.resume(Objects.requireNonNullElse(events.watermarks(own.latest()), Place.START));
    synchronized (this) {
      restampedUpTo = end;
      log.updateQueued(this::restamp);
      resumed = own;
    }
  }

  private Entry restamp(Entry event) {
    long stamp = event.position();
    restampedUpTo = stamp > restampedUpTo ? stamp : stamps.next(event.unixMillis());
    return new Entry(restampedUpTo, event.unixMillis(), event.event());
  }

  @Override
  public List<JournalEntry> encode(List<Entry> events) {
    watermarks.update(work.unixMillis(), history.network().isWhole());
    return events.stream().map(it -> encoder.write(it, watermarks.at(it.unixMillis()))).toList();
  }

  @Override
  public void confirmed(ConfirmedBatch batch) {
    commits.confirmed(batch);
  }

  @Override
  public RetentionHold hold() {
    return settings.full() == Full.REFUSE
        ? new Unprocessed(history.readers().get())
        : RetentionHold.NONE;
  }

  /** Every write asks, and evaluating thousands of positions each time would slow it down. */
  @Override
  public RetentionHold expiryHold() {
    if (settings.time() != null) {
      return RetentionHold.NONE;
    }
    long second = work.unixMillis() / 1000;
    ExpiryHold known = expiryHold;
    if (known == null || known.second != second) {
      List<Place> positions = new ArrayList<>(history.readers().get());
      positions.addAll(history.unawaitedReaders().get());
      known = new ExpiryHold(second, new Unprocessed(positions));
      expiryHold = known;
    }
    return known.hold;
  }

  /** Advances the stamps, so that this node's later events sort after the received ones. */
  @Override
  public void receiving(ReplicationBatch batch) {
    List<JournalEntry> events = batch.entries();
    Entry last = events.isEmpty() ? null : EventReader.ofThread().read(events.getLast());
    stamps.seen(last == null ? 0 : last.position());
    if (batch.isFromOrigin()) {
      watermarks.heard(batch.sequence(), batch.latest());
    }
  }

  @Override
  public void received(ReplicationBatch batch) {
    onReplicas.accept(batch.entries());
  }

  @Override
  public void enterGeneration(long generation) throws IOException {
    work.generations().enter(history.folder(), generation, history.lateEvents());
  }
}
