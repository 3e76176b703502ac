package io.starling.kit.log;

import io.starling.kit.log.ReplicaTracker.Verdict;
import io.starling.router.port.RemoteNode;
import io.starling.store.log.JournalEntry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Sends the entries of this node's sequence to other nodes, as the {@link ReplicaTracker} decides.
 *
 * <p>A lagging node gets entries from the disk. A node that has caught up gets each batch from
 * memory while the local sync runs, and up to {@value ReplicaProgress#BATCHES_IN_FLIGHT_MAX}
 * batches before it answers. It ignores a batch that leaves a gap, and is then sent the missing
 * entries again.
 *
 * <p>Threads: safe for all. {@link #proceed} and its callers may wait for the disk, but never while
 * they hold the lock.
 */
final class Replicator {

  private static final Logger LOG = LoggerFactory.getLogger(Replicator.class);

  /** Receives the outcomes of the origin's entries. */
  interface Listener {

    /** See {@link LogUser#confirmed}. */
    void confirmed(ConfirmedBatch batch);

    /** Takes the batches that are confirmed, or dropped by the close. */
    void replicated(Batch batch);

    /** Takes a sequence of which another node has entries that the origin has lost. */
    void outdated(LocalLog log);
  }

  /**
   * Messages that were written together.
   *
   * @param bytes their size in the queue; 0 for what was on disk at the start
   * @param last the number of the last one in the sequence
   * @param entries the encoded messages; none if they are unknown
   */
  record Batch(int count, long bytes, long sequence, long last, List<JournalEntry> entries) {}

  private final LogContext context;
  private final Listener listener;

  // Guarded by this.
  private final ReplicaTracker tracker;
  private final Announcements announcements = new Announcements();
  private final RecentBatches recent = new RecentBatches();

  /** The log that {@link #recent} belongs to. */
  private @Nullable LocalLog current;

  /** The result of the {@link #sendAhead} that waits. */
  private @Nullable CompletableFuture<@Nullable Void> ahead;

  Replicator(LogContext context, Listener listener) {
    this.context = context;
    this.listener = listener;
    this.tracker = new ReplicaTracker(context.scheduler()::nanoTime);
  }

  /** Returns whether as many nodes can store the next entry as the policy requires. */
  boolean hasEnoughNodes() {
    return tracker.hasEnoughNodes();
  }

  /** Returns false while the policy forbids a confirmation by the nodes that are there. */
  boolean canConfirm() {
    return tracker.canConfirm(context.quorum());
  }

  /** Returns whether a node has yet to answer a message. */
  synchronized boolean awaitsAnswer() {
    return tracker.nodes().stream().anyMatch(ReplicaProgress::owesAnswer);
  }

  synchronized boolean lacksReplicas() {
    return tracker.lacksReplicas(context.quorum());
  }

  /** See {@link ReplicaTracker#endedSequences}. */
  Set<Long> endedSequences() {
    return tracker.endedSequences();
  }

  /** Resumes the confirmations that have waited for the replicas of ended sequences. */
  void repaired(Set<Long> sequences) {
    tracker.repaired(sequences);
    resume();
  }

  /** Returns the nodes that have confirmed entries. */
  synchronized List<RemoteNode> replicas() {
    return tracker.nodes().stream().filter(node -> node.last > 0).map(node -> node.node).toList();
  }

  /** Returns up to which number the entries of a log will not be sent again from here. */
  synchronized long finishedUpTo(LocalLog log) {
    return Math.min(log.latest(), tracker.finishedUpTo(log.sequence(), context.quorum()));
  }

  /** Like {@link #finishedUpTo}, for the nodes in other zones. */
  synchronized long finishedInOtherZoneUpTo(LocalLog log) {
    long finished = tracker.finishedInOtherZoneUpTo(log.sequence(), context.quorum());
    return Math.min(log.latest(), finished);
  }

  /** Returns whether the last number of each node in another zone is known. */
  synchronized boolean knowsOtherZones() {
    return tracker.nodes().stream().noneMatch(node -> node.isInOtherZone() && node.last < 0);
  }

  /** Returns whether some node can get the next batch before it is synced here. */
  synchronized boolean isStreaming() {
    return tracker.nodes().stream().anyMatch(node -> node.isStreaming);
  }

  /** Sends entries that are not yet synced; {@link #add} follows. Never waits. */
  void sendEarly(LocalLog log, List<JournalEntry> entries) {
    long first = log.latest() + 1;
    List<ReplicaProgress> ready;
    synchronized (this) {
      if (!log.equals(current)) {
        return;
      }
      recent.add(first, entries);
      ready =
          tracker.takeStreaming(
              first, entries.size(), context.quorum(), context.network()::keepsUp);
    }
    if (!ready.isEmpty()) {
      byte[] batch = ReplicationBatch.ofOrigin(log, first, entries).encode();
      ready.forEach(node -> context.send(node.node, batch, reached -> stored(node, reached)));
    }
  }

  /** Sends entries that are not yet written, and completes when no replica is left to wait for. */
  CompletableFuture<?> sendAhead(LocalLog log, List<JournalEntry> entries) {
    CompletableFuture<@Nullable Void> stored = new CompletableFuture<>();
    sendEarly(log, entries);
    synchronized (this) {
      ahead = stored;
    }
    proceed();
    return stored;
  }

  /** Replicates messages that were written. */
  void add(Batch batch) {
    synchronized (this) {
      tracker.add(batch);
    }
    proceed();
  }

  /** Asks the nodes that have not answered yet, and returns what is known so far. */
  Verdict verdict(LocalLog log) {
    proceed();
    synchronized (this) {
      if (!log.equals(current)) {
        return Verdict.PENDING;
      }
      return context.network().isWhole() ? tracker.verdict() : Verdict.INCOMPLETE;
    }
  }

  /** Asks all nodes for their last number. The question also tells them what was evicted. */
  void askAll() {
    synchronized (this) {
      tracker.nodes().forEach(node -> node.isToBeAsked = true);
    }
    proceed();
  }

  /**
   * Looks for more nodes if too few store the entries. Otherwise it resumes a confirmation or a
   * write, which may wait for a node that has replaced a lost one and was not sent anything yet, or
   * an asynchronous replica. Never waits.
   */
  synchronized void tick() {
    if (current != null && current.isInDoubt() && context.network().isWhole()) {
      checkDoubt(current);
    }
    if (awaitsReplicas()) {
      watchDelays();
    }
    if (!hasEnoughNodes()) {
      context.scheduler().read(this::askAll);
    } else if (tracker.owesOtherZone(context.quorum())) {
      tracker
          .nodes()
          .forEach(node -> node.isToBeAsked |= node.isInOtherZone() && node.isRefusing());
      resume();
    } else if (awaitsReplicas() || !canConfirm() || mayHaveLostRequiredNode()) {
      resume();
    }
  }

  /** Looks for a standby as soon as a node is late, which may be before the next tick. */
  private void watchDelays() {
    tracker.askRefusingIfDelayed(context.quorum());
    long left = tracker.nanosUntilLate();
    if (left < ReplicaProgress.LATE_NANOS / 2) {
      context.scheduler().writeLater(this::resume, Duration.ofNanos(left).plusMillis(1));
    }
  }

  /** Returns whether a confirmation or a write waits for replicas. */
  private boolean awaitsReplicas() {
    return tracker.hasUnconfirmed() || ahead != null;
  }

  /** Does not wait for the first write, because a member may be missing by then. */
  private void checkDoubt(LocalLog log) {
    tracker.setReachable(context.network().reachable());
    if (tracker.verdict() != Verdict.COMPLETE) {
      tracker.nodes().forEach(node -> node.isToBeAsked |= node.isRefusing());
      resume();
    } else if (!tracker.nodes().isEmpty()) {
      log.clearDoubt();
    }
  }

  /** Checked on each tick, because an idle log has no failing request to reveal it. */
  private boolean mayHaveLostRequiredNode() {
    return context.quorum().isRequired() && tracker.hasLostNode(context.network().reachable());
  }

  /** Chooses the nodes again, soon. Never waits. */
  void resume() {
    context.scheduler().read(this::proceed);
  }

  /** Asks the nodes that have refused, and those that are due for a check or an announcement. */
  void refresh() {
    synchronized (this) {
      boolean checksReplicas =
          current == null || announcements.advanceMinute(tracker.nodes(), current.oldest());
      for (ReplicaProgress node : tracker.nodes()) {
        node.isToBeAsked |= checksReplicas ? node.last != 0 : node.last < 0;
      }
    }
    announceNext();
  }

  /** See {@link ReplicatedLog#announceLatest}. Never waits. */
  void announceLatest(long outageMillis) {
    synchronized (this) {
      if (current == null
          || !hasEnoughNodes() // All nodes are asked every second anyway.
          || !announcements.addLatest(tracker.nodes(), current.latest(), outageMillis)) {
        return;
      }
    }
    context.scheduler().read(this::announceNext);
  }

  private void announceNext() {
    synchronized (this) {
      announcements.takeTurn(tracker.nodes()).forEach(node -> node.isToBeAsked = true);
    }
    proceed();
  }

  /** Sends what is due, and confirms what enough nodes have. */
  private void proceed() {
    try {
      LocalLog log = context.local().own();
      List<ReplicaProgress> due = takeDue(log);
      if (due == null) {
        listener.outdated(log);
        return; // The lost entries would be mistaken for replicas of new ones.
      }
      due.forEach(node -> send(log, node));
    } catch (IOException _) {
      // The writer gets the same failure, reports it, and retries.
    }
    confirm();
  }

  /** Returns null if the log has lost entries that another node has. */
  private synchronized @Nullable List<ReplicaProgress> takeDue(LocalLog log) {
    if (log.isClosed()) { // Its successor may be in use already.
      return List.of();
    }
    if (!log.equals(current)) {
      current = log;
      recent.clear();
    }
    tracker.setOrigin(log.sequence(), log.latest(), recent.last(), context.quorum());
    if (tracker.isOriginOutdated()) {
      return null;
    }
    tracker.setReachable(context.network().reachable());
    return tracker.takeDue(log.oldest(), context.quorum());
  }

  private void send(LocalLog log, ReplicaProgress node) {
    try {
      ReplicationBatch question = question(log, node);
      ReplicationBatch batch = question == null ? nextEntries(log, node) : question;
      if (question != null || batch.entries().isEmpty()) {
        context.send(node.node, batch.encode(), reached -> answered(node, batch, reached));
      } else if (hasEnoughNodes() || context.network().keepsUp(node.node) || isNew(batch)) {
        context.send(node.node, batch.encode(), reached -> stored(node, reached));
      } else { // Other logs are catching up. The next tick tries again.
        stored(node, LogNetwork.REFUSED);
      }
    } catch (IOException | RuntimeException | OutOfMemoryError failure) {
      context.report(LOG, Level.ERROR, failure, "cannot replicate durable events to another node");
      stored(node, LogNetwork.REFUSED);
    }
  }

  /** Holding such a batch back would confirm its entries without a node that is up to date. */
  private synchronized boolean isNew(ReplicationBatch batch) {
    return tracker.isNew(batch.sequence(), batch.first());
  }

  /** Asks for a node's last number, or has it compare its last entry; null if neither is due. */
  private @Nullable ReplicationBatch question(LocalLog log, ReplicaProgress node)
      throws IOException {
    long claimed;
    synchronized (this) {
      claimed = node.claimed;
      if (claimed == 0 && !node.isToBeAsked) {
        return null;
      }
      node.isToBeAsked = false;
    }
    List<JournalEntry> inMemory = recent.from(claimed);
    List<JournalEntry> compared = inMemory.isEmpty() ? log.only(claimed) : inMemory.subList(0, 1);
    return ReplicationBatch.ofOrigin(log, claimed, compared);
  }

  private ReplicationBatch nextEntries(LocalLog log, ReplicaProgress node) throws IOException {
    long oldest = log.oldest();
    long synced = log.latest(); // A page from the disk may end here.
    long first;
    synchronized (this) {
      first = tracker.firstFor(node, oldest, context.quorum());
    }
    List<JournalEntry> inMemory = recent.from(first);
    List<JournalEntry> entries = inMemory.isEmpty() ? log.page(first) : inMemory;
    synchronized (this) {
      tracker.sending(node, first, entries.size(), synced);
    }
    return new ReplicationBatch(log.sequence(), oldest, log.latest(), first, entries);
  }

  /** Takes the answer to a question. */
  private void answered(ReplicaProgress node, ReplicationBatch question, long reached) {
    synchronized (this) {
      if (reached == ReplicationBatch.AHEAD) {
        tracker.answeredAhead(node, question.latest());
      } else {
        tracker.answered(node, reached, false);
      }
    }
    resume();
  }

  /** Takes the answer to entries. */
  private void stored(ReplicaProgress node, long reached) {
    boolean isUpToDate;
    synchronized (this) {
      isUpToDate = tracker.answered(node, reached, reached > 0);
    }
    if (reached >= 0) {
      confirm(); // After a refusal, another node has to be chosen first.
    }
    if (!isUpToDate) {
      resume();
    }
  }

  private void confirm() {
    List<Batch> confirmed;
    CompletableFuture<@Nullable Void> stored = null;
    synchronized (this) {
      tracker.setReachable(context.network().reachable());
      confirmed = tracker.takeConfirmed(context.quorum());
      if (!confirmed.isEmpty()) {
        recent.removeUpTo(confirmed.getLast().last);
      }
      long lineage = current == null ? 0 : current.lineage();
      for (Batch batch : confirmed) {
        listener.confirmed(new ConfirmedBatch(batch.sequence, lineage, batch.last, batch.entries));
      }
      if (ahead != null && !tracker.awaitsLastEntry(context.quorum())) {
        stored = ahead;
        ahead = null;
      }
    }
    confirmed.forEach(listener::replicated);
    if (stored != null) {
      stored.complete(null);
    }
  }

  /** Releases the batches that are not confirmed. Their waiters must have been told. */
  void close() {
    List<Batch> left;
    synchronized (this) {
      left = tracker.takeAll();
      recent.clear();
    }
    left.forEach(listener::replicated);
  }
}
