package io.starling.tasks.log;

import io.starling.kit.data.Damage;
import io.starling.kit.data.Span;
import io.starling.kit.log.LocalLog;
import io.starling.kit.log.LogFiles;
import io.starling.kit.log.LogHost;
import io.starling.kit.log.LogNetwork;
import io.starling.kit.log.LogPolicy;
import io.starling.kit.log.LogUser;
import io.starling.kit.log.ReplicatedLog;
import io.starling.kit.log.ReplicationBatch;
import io.starling.kit.log.RetentionHold;
import io.starling.kit.log.ZoneRule;
import io.starling.kit.report.Subject;
import io.starling.store.log.JournalEntry;
import io.starling.tasks.state.Address;
import io.starling.tasks.state.Fields;
import io.starling.tasks.state.LogEntry;
import io.starling.tasks.state.LogEntry.Floor;
import io.starling.tasks.state.LogEntry.Update;
import io.starling.tasks.state.Slot;
import io.starling.tasks.state.Task;
import io.starling.tasks.state.TaskState;
import io.starling.tasks.state.TaskTable;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.ValueCodec;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A realm's replicated log, and the table that follows it. This node's updates reach the table at
 * once, so nothing that depends on them may leave the node before {@link #afterCommit}.
 *
 * <p>Threads: confined to the realm's thread, unless a method says otherwise.
 */
public final class TaskLog {

  /** Only sets the size of segments, because the floor alone evicts entries. */
  private static final long NOMINAL_BYTES = 64 << 20;

  /** Every entry has this time, and so is beyond the retention as soon as the floor releases it. */
  private static final long LONG_AGO = 1;

  private static final int PAGE_BYTES = 256 << 10;

  private record Hold(Floor floor) implements RetentionHold {
    @Override
    public long firstNeeded(LocalLog local) {
      return floor.of(local.sequence()) + 1;
    }
  }

  private final TaskTable table = new TaskTable();
  private final Coverage coverage = new Coverage();
  private final ValueCodec codec = new ValueCodec(SerializerFormat.CBOR);

  /** The next number to read in each file. */
  private final Map<LocalLog, Long> cursors = new HashMap<>();

  private final AtomicBoolean isReadDue = new AtomicBoolean();
  private final ReplicatedLog<JournalEntry> log;
  private final Commits commits;
  private final Executor thread;
  private final RandomGenerator random;
  private long ownSequence;
  private long foreignEntries;
  private long bytesSinceFloor;
  private boolean isLoaded;
  private volatile @Nullable String readFailure;

  /** Opens the files in the background. */
  public TaskLog(
      Uri realm,
      LogHost host,
      LogFiles files,
      LogNetwork network,
      Executor thread,
      RandomGenerator random) {
    this.thread = thread;
    this.random = random;
    ReplicatedLog.Name name = new ReplicatedLog.Name("tasks", realm.text());
    this.log =
        new ReplicatedLog<>(
            host, new ReplicatedLog.Setup(name, files, policy(1), 0), new User(), network);
    this.commits = new Commits(log, thread, this::readSoon);
  }

  /** Returns the policy for a number of nodes. All store every entry, but late ones delay none. */
  public static LogPolicy policy(int nodes) {
    return new LogPolicy(0, NOMINAL_BYTES, Duration.ofMillis(1), nodes, false, ZoneRule.SYNC, true);
  }

  public TaskTable table() {
    return table;
  }

  /** Returns the underlying log. Any thread can call it. */
  public ReplicatedLog<?> replicated() {
    return log;
  }

  /** Returns why the disk cannot be used, or null. Any thread can call it. */
  public @Nullable String failure() {
    String unwritable = log.failure();
    return unwritable == null ? readFailure : unwritable;
  }

  /** Returns the ranges that this node stores. Any thread can call it. */
  public List<Span> spans() throws IOException {
    List<Span> spans = new ArrayList<>(log.local().spans());
    table
        .floor()
        .numbers()
        .forEach((sequence, last) -> spans.add(Span.of(Span.State.REMOVED, sequence, 1, last)));
    return spans;
  }

  /** Retries failed reads and commits. Call it once a second. */
  public void retry() {
    readSoon();
    commits.flushSoon();
  }

  // --------------------------------------------------------------------------------- writing

  /** Stores a task's state. */
  public void put(TaskState state) {
    put(state, Slot.NONE, List.of());
  }

  /** Stores a task's state together with a part. */
  public void put(TaskState state, Slot slot, List<?> body) {
    Task task = table.find(state.id());
    boolean hasConflict =
        task != null && task.hasConflict() && task.state().round() == state.round();
    long count = (table.highestRevision() >> Update.WRITER_BITS) + 1;
    long revision = count << Update.WRITER_BITS | random.nextInt(1 << Update.WRITER_BITS);
    Update update = new Update(revision, state, hasConflict, slot, body);
    byte[] entry = append(update);
    table.apply(update, new Address.Queued(entry), entry.length);
  }

  /** Stores a floor. It takes effect when it is on disk. */
  public void put(Floor floor) {
    append(floor);
  }

  private byte[] append(LogEntry entry) {
    byte[] bytes = codec.write(entry.toValues());
    log.append(new JournalEntry(random.nextLong(1, Long.MAX_VALUE), LONG_AGO, bytes));
    commits.appended();
    return bytes;
  }

  /** Runs an action, never at once, when the entries so far are confirmed. */
  public void afterCommit(Runnable action) {
    commits.await(action);
  }

  public boolean isCommitted() {
    return commits.isIdle();
  }

  // --------------------------------------------------------------------------------- reading

  /** Returns whether the table has the entries that were on disk at the start. */
  public boolean isLoaded() {
    return isLoaded;
  }

  /** Returns the ranges that recovery has truncated. Any thread can call it. */
  public Stream<Damage> damage(Subject subject) {
    return log.local().damage(subject);
  }

  public Coverage coverage() {
    return coverage;
  }

  /** Returns how many of these entries have yet to reach the table. */
  public long missingOf(Coverage wanted) {
    boolean mayHaveLostOwn =
        log.local()
            .ownIfOpen()
            .filter(own -> own.sequence() == ownSequence && !own.isInDoubt())
            .isEmpty();
    return coverage.missingOf(wanted, mayHaveLostOwn ? 0 : ownSequence);
  }

  /** Counts the entries that were read from other sequences than this node's own. */
  public long foreignEntries() {
    return foreignEntries;
  }

  /** Returns about how much the log has grown since the last compaction. */
  public long bytesSinceFloor() {
    return bytesSinceFloor;
  }

  /** Returns the body of a part. */
  public List<?> read(Task.@Nullable Part part) throws IOException {
    byte[] entry =
        switch (part == null ? null : part.address()) {
          case Address.Queued queued -> queued.entry();
          case Address.Written written -> find(written);
          case null -> null;
        };
    if (part != null
        && entry != null
        && decode(entry) instanceof Update update
        && update.revision() == part.revision()) {
      return update.body();
    }
    throw new IOException("a part of the task is damaged, or has not reached this node yet");
  }

  private byte @Nullable [] find(Address.Written address) throws IOException {
    long number = address.number();
    for (LocalLog local : log.local().all()) {
      if (local.sequence() == address.sequence() && local.has(number)) {
        var found = local.backwards(number, number, 1, 1);
        if (!found.isEmpty()) {
          return found.getFirst().entry().bytes();
        }
      }
    }
    return null;
  }

  private @Nullable LogEntry decode(byte[] entry) {
    return LogEntry.from(new Fields(codec.read(entry, _ -> {})));
  }

  private void readSoon() {
    if (isReadDue.compareAndSet(false, true)) {
      thread.execute(this::readOn);
    }
  }

  private void readOn() {
    isReadDue.set(false);
    try {
      List<LocalLog> all = log.local().all();
      ownSequence = all.getLast().sequence();
      cursors.keySet().retainAll(all);
      boolean hasMore = false;
      for (LocalLog local : all) {
        hasMore |= readPage(local);
      }
      readFailure = null;
      isLoaded |= !hasMore;
      if (hasMore) {
        readSoon();
      }
    } catch (IOException failure) {
      readFailure = FailureText.of(failure);
    }
  }

  /** Returns whether more entries follow. */
  private boolean readPage(LocalLog local) throws IOException {
    long sequence = local.sequence();
    long latest = local.latest();
    long number =
        Math.max(
            cursors.getOrDefault(local, 0L),
            Math.max(local.oldest(), table.floor().of(sequence) + 1));
    List<JournalEntry> page = number > latest ? List.of() : local.page(number, PAGE_BYTES);
    if (number < local.oldest()) {
      return true; // The origin has just evicted the start of the page.
    }
    for (JournalEntry entry : page) {
      if (!LocalLog.isLost(entry)) {
        apply(entry.bytes(), new Address.Written(sequence, number));
      }
      number++;
    }
    cursors.put(local, number);
    return !page.isEmpty() && number <= latest;
  }

  private void apply(byte[] entry, Address.Written address) {
    coverage.add(address.sequence(), address.number(), address.number());
    foreignEntries += address.sequence() == ownSequence ? 0 : 1;
    bytesSinceFloor += entry.length;
    switch (decode(entry)) {
      case Update update -> table.apply(update, address, entry.length);
      case Floor floor -> {
        table.apply(floor);
        floor.numbers().forEach((sequence, last) -> coverage.add(sequence, 1, last));
        bytesSinceFloor = 0;
      }
      case null -> {}
    }
  }

  private final class User implements LogUser<JournalEntry> {

    @Override
    public long bytesOf(JournalEntry message) {
      return message.bytes().length;
    }

    @Override
    public List<JournalEntry> encode(List<JournalEntry> messages) {
      return messages;
    }

    @Override
    public RetentionHold hold() {
      return new Hold(table.floor());
    }

    @Override
    public long obsoleteUpTo(long sequence) {
      return table.floor().of(sequence);
    }

    @Override
    public void received(ReplicationBatch batch) {
      readSoon();
    }
  }
}
