package io.starling.events;

import io.starling.events.Copying.Batch;
import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.Place;
import io.starling.router.loop.Stamps;
import io.starling.router.memory.KeptEvent;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.Full;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.router.port.Outlet.Failure;
import io.starling.router.port.Outlet.Taken;
import io.starling.router.port.RemoteNode;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes this node's events of a history to its disk and to other nodes.
 *
 * <pre>
 *   add -> queue -> one thread writes all that waits -> one sync ---> searches go on
 *                                    |                     |
 *                                    +-> Copying -> other nodes ---> publishers get PUBLISHED
 * </pre>
 *
 * <p>What cannot be written stays in the queue, and is tried again each second. Meanwhile the
 * history has no room for more, so publications are refused before anybody gets them.
 *
 * <p>Threads: safe for all; never waits for the disk.
 */
final class Recording {

  private static final Logger LOG = LoggerFactory.getLogger(Recording.class);

  /** Tells a publisher that subscribers have the event, and the disk will have it. */
  private static final Uri DEFERRED = Uri.of("starling.error.deferred");

  /** What is written at once: it is in memory twice meanwhile. */
  private static final long BYTES_AT_ONCE = 4 << 20;

  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
  private static final Duration VERDICT_PAUSE = Duration.ofMillis(10);

  private final String name;
  private final EventWork work;
  private final EventFiles files;
  private final Copying.Nodes nodes;
  private final Copying copying;
  private final Horizon horizon = new Horizon();

  /** How many events are on this node's disk. */
  private final Progress written = new Progress();

  /** How many are on those of other nodes as well, or of as many as can be reached. */
  private final Progress safe = new Progress();

  /** Guards what follows. */
  private final Object queueing = new Object();

  private final Deque<Entry> queue = new ArrayDeque<>();

  /** What is on disk at first counts as one event: who repeats it waits for its copies. */
  private long added = 1;

  private boolean hasOpened;
  private boolean isWriting;
  private long clearedUpTo;
  private boolean clearsFiles;
  private LongConsumer onDropped = _ -> {};
  private @Nullable EventLog opened;

  private volatile HistorySettings settings;
  private volatile Stamps stamps;
  private volatile @Nullable String trouble;

  /** How many more events may come before it is full of unread ones; written under the lock. */
  private volatile long room = Long.MAX_VALUE;

  /** A log of which other nodes have later events. */
  private volatile @Nullable EventLog outdated;

  private volatile boolean hasEnded;

  /**
   * Makes one that has opened no file yet.
   *
   * @param name for operators
   * @param nodes keep copies
   */
  Recording(
      String name,
      HistorySettings settings,
      Stamps stamps,
      EventWork work,
      EventFiles files,
      Copying.Nodes nodes) {
    this.name = name;
    this.settings = settings;
    this.stamps = stamps;
    this.work = work;
    this.files = files;
    this.nodes = nodes;
    this.copying = new Copying(nodes, new Original(), work::read);
  }

  /** Goes on in a realm that was made anew. */
  void use(HistorySettings others, Stamps shared) {
    settings = others;
    stamps = shared;
    synchronized (queueing) {
      opened = null; // The stamps have to learn where the events end.
    }
  }

  HistorySettings settings() {
    return settings;
  }

  void setBounds(HistorySettings bounds) {
    settings = bounds;
  }

  /** Returns the time before which events have expired; 0 if events never expire. */
  long oldestMillis() {
    long time = settings.time().toMillis();
    return time == 0 ? 0 : work.retention().millis(settings.time()) - time;
  }

  /** Returns a position behind all events that were added so far. */
  long position() {
    return stamps.next(work.unixMillis());
  }

  /** Has later events follow those that another node has sent. */
  void heard(CopyPage page) {
    stamps.seen(page.position());
    if (!page.isOfRepair()) {
      horizon.heard(page.sequence(), page.latest());
    }
  }

  /** Returns whether it takes more events now. */
  boolean hasRoom() {
    return trouble == null && !isFull() && work.hasRoom() && (copying.hasNodes() || !isStrict());
  }

