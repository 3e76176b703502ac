package io.starling.events.consumer.running;

import io.starling.events.consumer.definition.Decisions;
import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.progress.Acknowledged;
import io.starling.events.consumer.progress.Backlog;
import io.starling.events.consumer.progress.EventSet;
import io.starling.events.consumer.progress.Letters;
import io.starling.events.consumer.progress.Reader;
import io.starling.events.consumer.progress.Report;
import io.starling.events.consumer.progress.Report.State;
import io.starling.kit.assignment.Lease;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * This node's work on one consumer: its lease, its dispatch, and the progress that passes from one
 * dispatch to the next.
 *
 * <p>Threads: confined to the thread of {@link Scheduler}, except where a method says otherwise.
 */
public final class LocalConsumer {

  /**
   * The state that successive dispatches share. Thread-safe.
   *
   * @param overdueCalls the calls that are still running after their timeout
   * @param countedAhead see {@link Backlog#countedAhead}
   * @param deadLetters how many dead letters this node has published
   */
  record Shared(
      Set<Attempts.OverdueCall> overdueCalls, AtomicLong countedAhead, AtomicLong deadLetters) {}

  private final DurableConsumer stored;
  private final String node;
  private final Shared shared =
      new Shared(ConcurrentHashMap.newKeySet(), new AtomicLong(), new AtomicLong());

  /** The other nodes' reports that are part of this node's progress. */
  private final Set<Report> merged = new HashSet<>();

  /** The decisions that are part of this node's progress. */
  private Set<Decisions> applied = Set.of();

  /** A report under this node's name that an earlier process has written, until it is merged. */
  private final AtomicReference<@Nullable Report> inherited = new AtomicReference<>();

  private final AtomicBoolean hasCalleeChanged = new AtomicBoolean();
  private volatile @Nullable Dispatch dispatch;
  private volatile boolean isOwned;
  private long epoch;

  /** The {@link Definition#made} that the progress belongs to. */
  private long made;

  /** See {@link Report#retryRequest}. */
  private long retryRequest;

  private @Nullable Acknowledged done;
  private @Nullable Letters letters;
  private State state = State.NEW;
  private Backlog backlog = Backlog.NONE;

  /** The number of open events when the backlog was counted. */
  private long openAtCount;

  LocalConsumer(DurableConsumer stored, String node) {
    this.stored = stored;
    this.node = node;
  }

  void setLease(@Nullable Lease<Report> lease) {
    isOwned = lease != null;
    epoch = lease == null ? epoch : lease.epoch();
  }

  /** Returns whether this node may run the consumer. From any thread. */
  public boolean isOwned() {
    return isOwned;
  }

  /**
   * Adopts a report that this node wrote before it lost its disk. Other nodes can return it at any
   * time. From any thread.
   */
  void inherit(Report earlier) {
    inherited.set(earlier);
  }

  /** Requests a retry of failed events, because their procedure may be fixed. From any thread. */
  public void calleeChanged() {
    hasCalleeChanged.set(true);
  }

  /** From any thread. */
  @Nullable Dispatch dispatch() {
    return dispatch;
  }

  // ---------------------------------------------------------------------------- dispatches

  /** Returns whether other nodes or operators have saved something that a dispatch must apply. */
  boolean hasNews() {
    return inherited.get() != null
        || hasCalleeChanged.get()
        || others().anyMatch(report -> report.made() == made && !merged.contains(report))
        || !applied.containsAll(stored.decisions().values());
  }

  private Stream<Report> others() {
    return stored.reports().values().stream().filter(report -> !report.node().equals(node));
  }

  /**
   * Merges the progress that all nodes have saved, and returns whether this node's report changes.
   * No dispatch may be running.
   */
  boolean restore(Definition said) {
    boolean isRestarted = made != said.made();
    boolean hasChanged = isRestarted || hasNews();
    if (isRestarted) {
      made = said.made();
      done = said.initialProgress();
      retryRequest = 0;
      merged.clear();
      continueFrom(State.NEW, Backlog.NONE, 0);
    }
    Report latest = stored.latest();
    for (Report report : stored.reports().values()) {
      boolean isOwnEcho = !isRestarted && report.node().equals(node);
      if (report.made() == made && !isOwnEcho && merged.add(report)) {
        done = done == null ? report.acknowledged() : done.merged(report.acknowledged());
        if (report.equals(latest)) {
          continueFrom(report.state(), report.backlog(), report.acknowledged().open().size());
        }
      }
    }
    merged.retainAll(stored.reports().values());
    Report earlier = inherited.getAndSet(null);
    if (earlier != null && earlier.made() == made) {
      done = done == null ? earlier.acknowledged() : done.merged(earlier.acknowledged());
    }
    applied = Set.copyOf(stored.decisions().values());
    if (done != null) {
      done = done.without(stored.skipped(made, done));
      state = done.open().isEmpty() ? state.withoutOpenEvents() : state;
    }
    Letters saved = stored.letters(said);
    letters = saved == null || letters == null ? saved : saved.merged(letters.ofOwner());
    applyRetryRequest();
    return hasChanged;
  }

