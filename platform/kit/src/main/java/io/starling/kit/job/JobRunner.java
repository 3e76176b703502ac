package io.starling.kit.job;

import io.starling.kit.ClusterNodes;
import io.starling.kit.RealmStore;
import io.starling.kit.assignment.Assignments;
import io.starling.kit.assignment.Claim;
import io.starling.kit.assignment.Lease;
import io.starling.kit.assignment.LiveNodes;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentHandler.Change;
import io.starling.kit.document.DocumentId;
import io.starling.kit.report.Evidence;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.router.loop.GuardedWork;
import io.starling.router.port.Capability;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link Job} for each document that this node owns, unless the document is paused. It
 * restarts a job when its document changes, and saves the checkpoints once per second. A failed
 * start is retried with back-off. Owners are chosen by {@link Assignments}.
 *
 * <p>Threads: safe for all. Jobs are started and stopped on the runner's thread, which exists only
 * after there has been a document.
 *
 * @param <T> the documents' content
 * @param <J> the jobs
 */
public final class JobRunner<T, J extends Job> {

  private static final Logger LOG = LoggerFactory.getLogger(JobRunner.class);
  private static final long SAVE_PERIOD_NANOS = Duration.ofSeconds(1).toNanos();
  private static final Duration STOP_MAX = Duration.ofSeconds(10);

  /** Starts jobs. */
  @FunctionalInterface
  public interface Starter<T, J> {
    /**
     * Starts a document's job from the latest checkpoint, which is empty for a new document. If it
     * throws, it must leave nothing running. The status shows the message of a {@link
     * io.starling.kit.FeatureException}.
     */
    J start(Document<T> document, Map<String, String> checkpoint);
  }

  /**
   * A document as it is stored now.
   *
   * @param life differs after a deletion, so that a stopping job cannot save state for a successor
   * @param version differs after each change
   */
  private record Stored<T>(Document<T> document, long life, long version) {}

  private record Run<T, J>(
      DocumentId key, Stored<T> stored, long epoch, long originMillis, J job) {}

  private final ClusterNodes cluster;
  private final RealmStore realms;
  private final String claimType;
  private final Starter<T, J> starter;
  private final Map<DocumentId, Run<T, J>> running = new ConcurrentHashMap<>();
  private final Map<DocumentId, FailedStart> failed = new ConcurrentHashMap<>();
  private final Semaphore wakeUps = new Semaphore(0);
  private final Thread thread;

  /** Stopped jobs whose final state is not saved yet. Confined to the thread. */
  private final Map<DocumentId, Run<T, J>> stopped = new HashMap<>();

  /** A fenced node may have missed a deletion, so it saves nothing. Confined to the thread. */
  private boolean isSaveDeferred;

  private long savedAt;
  private volatile boolean includesPaused;
  private volatile Function<Document<T>, List<Subject>> subjects;

  // Guarded by this.
  private final Assignments<DocumentId, Checkpoint> assignments;
  private final Map<DocumentId, Stored<T>> documents = new TreeMap<>(DocumentId.ORDER);
  private final Map<DocumentId, Claim<Checkpoint>> savedClaims = new HashMap<>();
  private @Nullable Capability required;
  private LiveNodes liveNodes;
  private long versions;
  private boolean isStarted;
  private boolean isStopping;

  /**
   * Creates a runner that knows the saved claims and runs nothing yet.
   *
   * @param kind the documents' kind, which names the thread and the store's entries
   */
  public JobRunner(ClusterNodes cluster, RealmStore realms, String kind, Starter<T, J> starter) {
    this.cluster = cluster;
    this.realms = realms;
    this.claimType = kind + "-claim";
    this.starter = starter;
    this.subjects = document -> List.of(new Subject(document.realm(), kind, document.id()));
    this.liveNodes = LiveNodes.of(Set.of(cluster.nodeName()));
    this.assignments = new Assignments<>(cluster.nodeName());
    this.thread = Thread.ofVirtual().name("starling-" + kind + "-jobs").unstarted(this::run);
    realms.secrets().follow(claimType, kept -> update(() -> kept.forEach(this::claimChanged)));
    cluster.followNodes(live -> update(() -> setNodes(live)));
  }

  /** Assigns no jobs to nodes that lack a capability. Call it while the feature is opened. */
  public synchronized void require(Capability capability) {
    required = capability;
    cluster.versions().onLink(_ -> update(() -> setNodes(liveNodes)));
  }