  /** Returns whether it takes no more events until consumers have done some. */
  boolean isFull() {
    return room <= 0;
  }

  private boolean isStrict() {
    return settings.copiesMissing() == MissingCopies.REFUSE;
  }

  /** Queues an event until {@link #flush}; returns false when the history has ended. */
  boolean add(KeptEvent event, long unixMillis) {
    synchronized (queueing) {
      if (hasEnded) {
        return false;
      }
      work.take(event.bytes());
      queue.add(new Entry(stamps.next(unixMillis), unixMillis, event));
      added++;
      room = room - 1;
    }
    return true;
  }

  /** Starts to write the queued events. */
  void flush() {
    synchronized (queueing) {
      if (!queue.isEmpty()) {
        begin();
      }
    }
  }

  private void begin() {
    if (!isWriting) {
      isWriting = true;
      work.write(this::write);
    }
  }

  /** Says when all events so far are on this disk and on those of other nodes. */
  Taken whenStored(Consumer<@Nullable Failure> then) {
    if (work.isLeaving()) { // The hand-over may have missed the event.
      then.accept(new Failure(WampUris.UNAVAILABLE, "this node is leaving the cluster"));
      return Taken.LATER;
    }
    return await(safe, then) ? Taken.LATER : Taken.AT_ONCE;
  }

  private boolean await(Progress progress, Consumer<@Nullable Failure> then) {
    boolean waits;
    synchronized (queueing) {
      waits = !hasEnded && progress.await(added, then);
    }
    String reason = trouble;
    if (waits && reason != null) {
      progress.disappoint(deferred(reason));
    }
    return waits;
  }

  private static Failure deferred(String reason) {
    return new Failure(DEFERRED, "subscribers have the event; it is stored later: " + reason);
  }

  /** Forgets what there is no room for, and writes what waits. */
  private void write() {
    try {
      clearIfAsked();
      renewIfOutdated();
      EventLog log = open();
      files.trim(log, settings);
      List<Entry> next = next();
      if (!next.isEmpty()) {
        if (log.earlySends().isInDoubt()) {
          resolveDoubt(log);
          return;
        }
        append(log, next);
      }
      measureRoom(log, next.size());
      if (trouble != null) {
        trouble = null;
        LOG.atInfo().addKeyValue("history", name).log("events are written to disk again");
      }
      written(next.size(), log.latest());
    } catch (IOException | RuntimeException | Error failure) { // Somebody waits in any case.
      failed(failure);
    }
  }

  private void append(EventLog log, List<Entry> events) throws IOException {
    horizon.look(work.unixMillis(), nodes.isWhole());
    if (copying.isStreaming()) {
      log.add(events, horizon, written -> copying.sendEarly(log, written));
    } else {
      log.add(events, horizon);
    }
  }

  /** Decides whether a log that has crashed can continue its sequence, and then writes again. */
  private void resolveDoubt(EventLog log) {
    switch (copying.verdict(log)) {
      case COMPLETE -> log.earlySends().clearDoubt();
      case INCOMPLETE -> outdated = log;
      case PENDING -> {
        work.writeLater(this::write, VERDICT_PAUSE);
        return;
      }
    }
    work.write(this::write);
  }

  /** Finds out how many may follow the events that wait, of which some were just written. */
  private void measureRoom(EventLog log, int justWritten) {
    try {
      long left = log.room(settings);
      synchronized (queueing) {
        room = left - Math.max(0, queue.size() - justWritten);
      }
    } catch (IOException unreadable) { // What is unread stays anyway.
      LOG.atWarn().addKeyValue("history", name).addKeyValue("error", unreadable).log("no size");
    }
  }

  /** Keeps new events apart from those that this node has lost and others have. */
  private void renewIfOutdated() throws IOException {
    EventLog log = outdated;
    if (log != null) {
      files.renew(log);
      outdated = null;
      copying.ask();
    }
  }