  /** A request takes effect once, even if the consumer restarts or moves to another node. */
  private void applyRetryRequest() {
    long requested = stored.retryRequest();
    retryRequest = Math.max(retryRequest, stored.retryRequestDone());
    if (hasCalleeChanged.getAndSet(false) || requested > retryRequest) {
      retryRequest = Math.max(retryRequest, requested);
      done = done == null ? null : done.withRetriesDue();
      letters = letters == null ? null : letters.withRetriesDue();
    }
  }

  private void continueFrom(State savedState, Backlog savedBacklog, long savedOpen) {
    state = savedState;
    backlog = savedBacklog;
    openAtCount = savedOpen;
    shared.countedAhead.set(savedBacklog.countedAhead());
  }

  /** Creates the next dispatch, after {@link #restore}. */
  Dispatch begin(Definition said, Surroundings surroundings, Dispatch.Listener listener) {
    Acknowledged replay = letters == null ? null : letters.replay();
    Dispatch begun =
        new Dispatch(
            said, new Dispatch.Checkpoint(done, replay, state), shared, surroundings, listener);
    dispatch = begun;
    return begun;
  }

  /** Closes a dispatch that is over, and keeps its progress. */
  void end(Dispatch over) {
    over.close();
    Dispatch.Checkpoint last = over.checkpoint();
    done = last.done();
    letters = lettersAt(last);
    state = last.state();
    dispatch = null;
  }

  private Dispatch.Checkpoint checkpoint() {
    Dispatch present = dispatch;
    return present == null ? new Dispatch.Checkpoint(done, null, state) : present.checkpoint();
  }

  private @Nullable Letters lettersAt(Dispatch.Checkpoint checkpoint) {
    Acknowledged replay = checkpoint.replay();
    return letters == null || replay == null ? letters : letters.afterReplay(replay);
  }

  /** Returns whether the last dispatch was blocked. */
  boolean isWaiting() {
    return state.waits() != null;
  }

  /** Records why no dispatch can run, and returns whether that is new. */
  boolean waitFor(String reason) {
    State before = state;
    state = state.waiting(reason);
    return !state.equals(before);
  }

  // ---------------------------------------------------------------------------- saving

  /** Returns the report to save; null if this node knows no position. */
  @Nullable Report report() {
    Dispatch present = dispatch;
    Dispatch.Checkpoint now = checkpoint();
    Letters current = lettersAt(now);
    // Events that have become open since the count would otherwise be pending twice.
    long opened = Math.max(0, openIn(now) - openAtCount);
    Backlog known =
        present != null && present.isCaughtUp()
            ? backlog.withoutUnread()
            : backlog.afterReading(opened);
    return now.done() == null
        ? null
        : new Report(
            stored.id().name(),
            node,
            made,
            epoch,
            present == null && !isOwned,
            now.done(),
            current == null ? null : current.ofOwner(),
            now.state(),
            known.withCountedAhead(shared.countedAhead.get()),
            retryRequest);
  }

  private static long openIn(Dispatch.Checkpoint checkpoint) {
    Acknowledged progress = checkpoint.done();
    return progress == null ? 0 : progress.open().size();
  }

  /** Returns the nodes whose reports this node's report supersedes. */
  List<String> outdated() {
    return others()
        .filter(report -> report.made() != made || merged.contains(report))
        .map(Report::node)
        .toList();
  }

  // ---------------------------------------------------------------------------- census

  /** Returns the input for a census; null if there is nothing to count here. */
  Census.@Nullable Input censusInput() {
    Definition said = stored.definition();
    Dispatch present = dispatch;
    if (said == null
        || !isOwned
        || made != said.made()
        || (present != null && !present.definition().equals(said))) {
      return null;
    }
    long open = openIn(checkpoint()); // Before the reader, so that no event is counted twice.
    Reader reader = present == null ? Reader.idle(done) : present.reader();
    return new Census.Input(said, reader, open, letters, epoch + shared.deadLetters.get());
  }

  /** Records a count, and returns the number of newly found lost events. */
  long counted(Census.Input input, Backlog found, long lost) {
    Census.Input now = censusInput();
    if (now == null || now.definition().made() != input.definition().made()) {
      return 0;
    }
    backlog = found;
    openAtCount = input.open();
    if (now.reader().isFinished()) {
      shared.countedAhead.set(0);
    }
    if (lost == 0 || !now.reader().isAt(input.reader())) {
      return 0; // A consumer that moves counts its losses itself.
    }
    return Math.max(0, lost - shared.countedAhead.getAndAccumulate(lost, Math::max));
  }

  /** Records the dead letters that a census has found. */
  void foundLetters(Letters found) {
    if (letters != null && letters.topic().equals(found.topic())) {
      letters = letters.withDead(letters.dead().merged(found.dead()));
    }
  }

  /** Returns whether a census has changed what this node has saved. */
  boolean differsFromSaved() {
    Report saved = stored.reports().get(node);
    return saved == null
        || !saved.backlog().equals(backlog.withCountedAhead(shared.countedAhead.get()))
        || !Objects.equals(deadOf(saved.letters()), deadOf(letters));
  }

  private static @Nullable EventSet deadOf(@Nullable Letters some) {
    return some == null ? null : some.dead().open();
  }
}
