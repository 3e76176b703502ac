package io.starling.store;

import static io.starling.store.FrameKinds.FIRST_PART;
import static io.starling.store.FrameKinds.LAST_PART;
import static io.starling.store.FrameKinds.MERGE;
import static io.starling.store.FrameKinds.NEXT_PART;
import static io.starling.store.FrameKinds.REPLACEMENT;
import static io.starling.store.FrameKinds.TRANSACTION;

import io.starling.store.disk.Disk;
import io.starling.store.log.Cut;
import io.starling.store.log.Log;
import io.starling.store.log.LogSettings;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store's logic, without threads or a clock. It takes a batch of requests and the time. When
 * the call returns, the requests are on disk, visible and completed. The power failure simulation
 * drives it just as {@link Store} does.
 *
 * <p>Threads: one, except for {@link #view()}, {@link #listen} and {@link #count}.
 */
final class Core implements Closeable {

  private static final Logger LOG = LoggerFactory.getLogger(Core.class);

  private static final long TICK_MILLIS = 1000;

  private final StoreSettings settings;
  private final Log log;
  private final Authors authors;
  private final Forgetting forgetting;
  private final StoreCounts counts = new StoreCounts();
  private final Checkpoints checkpoints;
  private final List<Listener> listeners = new CopyOnWriteArrayList<>();
  private final BlockWriter blocks;
  private volatile View view;
  private final Backlog backlog = new Backlog();

  /** The number of records in the view but not in the log: backlogged or lost. */
  private final AtomicLong unwritten = new AtomicLong();

  /** The clock of the shared writes on disk; null if the whole view is on disk. */
  private volatile @Nullable Clock kept;

  /** Why the last record could not be written; null if it was written. */
  private volatile @Nullable StoreException shortage;

  private volatile @Nullable StoreException failure;
  private final CompletableFuture<Void> reopenable = new CompletableFuture<>();
  private long lastTickMillis;

  private Core(StoreSettings settings, Log log, Loading loading, UUID fresh, long now) {
    this.settings = settings;
    this.log = log;
    this.authors = Authors.of(new Actor(log.node(), log.generation()), settings.shared(), fresh);
    this.forgetting = loading.forgetting();
    this.blocks = new BlockWriter(settings.codec());
    this.view = loading.view(log.last());
    this.checkpoints = new Checkpoints(settings, log, counts, this::fail, now);
    checkpoints.logged(loading.logBytes());
    this.lastTickMillis = now;
    Log.Opening opening = log.opening();
    add(StoreCounter.TORN_TAILS, opening.wasTorn() ? 1 : 0);
    add(StoreCounter.DAMAGE_CUT_OFF, opening.wasCut() ? 1 : 0);
    add(StoreCounter.SPOILED_CHECKPOINTS, opening.spoiledCheckpoints());
    forget(now);
  }

  /**
   * Opens a store.
   *
   * @param fresh a random value for this start; becomes the node's identity if the disk is empty
   */
  static Core open(Disk disk, StoreSettings settings, UUID fresh, long now) throws IOException {
    Loading loading = new Loading(settings, now);
    boolean cutsDamage = settings.disk().onDamage() == DiskSettings.OnDamage.CUT_OFF;
    Log log = Log.open(disk, new LogSettings(settings.segmentBytes(), cutsDamage, fresh), loading);
    Core core = new Core(settings, log, loading, fresh, now);
    try {
      core.meetOthers(now);
      return core;
    } catch (IOException | RuntimeException failure) {
      core.close();
      throw failure;
    }
  }

  /**
   * Records a switch between single-node and cluster mode. A single node discards tombstones on its
   * own, so any write that it has seen may have lost its tombstone.
   *
   * @throws IOException if the switch cannot be stored: other nodes could resurrect removed entries
   */
  private void meetOthers(long now) throws IOException {
    Entry kept = view.get(Authors.STABLE);
    if (settings.shared() == null ? kept != null : kept == null) {
      Transaction note = new Transaction();
      if (kept == null) {
        note.put(Authors.STABLE, WireForm.of(view.sharedClock()));
      } else {
        note.remove(Authors.STABLE);
      }
      CompletableFuture<Long> noted = new CompletableFuture<>();
      handle(List.of(new Request.Transact(note.steps(), note.bytes(), noted)), now);
      if (noted.isCompletedExceptionally()) {
        throw new IOException(noted.exceptionNow().getMessage(), noted.exceptionNow());
      }
      kept = view.get(Authors.STABLE);
    }
    if (kept != null) {
      forgetting.stable(WireForm.clock(kept.value()));
    }
  }

  /** A request's result, before its batch is written. */
  private record Outcome(
      Request request, @Nullable Commit commit, @Nullable StoreException refusal) {}

  /**
   * Executes requests in order, and completes all of them. A request that cannot be written to disk
   * is refused, except that writes from other nodes are still applied.
   */
  void handle(List<? extends Request> batch, long now) {
    writeBacklog();
    int from = 0;
    for (int i = 0; i < batch.size(); i++) {
      Request request = batch.get(i);
      if (request instanceof Request.Merge
          || request instanceof Request.Adopt
          || request instanceof Request.Renew
          || request.bytes() > settings.recordBytes()) {
        handleTogether(batch.subList(from, i), now);
        handleAlone(request, now);
        from = i + 1;
      }
    }
    handleTogether(batch.subList(from, batch.size()), now);
  }

  /** Stores the records of a transaction, all or none. */
  private interface Recorder {

    /** Throws a {@link StoreException} on failure. */
    void append(int kind, List<ByteBuffer> records);
  }

  /** Returns why nothing can be written now; null if a write can be tried. */
  private @Nullable StoreException hindrance() {
    return failure == null && !backlog.isEmpty() ? shortage : failure;
  }

  private boolean isInForceWithoutDisk(Request request) {
    return switch (request) {
      case Request.Apply _, Request.Merge _ -> true;
      // These assign local counters. After a disk failure, one may already be used on disk.
      case Request.Adopt _, Request.Renew _ -> failure == null;
      case Request.Transact _, Request.Settle _, Request.Heal _ -> false;
    };
  }

  private void handleAlone(Request request, long now) {
    StoreException hindrance = hindrance();
    if (hindrance == null) {
      hindrance = handleAlone(request, this::append, now);
    }
    if (hindrance != null) {
      handleWithoutDisk(request, hindrance, now);
    }
  }

  /** Backlogs remote changes. A local request succeeds only if it writes nothing. */
  private void handleWithoutDisk(Request request, StoreException reason, long now) {
    Recorder recorder =
        isInForceWithoutDisk(request)
            ? this::remember
            : (kind, records) -> {
              throw reason;
            };
    if (handleAlone(request, recorder, now) != null) {
      refuse(request, reason);
    }
  }

  /** Returns why the request could not be written, or null if it was completed. */
  private @Nullable StoreException handleAlone(Request request, Recorder recorder, long now) {
    Draft draft = new Draft(settings, authors, forgetting, view);
    try {
      switch (request) {
        case Request.Merge merge -> merge(draft, merge, recorder, now);
        default -> handleLarge(draft, request, recorder, now);
      }
    } catch (StoreException notWritten) {
      return notWritten;
    } catch (RuntimeException bug) {
      blocks.take(); // Keeps its partial encoding out of the next record.
      request.done().completeExceptionally(bug);
    }
    return null;
  }

  private void merge(Draft draft, Request.Merge merge, Recorder recorder, long now) {
    Clock before = view.clock();
    Clock stable = forgetting.stable();
    Commit commit = draft.merge(merge, last() + 1, now);
    boolean isNews =
        !commit.writes().isEmpty()
            || !commit.changes().isEmpty()
            || !draft.view(0).incarnations().equals(view.incarnations())
            || !before.covers(merge.complete())
            || !stable.covers(merge.delta().forgotten());
    if (isNews) {
      blocks.facts(0, merge.complete(), Map.of());
      blocks.delta(merge.delta(), merge.replaces() ? merge.delta().writes() : commit.writes());
      recorder.append(merge.replaces() ? REPLACEMENT : MERGE, List.of(blocks.take()));
    }
    List<Listener> told = publish(draft.view(last()));
    if (isNews) {
      tell(told, commit);
    }
    merge.done().complete(view.version());
  }

  /** Executes a transaction that may span several records, encoding one at a time. */
  private void handleLarge(Draft draft, Request request, Recorder recorder, long now) {
    Outcome outcome = carryOut(draft, request, last() + 1, now);
    if (outcome.commit != null) {
      appendInParts(outcome.commit.writes(), recorder);
      add(StoreCounter.COMMITS, outcome.commit.writes().isEmpty() ? 0 : 1);
    }
    answer(outcome, publish(draft.view(last())));
  }

  private void appendInParts(List<Write> writes, Recorder recorder) {
    Log.End before = log.end();
    int kind = FIRST_PART;
    try {
      for (Write write : writes) {
        blocks.write(write);
        if (blocks.length() >= settings.recordBytes()) {
          recorder.append(kind, List.of(blocks.take()));
          kind = NEXT_PART;
        }
      }
      if (kind == NEXT_PART || !writes.isEmpty()) {
        recorder.append(kind == FIRST_PART ? TRANSACTION : LAST_PART, List.of(blocks.take()));
      }
    } catch (RuntimeException notWritten) {
      blocks.take();
      takeBack(before);
      throw notWritten;
    }
  }

  private void takeBack(Log.End end) {
    if (failure == null) {
      try {
        log.takeBack(end);
      } catch (IOException unknown) {
        throw failureOf(unknown);
      }
    }
  }

  private void handleTogether(List<? extends Request> batch, long now) {
    if (batch.isEmpty()) {
      return;
    }
    StoreException hindrance = hindrance();
    if (hindrance != null) {
      batch.forEach(request -> handleWithoutDisk(request, hindrance, now));
      return;
    }
    Draft draft = new Draft(settings, authors, forgetting, view);
    List<Outcome> outcomes = new ArrayList<>(batch.size());
    List<ByteBuffer> records = new ArrayList<>(batch.size());
    for (Request request : batch) {
      try {
        Outcome outcome = carryOut(draft, request, log.last() + records.size() + 1, now);
        outcomes.add(outcome);
        if (outcome.commit != null && !outcome.commit.writes().isEmpty()) {
          records.add(record(outcome.commit));
        }
      } catch (RuntimeException bug) {
        // The draft has part of this request: restart the batch without it.
        request.done().completeExceptionally(bug);
        blocks.take();
        handleTogether(batch.stream().filter(other -> !other.done().isDone()).toList(), now);
        return;
      }
    }
    try {
      append(TRANSACTION, records);
      add(StoreCounter.COMMITS, records.size());
    } catch (StoreException notWritten) {
      for (Request request : batch) {
        if (isInForceWithoutDisk(request)) {
          handleWithoutDisk(request, notWritten, now);
        } else {
          refuse(request, notWritten);
        }
      }
      return;
    }
    List<Listener> told = publish(draft.view(log.last()));
    outcomes.forEach(outcome -> answer(outcome, told));
  }

  private static Outcome carryOut(Draft draft, Request request, long version, long now) {
    try {
      Commit commit =
          switch (request) {
            case Request.Transact transact -> draft.transaction(transact.steps(), version, now);
            case Request.Apply apply -> draft.apply(apply.writes(), version, now);
            case Request.Merge merge -> draft.merge(merge, version, now);
            case Request.Adopt adopt -> draft.adopt(version, now);
            case Request.Renew renew ->
                draft.renew(renew.theirs(), renew.forgotten(), version, now);
            case Request.Settle settle -> draft.settle(settle.all(), version, now);
            case Request.Heal heal -> draft.heal(heal.writes(), heal.areRight(), version, now);
          };
      return new Outcome(request, commit, null);
    } catch (StoreException.Conflict conflict) {
      return new Outcome(request, null, conflict);
    }
  }

  private ByteBuffer record(Commit commit) {
    commit.writes().forEach(blocks::write);
    return blocks.take();
  }

  private void append(int kind, List<ByteBuffer> records) {
    if (records.isEmpty()) {
      return;
    }
    long syncs = log.syncs();
    try {
      log.append(kind, records);
    } catch (IOException notWritten) {
      throw failureOf(notWritten);
    } finally {
      add(StoreCounter.SYNCS, log.syncs() - syncs);
    }
    for (ByteBuffer record : records) {
      add(StoreCounter.LOG_BYTES, record.limit());
      checkpoints.logged(record.limit());
    }
    hasRoom();
  }

  /** Accounts for records that enter the view without being in the log. */
  private void remember(int kind, List<ByteBuffer> records) {
    if (kept == null) {
      kept = view.sharedClock(); // Before readers can see unwritten changes.
    }
    unwritten.addAndGet(records.size());
    if (failure == null) {
      backlog.add(kind, records);
      if (backlog.bytes() > settings.pendingBytesMax()) {
        fail(new IOException(backlog.bytes() + " bytes are waiting for disk space"));
      }
    }
  }

  /** Writes the backlog, if the disk has space again. */
  private void writeBacklog() {
    try {
      while (!backlog.isEmpty()) {
        List<ByteBuffer> records = backlog.next(settings.recordBytes());
        append(backlog.kind(), records);
        backlog.remove(records.size());
        unwritten.addAndGet(-records.size());
        if (backlog.isEmpty()) {
          kept = null;
        }
      }
    } catch (StoreException notYet) {
      LOG.debug("changes from other nodes are not written to disk yet", notYet);
    }
  }

  private StoreException failureOf(IOException cause) {
    if (log.failure() != null) {
      return fail(cause);
    }
    StoreException notWritten = new StoreException.NotWritten(cause);
    if (shortage == null) {
      LOG.atWarn()
          .addKeyValue("error", cause.toString())
          .log(
              "cannot write to the disk, which may be full: changes are refused until space"
                  + " is freed");
    }
    shortage = notWritten;
    return notWritten;
  }

  private void hasRoom() {
    if (shortage != null) {
      shortage = null;
      LOG.atWarn().log("the disk is writable again");
    }
  }

  /** Returns the number of the last record, including unwritten ones. */
  private long last() {
    return log.last() + unwritten.get();
  }

  /** Marks the store as failed, so that it refuses further changes. */
  StoreException fail(Throwable cause) {
    StoreException known = failure;
    if (known != null) {
      return known;
    }
    LOG.error("the store refuses changes until it is reopened", cause);
    StoreException failed = new StoreException.Failed(cause);
    failure = failed;
    backlog.clear();
    return failed;
  }

  private void refuse(Request request, StoreException reason) {
    add(StoreCounter.REFUSALS, 1);
    request.done().completeExceptionally(reason);
  }

  /** Makes a view visible, and returns the listeners to notify of its changes. */
  List<Listener> publish(View newView) {
    synchronized (listeners) {
      view = newView;
      return List.copyOf(listeners);
    }
  }

  private void answer(Outcome outcome, List<Listener> told) {
    Commit commit = outcome.commit;
    if (commit == null) {
      add(StoreCounter.CONFLICTS, 1);
      outcome.request.done().completeExceptionally(outcome.refusal);
      return;
    }
    if (commit.writes().isEmpty()) {
      outcome.request.done().complete(view.version());
      return;
    }
    if (outcome.request instanceof Request.Heal) {
      noteHealed(commit);
    }
    tell(told, commit);
    outcome.request.done().complete(commit.version());
  }

  private void noteHealed(Commit commit) {
    Set<String> keys = new TreeSet<>();
    for (Write write : commit.writes()) {
      if (write instanceof Write.OfCell cell) {
        keys.add(cell.key().toString());
      }
    }
    add(StoreCounter.HEALED, keys.size());
    LOG.atWarn()
        .addKeyValue("entries", keys)
        .log(
            "some store entries differed from other nodes even though this node had received all"
                + " changes; they were repaired");
  }

  private void tell(List<Listener> told, Commit commit) {
    for (Listener listener : told) {
      try {
        listener.changed(commit);
      } catch (RuntimeException bug) {
        add(StoreCounter.LISTENER_FAILURES, 1);
        LOG.error("a listener of the store failed", bug);
      }
    }
  }

  /** Runs the time-based work. Call it at least once per second. */
  void tick(long now) {
    if (now - lastTickMillis < TICK_MILLIS && now >= lastTickMillis) {
      return;
    }
    lastTickMillis = now;
    if (failure != null && !reopenable.isDone() && log.hasRoom()) {
      reopenable.complete(null);
    }
    forget(now);
    if (!log.isAcknowledgedNoted()) {
      try {
        log.noteAcknowledged();
        add(StoreCounter.SYNCS, 1);
      } catch (IOException notNoted) {
        failureOf(notNoted);
      }
    }
    if (failure == null && shortage != null) {
      lookForRoom();
    }
  }

  private void lookForRoom() {
    if (!backlog.isEmpty()) {
      writeBacklog();
    } else if (log.isAcknowledgedNoted() && log.hasRoom()) {
      hasRoom();
    }
  }

  /** Returns whether {@link #tick} has nothing to do before the next change. */
  boolean isResting() {
    return log.isAcknowledgedNoted()
        && forgetting.isEmpty()
        && (failure == null ? shortage == null : reopenable.isDone());
  }

  private void forget(long now) {
    if (!forgetting.isDue(now)) {
      return;
    }
    Draft draft = new Draft(settings, authors, forgetting, view);
    Commit commit = draft.forget(view.version(), now);
    View forgotten = draft.view(view.version());
    if (forgotten.index() == view.index()) {
      return;
    }
    List<Listener> told = publish(forgotten);
    if (!commit.changes().isEmpty()) {
      add(StoreCounter.EXPIRED, commit.changes().size());
      tell(told, commit);
    }
  }

  /** Begins a checkpoint if one is due. */
  @Nullable Checkpoint checkpointIfDue(long now) {
    return checkpoints.isDue(now) && failure == null ? checkpoint(now) : null;
  }

  /**
   * Begins a checkpoint; {@link #finished} or {@link #abandoned} must follow.
   *
   * @return null if one is being written or it cannot be started. A checkpoint must not include
   *     changes that the log lacks.
   */
  @Nullable Checkpoint checkpoint(long now) {
    return kept == null ? checkpoints.begin(view, now) : null;
  }

  void finished(Checkpoint checkpoint) {
    checkpoints.finished(checkpoint);
  }

  void abandoned(Checkpoint checkpoint, Exception reason) {
    checkpoints.abandoned(checkpoint, reason);
  }

  /** Adds a listener, which receives all changes after the returned view. */
  View listen(Listener listener) {
    synchronized (listeners) {
      listeners.add(listener);
      return view;
    }
  }

  void unlisten(Listener listener) {
    listeners.remove(listener);
  }

  /** Returns the entries on disk, plus the remote changes that could not be written. */
  View view() {
    return view;
  }

  List<Cut> cuts() {
    return log.cuts();
  }

  /** Returns the clock of the shared writes that are on disk. */
  Clock kept() {
    View present = view; // Read first: it is all on disk unless `kept` is set.
    Clock known = kept;
    return known == null ? present.sharedClock() : known;
  }

  /** Returns why the disk refuses writes; null if it accepts them. */
  @Nullable StoreException shortage() {
    return shortage;
  }

  /** Returns the number of remote changes that are applied but not on disk. */
  long unwritten() {
    return unwritten.get();
  }

  /** Returns why the store has failed; null if it has not. */
  @Nullable StoreException failure() {
    return failure;
  }

  /** Completes when the store has failed, and its disk accepts writes. */
  CompletableFuture<Void> reopenable() {
    return reopenable;
  }

  Actor self() {
    return authors.shared();
  }

  /** Returns whether an entry is replicated. */
  boolean isShared(Key key) {
    return authors.isShared().test(key);
  }

  /** See {@link Store#missing}. */
  Delta missing(Clock seen, @Nullable Key after, int bytes) {
    return Missing.find(view, forgetting, authors, seen, after, bytes);
  }

  /** Returns a snapshot of the shared entries. */
  MerkleTree contents() {
    return new MerkleTree(view, authors);
  }

  long epoch() {
    return log.epoch();
  }

  long count(StoreCounter counter) {
    return counts.get(counter);
  }

  void add(StoreCounter counter, long count) {
    counts.add(counter, count);
  }

  @Override
  public void close() throws IOException {
    log.close();
  }
}
