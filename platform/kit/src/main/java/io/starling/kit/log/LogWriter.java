package io.starling.kit.log;

import io.starling.store.log.JournalEntry;
import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Writes this node's messages to its own sequence in batches, and passes them to the {@link
 * Replicator}. At most one {@link #write} task is scheduled or running at a time.
 *
 * <p>Messages that cannot be written stay in the queue, and are retried every second.
 *
 * <p>Threads: safe for all. Only the scheduled tasks and {@link #close} wait for the disk.
 */
final class LogWriter<T> implements Replicator.Listener {

  private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);

  /** A batch is in memory twice while it is written. */
  private static final long BATCH_BYTES = 4 << 20;

  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
  private static final Duration VERDICT_PAUSE = Duration.ofMillis(10);

  /** How long a backlogged replica can delay a write, or the answer to a waiter. */
  private static final int REPLICA_WAIT_SECONDS = 10;

  /** A batch whose write has not been confirmed by the disk, and its first number. */
  private record Attempt(long first, List<JournalEntry> entries) {

    /** Returns the entries if a log that ends at a number has all of them; otherwise none. */
    List<JournalEntry> endingAt(long last) {
      return first + entries.size() - 1 == last ? entries : List.of();
    }
  }

  private final LogContext context;
  private final LocalLogs local;
  private final LogUser<T> user;
  private final Replicator replicator;
  private final Waiters written = new Waiters();
  private final Waiters replicated = new Waiters();

  // Guarded by this.
  private final Deque<T> queue = new ArrayDeque<>();

  /** Entries on disk at startup count as one message, so a duplicate waits for their replicas. */
  private long appended = 1;

  private boolean isWriting;

  /** The value that {@link #appended} had at a pending clearing; 0 if there is none. */
  private long clearUpTo;

  private boolean clearsFiles;
  private LongConsumer onDropped = _ -> {};

  // Used only by the write task.
  private boolean hasOpened;
  private @Nullable Attempt attempt;

  /** A log that has yet to append entries that were sent. A retry gives them the same numbers. */
  private @Nullable LocalLog behindReplica;

  /** How many more messages fit before the held entries reach a limit; written under the lock. */
  private volatile long room = Long.MAX_VALUE;

  /** An own sequence of which other nodes have entries that this node has lost. */
  private volatile @Nullable LocalLog outdated;

  private volatile @Nullable String failure;
  private volatile boolean isClosed;

  LogWriter(LogContext context, LogUser<T> user) {
    this.context = context;
    this.local = context.local();
    this.user = user;
    this.replicator = new Replicator(context, this);
  }

  Replicator replicator() {
    return replicator;
  }

  @Nullable String failure() {
    return failure;
  }

  boolean isFull() {
    return room <= 0;
  }

  synchronized boolean append(T message) {
    if (isClosed) {
      return false;
    }
    context.host().addQueued(user.bytesOf(message));
    queue.add(message);
    appended++;
    room = room - 1;
    return true;
  }

  synchronized void updateQueued(UnaryOperator<T> update) {
    for (int left = queue.size(); left > 0; left--) {
      queue.add(update.apply(queue.remove()));
    }
  }

  synchronized void flush() {
    if (!queue.isEmpty()) {
      scheduleWrite();
    }
  }

  private synchronized void scheduleWrite() {
    if (!isWriting) {
      isWriting = true;
      context.scheduler().write(this::write);
    }
  }

  boolean whenReplicated(Consumer<@Nullable String> then) {
    return await(replicated, then);
  }

  CompletableFuture<?> whenWritten() {
    flush();
    CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
    if (!await(written, _ -> done.complete(null))) {
      done.complete(null);
    }
    return done;
  }

  private boolean await(Waiters waiters, Consumer<@Nullable String> then) {
    boolean waits;
    synchronized (this) {
      waits = !isClosed && waiters.await(appended, then);
    }
    String reason = failure;
    if (waits && reason != null) {
      waiters.delayAll(reason);
    }
    return waits;
  }

  // -------------------------------------------------------------------------- the write task

  /** Evicts what exceeds the limits, and writes the next batch. */
  private void write() {
    try {
      clearIfAsked();
      if (hasOpened) { // Otherwise the replicator would never hear of the old entries.
        renewIfOutdated();
      }
      LocalLog log = open();
      local.trim(log);
      List<T> batch = nextBatch();
      if (!batch.isEmpty()) {
        if (user.obsoleteUpTo(log.sequence()) > log.latest()) { // It would ignore the entries.
          outdated = log;
          continueWriting();
          return;
        }
        if (log.isInDoubt()) {
          resolveDoubt(log);
          return;
        }
        if (goesToReplicaFirst(log, batch)) {
          sendAhead(log, user.encode(batch));
          return;
        }
        append(log, user.encode(batch));
      }
      finish(log, batch.size());
    } catch (IOException | RuntimeException | Error cause) { // Waiters must hear of any failure.
      failed(cause);
    }
  }

  /** A new sequence has no replica yet, and a retry may have been sent already. */
  private boolean goesToReplicaFirst(LocalLog log, List<T> batch) {
    return failure == null
        && log.latest() > 0
        && batch.stream().allMatch(user::goesToReplicaFirst)
        && !context.network().reachable().isEmpty();
  }

  /** Continues the write task when the replicas have the entries. */
  private void sendAhead(LocalLog log, List<JournalEntry> entries) throws IOException {
    log.recordEarlySend();
    behindReplica = log;
    LogScheduler scheduler = context.scheduler();
    var _ =
        scheduler
            .withTimeout(
                replicator.sendAhead(log, entries), Duration.ofSeconds(REPLICA_WAIT_SECONDS))
            .whenComplete((_, _) -> scheduler.write(() -> appendSent(log, entries)));
  }

  private void appendSent(LocalLog log, List<JournalEntry> entries) {
    try {
      attempt = new Attempt(log.latest() + 1, entries);
      log.append(entries);
      finish(log, entries.size());
    } catch (IOException | RuntimeException | Error cause) {
      failed(cause);
    }
  }

  private void finish(LocalLog log, int count) {
    if (count > 0) { // A pending clearing makes the batch empty.
      behindReplica = null;
    }
    measureRoom(log, count);
    if (failure != null) {
      failure = null;
      context.reportRecovery(LOG, "durable events can be written to disk again");
    }
    dequeue(count, log);
    continueWriting();
  }

  private LocalLog open() throws IOException {
    LocalLog log = local.own();
    if (attempt != null) {
      dequeue(countStored(attempt, log), log);
      attempt = null;
    }
    user.beforeWrite(log);
    if (!hasOpened) {
      hasOpened = true;
      written.advance(1);
      if (log.latest() == 0) {
        replicated.advance(1);
      } else {
        replicator.add(new Replicator.Batch(1, 0, log.sequence(), log.latest(), List.of()));
      }
    }
    return log;
  }

  /** A write that has failed can still have stored the first entries of its batch. */
  private static int countStored(Attempt failed, LocalLog log) throws IOException {
    long count = log.latest() + 1 - failed.first;
    JournalEntry last = count > 0 && count <= failed.entries.size() ? log.get(log.latest()) : null;
    return last != null && last.id() == failed.entries.get((int) count - 1).id() ? (int) count : 0;
  }

  private synchronized List<T> nextBatch() {
    List<T> batch = new ArrayList<>();
    long bytes = 0;
    for (T message : queue) {
      if (clearUpTo > 0 || bytes > BATCH_BYTES) { // A clearing comes first.
        break;
      }
      batch.add(message);
      bytes += user.bytesOf(message);
    }
    return batch;
  }

  private void append(LocalLog log, List<JournalEntry> entries) throws IOException {
    attempt = new Attempt(log.latest() + 1, entries);
    if (replicator.isStreaming()) {
      log.append(entries, () -> replicator.sendEarly(log, entries));
    } else {
      log.append(entries);
    }
  }

  /** Decides whether a sequence can continue after a start, and then writes again. */
  private void resolveDoubt(LocalLog log) {
    switch (replicator.verdict(log)) {
      case COMPLETE -> log.clearDoubt();
      case INCOMPLETE -> outdated = log;
      case PENDING -> {
        context.scheduler().writeLater(this::write, VERDICT_PAUSE);
        return;
      }
    }
    context.scheduler().write(this::write);
  }

  /** Keeps new entries apart from those that this node has lost and others have. */
  private void renewIfOutdated() throws IOException {
    LocalLog log = outdated;
    if (log != null) {
      local.renew(log);
      outdated = null;
      replicator.askAll();
    }
  }

  private void measureRoom(LocalLog log, int justWritten) {
    try {
      long left = log.room(context.policy());
      synchronized (this) {
        room = left - Math.max(0, queue.size() - justWritten);
      }
    } catch (IOException unreadable) { // The held entries stay anyway.
      context.report(
          LOG,
          Level.WARN,
          unreadable,
          "cannot measure the size of a durable history's unread events");
    }
  }

  /**
   * Removes messages from the queue, and passes them on in order.
   *
   * @param log ends with these messages, unless they were dropped
   */
  private void dequeue(int count, LocalLog log) {
    if (count == 0) {
      return;
    }
    List<JournalEntry> entries = attempt == null ? List.of() : attempt.endingAt(log.latest());
    attempt = null;
    long bytes = 0;
    synchronized (this) {
      for (int i = 0; i < count && !queue.isEmpty(); i++) { // It is empty after the close.
        bytes += user.bytesOf(queue.remove());
      }
    }
    written.advance(count);
    replicator.add(new Replicator.Batch(count, bytes, log.sequence(), log.latest(), entries));
  }

  private synchronized void continueWriting() {
    isWriting = false;
    if (!queue.isEmpty() || clearUpTo > 0 || outdated != null) {
      scheduleWrite();
    }
  }

  private void failed(Throwable cause) {
    String reason = FailureText.of(cause);
    if (failure == null && !isClosed) {
      context.report(
          LOG,
          Level.ERROR,
          cause,
          "durable events cannot be written to disk; new events are refused until writing works"
              + " again");
    }
    failure = reason;
    written.delayAll(reason);
    replicated.delayAll(reason);
    if (!isClosed) {
      context.scheduler().writeLater(this::write, RETRY_PAUSE);
    }
  }

  @Override
  public void confirmed(ConfirmedBatch batch) {
    user.confirmed(batch);
  }

  @Override
  public void replicated(Replicator.Batch batch) {
    context.host().addQueued(-batch.bytes());
    replicated.advance(batch.count());
  }

  @Override
  public void outdated(LocalLog log) {
    outdated = log;
    scheduleWrite();
  }

  // -------------------------------------------------------------------------------- clearing

  synchronized void clear() {
    clearsFiles = true;
    clearUpTo = appended;
    scheduleWrite();
  }

  synchronized void setGeneration(long generation, LongConsumer dropped) {
    if (generation > local.setGeneration(generation)) {
      onDropped = dropped;
      clearUpTo = appended;
      scheduleWrite();
    }
  }

  private void clearIfAsked() throws IOException {
    long upTo;
    int count;
    boolean withFiles;
    LongConsumer dropped;
    synchronized (this) {
      if (clearUpTo == 0) {
        return;
      }
      upTo = clearUpTo;
      count = Math.max(0, (int) (queue.size() - (appended - clearUpTo)));
      withFiles = clearsFiles;
      dropped = withFiles ? _ -> {} : onDropped;
    }
    if (withFiles) {
      local.clear();
    }
    LocalLog log = local.own();
    synchronized (this) {
      if (clearUpTo == upTo && clearsFiles == withFiles) {
        clearUpTo = 0;
        clearsFiles = false;
      }
    }
    if (log.equals(behindReplica)) { // Other messages must not get the numbers of the dropped ones.
      outdated = log;
    }
    dropped.accept(count);
    dequeue(count, log);
    replicator.askAll(); // The question also tells them what was evicted.
  }

  // ----------------------------------------------------------------------------- maintenance

  /** Measures the room again, and ends the waits that missing or late nodes would prolong. */
  void tick() {
    if (isFull() || !user.hold().equals(RetentionHold.NONE)) {
      scheduleWrite();
    }
    replicated.tick();
    if (!replicator.canConfirm()) {
      replicated.delayAll("too few nodes or zones can be reached");
    } else if (replicator.awaitsAnswer()) {
      replicated.delayAfter(
          REPLICA_WAIT_SECONDS,
          "another node has not confirmed its replica within " + REPLICA_WAIT_SECONDS + " seconds");
    }
  }

  void tidy() {
    scheduleWrite();
    context.scheduler().write(this::tidyReplicas);
  }

  private void tidyReplicas() {
    try {
      local.tidy();
    } catch (IOException cause) {
      context.report(
          LOG, Level.WARN, cause, "cannot delete expired events from a durable history's replicas");
    }
    replicator.refresh();
  }

  void close() {
    synchronized (this) {
      isClosed = true;
      queue.forEach(message -> context.host().addQueued(-user.bytesOf(message)));
      queue.clear();
    }
    local.close();
    written.delayAll(context.local().closedReason());
    replicated.delayAll(context.local().closedReason());
    replicator.close();
  }
}
