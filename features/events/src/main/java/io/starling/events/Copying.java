package io.starling.events;

import io.starling.router.history.api.HistoryStorage;
import io.starling.router.port.RemoteNode;
import io.starling.store.log.JournalEntry;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has other nodes keep the events of a log. Each node answers with the number of its last one, and
 * gets what follows: so copies have no gaps, and a node that was away gets what it has missed.
 * Those that have most get the rest.
 *
 * <p>Publishers wait until enough nodes have an event. They do not wait for a node that has so much
 * to catch up that it does not fit into a message.
 *
 * <p>A node that has caught up gets each batch from memory while the local sync runs, and up to
 * {@value Holder#PAGES_IN_FLIGHT_MAX} batches before it answers. It ignores a batch that leaves a
 * gap, and then gets the missing events again.
 *
 * <p>A log may be an older state of itself, and have given new events the numbers of lost ones. So
 * what a node has at first counts only when its last event has turned out to be the same as here.
 *
 * <p>Threads: safe for all. {@link #proceed} and what calls it may wait for the disk.
 */
final class Copying {

  private static final Logger LOG = LoggerFactory.getLogger(Copying.class);

  /** What a node answers whose copy has other events under the same numbers. */
  static final long DIVERGED = -3;

  /** What is known of the replicas of a log that is {@linkplain EarlySends in doubt}. */
  enum Verdict {
    /** Some nodes have yet to answer. */
    PENDING,
    /** No node has an event that the log lacks. */
    COMPLETE,
    /** A node has such events, or cannot be asked. */
    INCOMPLETE
  }

  /** The other nodes. */
  interface Nodes {

    /** Returns those that can be reached and keep events. */
    List<RemoteNode> reachable();

    /** Returns whether all members of the cluster can be reached. */
    default boolean isWhole() {
      return true;
    }

    /** Sends a {@link CopyPage}; see {@link HistoryStorage.Copier#copy}. */
    void send(RemoteNode to, byte[] page, LongConsumer then);
  }

  /** What is copied. */
  interface Original {

    /** Returns the log; opens it, unless it is open. */
    EventLog log() throws IOException;

    /** Returns how many other nodes shall have each event. */
    int copies();

    /** Returns whether publishers wait until so many can be reached. */
    boolean isStrict();

    /** Is told of events that are on so many nodes, or on all that can be reached. */
    void copied(Batch batch);

    /** Is told that a node has events of the log that the log itself has lost. */
    void outdated(EventLog log);
  }

  /**
   * Events that were written together.
   *
   * @param count how many
   * @param bytes how many they took while they waited
   * @param last the number of the last one
   */
  record Batch(int count, long bytes, long last) {}

  private final Nodes nodes;
  private final Original original;
  private final Executor readers;

  // Guarded by this.
  private final Deque<Batch> waiting = new ArrayDeque<>();
  private final List<Holder> holders = new ArrayList<>();
  private final Announcements announcements = new Announcements();
  private final ReplicaCheckSchedule checks = new ReplicaCheckSchedule();

  private final RecentBatches recent = new RecentBatches();

  /** The log that {@link #recent} belongs to. */
  private @Nullable EventLog current;

  /** Which events the holders are known to have. */
  private long sequence;

  /** The number of the last event, and of the first that too few nodes have. */
  private long last;

  private long needed;

  /** How many other nodes had an event when it was not needed any more. */
  private int copies;

  /** How many nodes are missing that could have the next event; -1 until it is known. */
  private volatile int missing = -1;

  /**
   * Makes it without asking anybody.
   *
   * @param readers run what may wait for the disk
   */
  Copying(Nodes nodes, Original original, Executor readers) {
    this.nodes = nodes;
    this.original = original;
    this.readers = readers;
  }

  /** Returns whether some node can get the next batch before it is synced here. */
  synchronized boolean isStreaming() {
    return holders.stream().anyMatch(holder -> holder.isStreaming);
  }

  /** Sends events that are written but not yet synced; {@link #add} follows. Never waits. */
  void sendEarly(EventLog log, List<JournalEntry> events) {
    long first = log.latest() + 1;
    List<Holder> ready = new ArrayList<>();
    synchronized (this) {
      if (!log.equals(current)) {
        return;
      }
      recent.add(first, events);
      last = recent.last();
      for (Holder holder : chosen()) {
        if (holder.isReadyFor(first)) {
          holder.pagesInFlight++;
          holder.sent = last;
          ready.add(holder);
        }
      }
    }
    if (!ready.isEmpty()) {
      byte[] page = new CopyPage(log.sequence(), log.oldest(), log.latest(), first, events).write();
      ready.forEach(
          holder -> nodes.send(holder.node, page, reached -> answered(holder, false, reached)));
    }
  }

  /** Asks the nodes that have not answered yet, and returns what is known so far. */
  Verdict verdict(EventLog log) {
    proceed();
    synchronized (this) {
      if (!log.equals(current)) {
        return Verdict.PENDING;
      }
      if (holders.stream().anyMatch(this::hasWhatIsLost) || !nodes.isWhole()) {
        return Verdict.INCOMPLETE;
      }
      if (holders.stream()
          .anyMatch(holder -> holder.last == Holder.UNKNOWN || holder.pagesInFlight > 0)) {
        return Verdict.PENDING;
      }
      return holders.stream().allMatch(holder -> holder.last >= 0)
          ? Verdict.COMPLETE
          : Verdict.INCOMPLETE;
    }
  }

  /** Copies events that were written. */
  void add(Batch batch) {
    synchronized (this) {
      waiting.add(batch);
    }
    proceed();
  }

  /** Asks all nodes how far they are. So they hear, too, which events are forgotten. */
  void ask() {
    synchronized (this) {
      holders.forEach(holder -> holder.isToBeAsked = true);
    }
    proceed();
  }

  /** Asks the nodes that have refused, and those that are due for a check or an announcement. */
  void refresh() {
    synchronized (this) {
      if (current != null) {
        announcements.addPeriodic(holders, current.oldest());
      }
      boolean asksReplicas = current == null || checks.advance(holders, current.oldest());
      holders.forEach(
          holder -> holder.isToBeAsked |= asksReplicas ? holder.last != 0 : holder.last < 0);
    }
    announceNext();
  }

  /**
   * Announces the latest event to the nodes whose turn it is. Call it once a second while a member
   * is missing; see {@link Horizon}. Never waits.
   */
  void announceLatest(long outageMillis) {
    synchronized (this) {
      if (current == null || !Announcements.areDue(holders, outageMillis)) {
        return;
      }
      announcements.addLatest(holders, current.latest());
      if (announcements.isEmpty()) {
        return;
      }
    }
    readers.execute(this::announceNext);
  }

  private void announceNext() {
    synchronized (this) {
      announcements.takeTurn(holders).forEach(holder -> holder.isToBeAsked = true);
    }
    proceed();
  }

  /** Returns the nodes that have confirmed events. */
  synchronized List<RemoteNode> replicas() {
    return holders.stream().filter(holder -> holder.last > 0).map(holder -> holder.node).toList();
  }

  /** Returns whether as many nodes can have the next event as shall. */
  boolean hasNodes() {
    return missing == 0;
  }

  /** Returns up to which number the events of a log will not be sent again from here. */
  synchronized long done(EventLog log) {
    long reached = chosen().stream().mapToLong(holder -> holder.last).min().orElse(0);
    return log.sequence() == sequence ? Math.min(log.latest(), Math.max(needed - 1, reached)) : 0;
  }

  /** Returns whether there are events that fewer nodes have than shall. */
  synchronized boolean isMissingAny() {
    return missing > 0 && needed <= last;
  }

  private void proceed() {
    try {
      EventLog log = original.log();
      List<Holder> next = next(log);
      if (next == null) {
        original.outdated(log);
        return; // Those events would pass for copies of new ones.
      }
      for (Holder holder : next) {
        send(log, holder);
      }
    } catch (IOException _) {
      // Whoever writes to the log is told, and tries again.
    }
    settle();
  }

  /**
   * Returns the nodes that are to be told something, each once until it has answered; null when the
   * log has lost events: it is an older state of itself, or its disk lied.
   */
  private synchronized @Nullable List<Holder> next(EventLog log) {
    if (log.isClosed()) { // Its successor may be in use already.
      return List.of();
    }
    if (!log.equals(current)) {
      current = log;
      recent.clear();
    }
    if (original.copies() > copies) {
      needed = 0; // What was on enough nodes is not any more.
    }
    copies = original.copies();
    if (log.sequence() != sequence) {
      sequence = log.sequence();
      needed = 0;
      holders.clear();
      forgetNumbersBehind(log.latest());
    }
    last = Math.max(log.latest(), recent.last());
    if (holders.stream().anyMatch(this::hasWhatIsLost)) {
      return null;
    }
    long oldest = log.oldest();
    needed = Math.max(needed, oldest); // What is forgotten needs no copies.
    meet();
    List<Holder> chosen = new ArrayList<>(chosen());
    chosen.addAll(spread(byProgress())); // A lagging node in a better zone catches up.
    List<Holder> next = new ArrayList<>();
    for (Holder holder : holders) {
      boolean lacksEvents = firstFor(holder, oldest) <= last;
      holder.isAwaited |= !lacksEvents;
      boolean isAsked = holder.isToBeAsked || holder.claimed > 0;
      if (holder.pagesInFlight == 0 && (isAsked || (lacksEvents && chosen.contains(holder)))) {
        holder.pagesInFlight++;
        holder.sent = Holder.UNKNOWN;
        next.add(holder);
      }
    }
    return next;
  }

  /**
   * The log has failed and lost events, which their publishers were told: nobody waits for them.
   */
  private void forgetNumbersBehind(long latest) {
    for (int left = waiting.size(); left > 0; left--) {
      Batch batch = waiting.remove();
      waiting.add(new Batch(batch.count, batch.bytes, Math.min(batch.last, latest)));
    }
  }

  /** Returns the number of the first event that a node is to get. */
  private long firstFor(Holder holder, long oldest) {
    boolean begins = holder.last == 0 || holder.last + 1 < oldest;
    return begins ? Math.max(needed, oldest) : holder.last + 1;
  }

  private void meet() {
    Set<RemoteNode> unmet = new LinkedHashSet<>(nodes.reachable());
    holders.removeIf(holder -> !unmet.remove(holder.node));
    unmet.forEach(node -> holders.add(new Holder(node)));
  }

  /**
   * Returns the nodes that new events go to. A lagging node is not chosen for its zone, because
   * publishers could not wait for it.
   */
  private List<Holder> chosen() {
    List<Holder> candidates = new ArrayList<>();
    for (Holder holder : byProgress()) {
      boolean isCurrent = holder.isAwaited && (holder.last == 0 || holder.last + 1 >= needed);
      if (isCurrent || candidates.size() < original.copies()) {
        candidates.add(holder);
      }
    }
    return spread(candidates);
  }

  /** Returns those that have most first: nobody has to catch up without need. */
  private List<Holder> byProgress() {
    return holders.stream()
        .filter(holder -> holder.last >= 0)
        .sorted(
            Comparator.comparingLong((Holder holder) -> holder.last)
                .reversed()
                .thenComparingInt(holder -> rank(holder.node, sequence)))
        .toList();
  }

  private List<Holder> spread(List<Holder> candidates) {
    return ZoneSpread.order(candidates, holder -> holder.node, true).stream()
        .limit(original.copies())
        .toList();
  }

  /** Orders the nodes differently for each log, so that replicas are spread evenly. */
  static int rank(RemoteNode node, long sequence) {
    return new SplittableRandom(sequence + node.name().hashCode()).nextInt();
  }

  private boolean hasWhatIsLost(Holder holder) {
    return holder.last == DIVERGED || Math.max(holder.last, holder.claimed) > last;
  }

  private void send(EventLog log, Holder holder) {
    try {
      CopyPage question = question(log, holder);
      CopyPage page = question == null ? page(log, holder) : question;
      boolean isQuestion = question != null || page.events().isEmpty();
      if (!isQuestion && missing != 0 && !holder.node.keepsUp()) {
        answered(holder, false, HistoryStorage.REFUSED); // Other histories catch up: soon again.
        return;
      }
      nodes.send(holder.node, page.write(), reached -> answered(holder, isQuestion, reached));
    } catch (IOException | RuntimeException | OutOfMemoryError failure) {
      LOG.atError().setCause(failure).log("cannot replicate events");
      answered(holder, false, HistoryStorage.REFUSED);
    }
  }

  /** Asks a node how far it is, or whether its last event is this one; null when all is known. */
  private @Nullable CopyPage question(EventLog log, Holder holder) throws IOException {
    long claimed;
    synchronized (this) {
      claimed = holder.claimed;
      if (claimed == 0 && !holder.isToBeAsked) {
        return null;
      }
      holder.isToBeAsked = false;
    }
    List<JournalEntry> inMemory = recent.from(claimed);
    List<JournalEntry> compared = inMemory.isEmpty() ? log.only(claimed) : inMemory.subList(0, 1);
    return new CopyPage(log.sequence(), log.oldest(), log.latest(), claimed, compared);
  }

  private CopyPage page(EventLog log, Holder holder) throws IOException {
    long oldest = log.oldest();
    long synced = log.latest(); // A page from the log cannot include the events after it.
    long first;
    synchronized (this) {
      first = firstFor(holder, oldest);
    }
    List<JournalEntry> inMemory = recent.from(first);
    List<JournalEntry> events = inMemory.isEmpty() ? log.page(first) : inMemory;
    synchronized (this) {
      holder.sent = first + events.size() - 1;
      Batch next = waiting.peek();
      long awaited = next == null ? last + 1 : next.last - next.count + 1;
      holder.isAwaited = first >= awaited || first + events.size() > synced;
    }
    return new CopyPage(log.sequence(), oldest, log.latest(), first, events);
  }

  private void answered(Holder holder, boolean wasQuestion, long reached) {
    boolean isStored = !wasQuestion && reached > 0;
    boolean isUpToDate;
    synchronized (this) {
      holder.answered(reached, isStored);
      isUpToDate =
          isStored
              && holder.sent == last
              && reached <= last
              && holder.isAwaited
              && !holder.isToBeAsked;
    }
    if (!wasQuestion && reached >= 0) {
      settle(); // Otherwise it is yet to be seen who gets what.
    }
    if (!isUpToDate) {
      readers.execute(this::proceed);
    }
  }

  /** Gives up all that waits for copies. */
  void end() {
    List<Batch> left;
    synchronized (this) {
      left = List.copyOf(waiting);
      waiting.clear();
      recent.clear();
    }
    left.forEach(original::copied);
  }

  /** Tells what has become of events, unless nodes have yet to say whether they keep them. */
  private void settle() {
    List<Batch> settled = new ArrayList<>();
    synchronized (this) {
      meet();
      List<Holder> awaited = chosen().stream().filter(holder -> holder.isAwaited).toList();
      int absent = original.copies() - awaited.size();
      if (absent > 0 && holders.stream().anyMatch(Holder::isUnsettled)) {
        return;
      }
      missing = absent;
      long safe = awaited.stream().mapToLong(holder -> holder.last).min().orElse(Long.MAX_VALUE);
      if (missing == 0) {
        needed = Math.max(needed, Math.min(safe, last) + 1);
      } else if (original.isStrict()) {
        return;
      }
      long done = Math.max(safe, needed - 1); // The rest was on enough nodes, or is forgotten.
      while (!waiting.isEmpty() && waiting.getFirst().last <= done) {
        settled.add(waiting.remove());
      }
      if (!settled.isEmpty()) {
        recent.removeUpTo(settled.getLast().last);
      }
    }
    settled.forEach(original::copied);
  }
}