  private List<Entry> next() {
    List<Entry> next = new ArrayList<>();
    long bytes = 0;
    synchronized (queueing) {
      int most = clearedUpTo == 0 ? queue.size() : 0; // The clearing comes first.
      for (Entry entry : queue) {
        if (next.size() == most || bytes > BYTES_AT_ONCE) {
          break;
        }
        next.add(entry);
        bytes += entry.event().bytes();
      }
    }
    return next;
  }

  private void written(int events, long last) {
    settle(events, last);
    synchronized (queueing) {
      isWriting = false;
      if (!queue.isEmpty() || clearedUpTo > 0 || outdated != null) {
        begin();
      }
    }
  }

  /**
   * Takes events out of the queue, in whose order all else hears of them.
   *
   * @param last the number of the last one, or of one before it when they were not written
   */
  private void settle(int events, long last) {
    if (events == 0) {
      return;
    }
    long bytes = 0;
    synchronized (queueing) {
      for (int i = 0; i < events && !queue.isEmpty(); i++) { // It is empty when the history ends.
        bytes += queue.remove().event().bytes();
      }
    }
    written.add(events);
    copying.add(new Batch(events, bytes, last));
  }

  /** This node's events, as those see them that copy them. */
  private final class Original implements Copying.Original {

    @Override
    public EventLog log() throws IOException {
      return files.own(settings);
    }

    @Override
    public int copies() {
      return stamps.areShared() || isStrict() ? settings.copies() - 1 : 0;
    }

    @Override
    public boolean isStrict() {
      return Recording.this.isStrict();
    }

    @Override
    public void copied(Batch batch) {
      work.give(batch.bytes());
      safe.add(batch.count());
    }

    @Override
    public void outdated(EventLog log) {
      outdated = log;
      synchronized (queueing) {
        begin();
      }
    }
  }

  private void failed(Throwable failure) {
    String reason = String.valueOf(failure.getMessage());
    if (trouble == null && !hasEnded) {
      LOG.atError()
          .addKeyValue("history", name)
          .addKeyValue("error", reason)
          .log("events cannot be written to disk; publications are refused until they can");
    }
    trouble = reason;
    written.disappoint(deferred(reason));
    safe.disappoint(deferred(reason));
    if (!hasEnded) {
      work.writeLater(this::write, RETRY_PAUSE);
    }
  }

  /** Forgets all events that were published before, soon. */
  void clear() {
    synchronized (queueing) {
      clearsFiles = true;
      clearQueue();
    }
  }

  /**
   * A higher generation drops the queued events and deletes the files, soon.
   *
   * @param dropped takes the number of queued events that will never reach a file
   */
  void setGeneration(long generation, LongConsumer dropped) {
    synchronized (queueing) {
      if (generation > files.setGeneration(generation)) {
        onDropped = dropped;
        clearQueue();
      }
    }
  }

  private void clearQueue() {
    clearedUpTo = added + 1; // Never 0.
    begin();
  }

  private void clearIfAsked() throws IOException {
    long upTo;
    int waiting;
    boolean withFiles;
    LongConsumer dropped;
    synchronized (queueing) {
      if (clearedUpTo == 0) {
        return;
      }
      upTo = clearedUpTo;
      waiting = beforeClearing();
      withFiles = clearsFiles;
      dropped = withFiles ? _ -> {} : onDropped;
    }
    if (withFiles) {
      files.clear(settings);
    }
    long latest = files.own(settings).latest();
    synchronized (queueing) {
      if (clearedUpTo == upTo && clearsFiles == withFiles) {
        clearedUpTo = 0;
        clearsFiles = false;
      }
    }
    dropped.accept(waiting);
    settle(waiting, latest);
    copying.ask(); // Tells them as well.
  }

  /** Returns how many events of the queue came before the clearing. */
  private int beforeClearing() {
    return Math.max(0, (int) (queue.size() - (added + 1 - clearedUpTo)));
  }