  /** Runs jobs for paused documents too. Call it while the feature is opened. */
  public void includePaused() {
    includesPaused = true;
  }

  /** Gives a document several rows in the status. Call it while the feature is opened. */
  public void setSubjects(Function<Document<T>, List<Subject>> ofDocument) {
    subjects = ofDocument;
  }

  /** Takes the changes of the documents. Call it from {@code DocumentHandler.changed}. */
  public void changed(List<Change<T>> changes) {
    update(() -> changes.forEach(this::documentChanged));
  }

  /** Removes the checkpoints of a document, in the transaction that deletes it. */
  public synchronized void forget(Document<T> document, SecretStore.Writing writing) {
    DocumentId key = key(document);
    assignments.claims(key).forEach(claim -> remove(key, claim, writing));
  }

  /** Begins to run jobs. */
  public void start() {
    update(() -> isStarted = true);
  }

  /** Stops all jobs, and returns when their checkpoints are saved for the next owners. */
  public void stop() {
    update(
        () -> {
          isStopping = true;
          assignments.stop();
        });
    try {
      if (thread.isAlive()) {
        thread.join(STOP_MAX);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns a document's job if it runs on this node, or null. */
  public @Nullable J job(Document<T> document) {
    Run<T, J> run = running.get(key(document));
    return run == null ? null : run.job();
  }

  /** Returns the jobs that run on this node. */
  public List<J> jobs() {
    return running.values().stream().map(Run::job).toList();
  }

  /** Returns the node that runs a document's job, or would run it if it were not paused. */
  public synchronized String owner(Document<T> document) {
    return assignments.owner(key(document));
  }

  /** Returns the documents that this node runs, or would run if they were not paused. */
  public List<Document<T>> owned() {
    return documents().stream().filter(this::owns).toList();
  }

  /** Returns whether this node is the {@link #owner}. */
  public boolean owns(Document<T> document) {
    return owner(document).equals(cluster.nodeName());
  }

  /** Returns the state of this node's jobs, including those that are paused or cannot start. */
  public List<Status> statuses() {
    List<Status> all = new ArrayList<>(failedStarts());
    jobs().forEach(job -> all.addAll(job.statuses()));
    for (Document<T> document : owned()) {
      if (document.isPaused() && job(document) == null && failure(key(document)) == null) {
        subjects(document).forEach(it -> all.add(new Evidence().paused(true).statusOf(it)));
      }
    }
    return all;
  }

  /** Returns the state of the jobs that this node has failed to start. */
  public synchronized List<Status> failedStarts() {
    List<Status> all = new ArrayList<>();
    for (Document<T> document : documents()) {
      FailedStart last = failure(key(document));
      if (last != null) {
        subjects(document)
            .forEach(it -> all.add(new Evidence().obstacle(last.problem()).statusOf(it)));
      }
    }
    return all;
  }

  synchronized List<Document<T>> documents() {
    return documents.values().stream().map(Stored::document).toList();
  }

  List<Subject> subjects(Document<T> document) {
    return subjects.apply(document);
  }

  /** An edited or recreated document inherits no failure. */
  private synchronized @Nullable FailedStart failure(DocumentId key) {
    FailedStart last = failed.get(key);
    Stored<T> stored = documents.get(key);
    return last != null && stored != null && last.version() == stored.version() ? last : null;
  }

  /** Returns the latest checkpoint that this node knows for a document. */
  public Map<String, String> checkpoint(Document<T> document) {
    J job = job(document);
    return job == null ? savedCheckpoint(document) : job.checkpoint();
  }

  /** Returns the checkpoint from which a document's job would restart. */
  public Map<String, String> savedCheckpoint(Document<T> document) {
    return savedCheckpoint(key(document)).values();
  }

  /** Returns the latest checkpoint of the oldest origin, or an empty one that starts an origin. */
  private synchronized Checkpoint savedCheckpoint(DocumentId key) {
    Comparator<Claim<Checkpoint>> byOrigin =
        Comparator.comparingLong(
            claim -> Objects.requireNonNull(claim.checkpoint()).originMillis());
    return assignments.claims(key).stream()
        .max(byOrigin.reversed().thenComparingLong(Claim::epoch).thenComparing(Claim::node))
        .map(Claim::checkpoint)
        .orElseGet(() -> new Checkpoint(System.currentTimeMillis(), Map.of()));
  }

  private synchronized boolean hasOlderOrigin(DocumentId key, long originMillis) {
    return assignments.claims(key).stream()
        .anyMatch(
            claim -> Objects.requireNonNull(claim.checkpoint()).originMillis() < originMillis);
  }

  private static DocumentId key(Document<?> document) {
    return new DocumentId(document.realm(), document.id());
  }

  // ------------------------------------------------------------------------------------ inputs

  private synchronized void update(Runnable change) {
    change.run();
    if (isStarted && !isStopping && !documents.isEmpty() && thread.getState() == Thread.State.NEW) {
      thread.start();
    }
    if (wakeUps.availablePermits() == 0) {
      wakeUps.release();
    }
  }

  private void setNodes(LiveNodes live) {
    liveNodes = live;
    assignments.setNodes(
        required == null ? live : live.without(cluster.versions().lacking(required)));
  }

  private void documentChanged(Change<T> change) {
    Document<T> after = change.after();
    if (after == null) {
      DocumentId key = key(Objects.requireNonNull(change.before()));
      documents.remove(key);
      savedClaims.remove(key);
      assignments.remove(key);
    } else {
      long version = ++versions;
      documents.merge(
          key(after),
          new Stored<>(after, version, version),
          (old, _) -> new Stored<>(after, old.life(), version));
      assignments.add(key(after));
    }
  }

  private void claimChanged(SecretStore.Kept kept) {
    Entry entry = kept.latest();
    Claim<Checkpoint> claim = StoredClaims.read(entry);
    if (kept.after() == null) {
      assignments.removeClaim(StoredClaims.key(entry), claim.node());
    } else {
      assignments.putClaim(StoredClaims.key(entry), claim);
    }
  }

  // ----------------------------------------------------------------------------------- running

  private void run() {
    GuardedWork rounds = new GuardedWork("jobs");
    savedAt = System.nanoTime();
    try {
      while (!isFinished()) {
        awaitWork(savedAt + SAVE_PERIOD_NANOS);
        if (!rounds.attempt(this::runRound)) {
          Thread.sleep(Duration.ofNanos(SAVE_PERIOD_NANOS));
          wakeUps.release();
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void runRound() {
    if (adjust() || System.nanoTime() - savedAt >= SAVE_PERIOD_NANOS) {
      savedAt = System.nanoTime();
      running.values().forEach(run -> run.job().tick());
      save();
    }
  }

  private synchronized boolean isFinished() {
    return isStopping && running.isEmpty() && !isSaveDeferred;
  }

  private void awaitWork(long nextSave) throws InterruptedException {
    long now = System.nanoTime();
    long nanos = running.isEmpty() && stopped.isEmpty() ? Long.MAX_VALUE : nextSave - now;
    synchronized (this) {
      nanos = Math.min(nanos, assignments.deadline().orElse(now + nanos) - now);
    }
    for (FailedStart start : failed.values()) {
      nanos = Math.min(nanos, start.retryAt() - now);
    }
    if (wakeUps.tryAcquire(nanos, TimeUnit.NANOSECONDS)) {
      wakeUps.drainPermits();
    }
  }

  /** Stops and starts jobs, and returns whether it has started any. */
  private boolean adjust() {
    Map<DocumentId, Stored<T>> wanted = new HashMap<>();
    Set<DocumentId> reassigned;
    boolean isLastRound;
    synchronized (this) {
      assignments.setFenced(cluster.isFenced());
      reassigned = assignments.reconcile(System.nanoTime());
      wanted.putAll(documents);
      isLastRound = isStopping;
    }
    List<Run<T, J>> outdated =
        running.values().stream()
            .filter(run -> reassigned.contains(run.key()) || !isCurrent(run, wanted))
            .toList();
    if (!outdated.isEmpty()) {
      outdated.forEach(run -> run.job().stop());
      awaitEnd(outdated, isLastRound);
      outdated.forEach(run -> stopped.put(run.key(), run));
      outdated.forEach(run -> running.remove(run.key()));
    }
    if (!outdated.isEmpty() || isSaveDeferred) {
      save();
    }
    failed.keySet().retainAll(wanted.keySet());
    int before = running.size();
    wanted.forEach(this::startIfOwned);
    return running.size() > before;
  }

  private void awaitEnd(List<Run<T, J>> runs, boolean isLastRound) {
    StopSteps ends = StopSteps.start(runs, run -> run.job().awaitEnd());
    if (isLastRound) {
      ends.await(StopSteps.PARTNER_WAIT);
    } else {
      ends.await();
    }
  }

  private boolean isCurrent(Run<T, J> run, Map<DocumentId, Stored<T>> wanted) {
    Stored<T> stored = wanted.get(run.key());
    return stored != null
        && stored.version() == run.stored().version()
        && !hasOlderOrigin(run.key(), run.originMillis())
        && !run.job().isSuperseded();
  }

  private void startIfOwned(DocumentId key, Stored<T> stored) {
    Lease<Checkpoint> lease;
    synchronized (this) {
      lease = assignments.lease(key);
    }
    FailedStart last = failure(key);
    if (lease == null || (stored.document().isPaused() && !includesPaused)) {
      failed.remove(key);
    } else if (!running.containsKey(key)
        && (last == null || System.nanoTime() - last.retryAt() >= 0)) {
      try {
        Checkpoint saved = savedCheckpoint(key);
        J job = starter.start(stored.document(), saved.values());
        failed.remove(key);
        running.put(key, new Run<>(key, stored, lease.epoch(), saved.originMillis(), job));
        stopped.remove(key);
      } catch (RuntimeException cause) {
        int failures = last == null ? 1 : last.failures() + 1;
        failed.put(key, FailedStart.of(stored.version(), failures, cause));
        LOG.atError()
            .addKeyValue("document", key.id())
            .setCause(cause)
            .log("cannot start the background job for a document");
      }
    }
  }

  // ------------------------------------------------------------------------------------ saving

  /** What is to be saved for one job. */
  private record Update<T, J>(Run<T, J> run, Claim<Checkpoint> claim, List<Entry> more) {}

  private void save() {
    synchronized (this) {
      isSaveDeferred = cluster.isFenced() && !isStopping;
    }
    if (isSaveDeferred) {
      return;
    }
    List<Update<T, J>> updates = new ArrayList<>();
    stopped.values().forEach(run -> updates.add(update(run, true)));
    running.values().forEach(run -> updates.add(update(run, false)));
    updates.removeIf(update -> update.more().isEmpty() && isSaved(update));
    try {
      if (!updates.isEmpty()) {
        realms.losses().flush(); // A saved position must not hide a loss that is not saved.
        realms.secrets().change(writing -> write(updates, writing));
        markSaved(updates);
      }
      stopped.clear();
    } catch (RuntimeException full) {
      LOG.atWarn()
          .addKeyValue("error", full.getMessage())
          .log("cannot save the progress of background jobs, such as bridges");
    }
  }

  private Update<T, J> update(Run<T, J> run, boolean isReleased) {
    // A job of a younger origin releases its claim with the checkpoint that replaces its own.
    Checkpoint checkpoint =
        hasOlderOrigin(run.key(), run.originMillis())
            ? savedCheckpoint(run.key())
            : new Checkpoint(run.originMillis(), run.job().checkpoint());
    Claim<Checkpoint> claim = new Claim<>(cluster.nodeName(), run.epoch(), isReleased, checkpoint);
    return new Update<>(run, claim, run.job().unsaved());
  }

  private synchronized boolean isSaved(Update<T, J> update) {
    return update.claim().equals(savedClaims.get(update.run().key()));
  }

  private synchronized boolean write(List<Update<T, J>> updates, SecretStore.Writing writing) {
    for (Update<T, J> update : updates) {
      DocumentId key = update.run().key();
      long originMillis = Objects.requireNonNull(update.claim().checkpoint()).originMillis();
      if (exists(update.run()) && !hasOlderOrigin(key, originMillis)) {
        writing.putFirstWins(StoredClaims.write(claimType, key, update.claim()));
        if (update.run().originMillis() == originMillis && !update.run().job().isSuperseded()) {
          update.more().forEach(writing::putFirstWins);
        }
        assignments.claims(key).stream()
            .filter(old -> !old.node().equals(cluster.nodeName()))
            .filter(old -> old.epoch() < update.claim().epoch() - 1)
            .forEach(old -> remove(key, old, writing));
      }
    }
    return true;
  }

  private synchronized void markSaved(List<Update<T, J>> updates) {
    updates.stream()
        .filter(update -> exists(update.run()))
        .forEach(update -> savedClaims.put(update.run().key(), update.claim()));
  }

  private boolean exists(Run<T, J> run) {
    Stored<T> stored = documents.get(run.key());
    return stored != null && stored.life() == run.stored().life();
  }

  private void remove(DocumentId key, Claim<?> claim, SecretStore.Writing writing) {
    writing.remove(key.realm(), claimType, StoredClaims.id(key, claim.node()));
  }
}