  /** Looks after its bounds, though nothing was added, and after its copies. */
  void tidy() {
    synchronized (queueing) {
      begin();
    }
    work.write(
        () -> {
          try {
            files.tidy(settings);
          } catch (IOException failure) {
            LOG.atWarn().addKeyValue("history", name).addKeyValue("error", failure).log("untidy");
          }
          copying.refresh();
        });
  }

  /** Returns why events cannot be written now, or null. */
  @Nullable String trouble() {
    return trouble;
  }

  /** See {@link Copying#done}. */
  long copied(EventLog log) {
    return copying.done(log);
  }

  /** See {@link Copying#replicas}. */
  List<RemoteNode> replicas() {
    return copying.replicas();
  }

  /** See {@link Copying#hasNodes}. */
  boolean hasEnoughHolders() {
    return copying.hasNodes();
  }

  /** Returns whether there are events that are on fewer nodes than they shall be. */
  boolean lacksCopies() {
    return copying.isMissingAny();
  }

  /**
   * Has what waits follow the last event on disk: the clock may have been set back while the node
   * was down. When the disk has failed, it may have got some of the queue nevertheless.
   */
  private EventLog open() throws IOException {
    EventLog log = files.own(settings);
    synchronized (queueing) {
      if (log.equals(opened)) {
        return log;
      }
    }
    Entry last = log.last();
    long end = last == null ? 0 : last.position();
    stamps.seen(files.latest(settings));
    horizon.resume(Objects.requireNonNullElse(log.horizon(log.latest()), Place.START));
    List<Entry> there = List.of();
    boolean isFirst;
    synchronized (queueing) {
      isFirst = !hasOpened;
      hasOpened = true;
      if (opened != null) {
        there = queue.stream().takeWhile(entry -> entry.position() <= end).toList();
      } else if (!queue.isEmpty() && queue.getFirst().position() <= end) {
        List<Entry> early = List.copyOf(queue);
        queue.clear();
        early.forEach(
            entry ->
                queue.add(
                    new Entry(stamps.next(entry.unixMillis()), entry.unixMillis(), entry.event())));
      }
      opened = log;
    }
    if (isFirst) {
      settleEarlier(log.latest());
    }
    if (!there.isEmpty()) {
      settle(there.size(), log.latest());
    }
    return log;
  }

  private void settleEarlier(long last) {
    written.add(1);
    if (last == 0) {
      safe.add(1);
    } else {
      copying.add(new Batch(1, 0, last));
    }
  }

  /** Looks how far consumers are, and which nodes are there; once a second. */
  void lookAround() {
    if (settings.full() == Full.REFUSE || isFull()) {
      synchronized (queueing) {
        begin();
      }
    }
    long now = work.unixMillis();
    horizon.look(now, nodes.isWhole());
    boolean lacksNodes = !copying.hasNodes();
    if (lacksNodes && isStrict()) {
      safe.disappoint(deferred("too few nodes can be reached"));
    }
    if (lacksNodes) {
      work.read(copying::ask);
    } else if (horizon.isApart(now)) {
      copying.announceLatest(horizon.outageMillis());
    }
  }

  /** Returns a future that is done when all events are on this node's disk, or cannot be. */
  CompletableFuture<?> stored() {
    flush();
    CompletableFuture<@Nullable Void> stored = new CompletableFuture<>();
    if (!await(written, _ -> stored.complete(null))) {
      stored.complete(null);
    }
    return stored;
  }

  /** Waits until the queued events are written or cannot be; see {@link EventFiles#authored}. */
  Map<Path, EventLog> authoredLogs() throws IOException {
    stored().join();
    return files.authored(settings);
  }

  /** Closes the files, which stay, and takes nothing more. */
  void end() {
    synchronized (queueing) {
      hasEnded = true;
      queue.forEach(entry -> work.give(entry.event().bytes()));
      queue.clear();
    }
    files.end();
    Failure ended = new Failure(DEFERRED, "the history has ended");
    written.disappoint(ended);
    safe.disappoint(ended);
    copying.end();
  }
}
