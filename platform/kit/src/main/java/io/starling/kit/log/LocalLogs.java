package io.starling.kit.log;

import io.starling.kit.data.Damage;
import io.starling.kit.data.Span;
import io.starling.kit.log.LocalLog.Numbering;
import io.starling.kit.report.Subject;
import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What one node has of a {@link ReplicatedLog}: its own sequence, and replicas in {@linkplain
 * ReplicaName subfolders}. A sequence can have several replicas here, which may overlap. The files
 * are opened when they are first needed, and again after a failed write.
 *
 * <p>Threads: safe for all. Methods that throw {@link IOException} may wait for the disk, as does
 * {@link #close}.
 */
public final class LocalLogs implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(LocalLogs.class);

  /** A full log can have 1/SPARE of its bytes free, because it evicts whole segments. */
  private static final int SPARE = 8;

  /** Each sequence that readers learn of makes their positions longer. */
  private static final int EVICTED_SEQUENCES_MAX = 16;

  /** The retention rules that the log's user supplies. */
  public interface Retention {

    /**
     * Returns what currently keeps entries beyond all limits. The log is {@linkplain
     * ReplicatedLog#isFull full} when these entries reach a limit. Must not wait.
     */
    default RetentionHold hold() {
      return RetentionHold.NONE;
    }

    /** Returns what currently keeps entries beyond the maximum age only. Must not wait. */
    default RetentionHold expiryHold() {
      return RetentionHold.NONE;
    }

    /** Returns the number up to which the user has discarded a sequence, or 0. Must not wait. */
    default long obsoleteUpTo(long sequence) {
      return 0;
    }

    /** Deletes the folder if it has entries of an older generation. None of its files is open. */
    default void enterGeneration(long generation) throws IOException {}
  }

  private final String kind;
  private final LogFiles files;
  private final LogScheduler scheduler;
  private final Retention retention;
  private final BooleanSupplier isClustered;
  private final OwnSequence ownSequence;

  /** Replaces {@link #generation} when the files are next used. */
  private final AtomicLong nextGeneration;

  private final AtomicInteger discoveredReplicas = new AtomicInteger();

  /** The last number of each sequence whose replica the limits have deleted. Guarded by this. */
  private final SequencedMap<Long, Long> superseded = new LinkedHashMap<>();

  private volatile LogPolicy policy;

  // Written under the lock of this.
  private volatile @Nullable LocalLog own;
  private volatile @Nullable Map<ReplicaName, LocalLog> replicas;
  private volatile long generation;
  private boolean isPrepared;
  private volatile boolean isClosed;

  /** An own sequence that was not in doubt when a failed write closed it. */
  private long trustedSequence;

  /** Opens nothing yet. Use it directly only to inspect the files of a log that is not running. */
  public LocalLogs(ReplicatedLog.Setup setup, LogScheduler scheduler, Retention retention) {
    this(setup, scheduler, retention, () -> false);
  }

  LocalLogs(
      ReplicatedLog.Setup setup,
      LogScheduler scheduler,
      Retention retention,
      BooleanSupplier isClustered) {
    this.isClustered = isClustered;
    this.kind = setup.name().kind();
    this.files = setup.files();
    this.policy = setup.policy();
    this.generation = setup.generation();
    this.nextGeneration = new AtomicLong(generation);
    this.scheduler = scheduler;
    this.retention = retention;
    this.ownSequence = new OwnSequence(files.folder());
  }

  /** Returns the sequence that this node writes. */
  public synchronized LocalLog own() throws IOException {
    prepare();
    LocalLog present = own;
    if (present != null && present.isUsable()) {
      return present;
    }
    if (present != null) {
      trustedSequence = present.isInDoubt() ? 0 : present.sequence();
      own = null;
      present.close();
    }
    LocalLog opened = openOwn();
    own = opened;
    if (replicas != null) {
      openMissing(replicas); // The former own sequence may be among them now.
    }
    return opened;
  }

  /** Returns the replicas, and then this node's own sequence. */
  public synchronized List<LocalLog> all() throws IOException {
    LocalLog mine = own(); // First, because opening it may create a replica.
    return Stream.concat(replicasByName().values().stream(), Stream.of(mine)).toList();
  }

  synchronized List<LocalLog> replicas() throws IOException {
    List<LocalLog> all = all();
    return all.subList(0, all.size() - 1);
  }

  /** Returns the sequences that this node has written: the current one, and those that ended. */
  public synchronized List<LocalLog> authored() throws IOException {
    List<LocalLog> authored = new ArrayList<>();
    for (LocalLog log : all()) {
      if (log.equals(own) || OwnSequence.wasOwn(log)) {
        authored.add(log);
      }
    }
    return authored;
  }

  /** Returns the entries that readers can get here, and those that are known to be evicted. */
  public synchronized List<Span> spans() throws IOException {
    List<Span> spans = new ArrayList<>();
    for (LocalLog log : all()) {
      long first = log.firstUnexpired(expiredBeforeMillis());
      spans.add(Span.of(Span.State.STORED, log.sequence(), first, log.latest()));
      if (log.equals(own) || first > log.oldest()) { // A replica can start at any number.
        spans.add(Span.of(Span.State.REMOVED, log.sequence(), 1, first - 1));
      }
    }
    superseded.forEach(
        (sequence, last) -> spans.add(Span.of(Span.State.REMOVED, sequence, 1, last)));
    return spans;
  }

  /**
   * Returns the last numbers of the latest sequences that were evicted here as a whole since this
   * node started. If their origins have left, nothing else shows readers what they have missed.
   */
  public synchronized Map<Long, Long> evictedSequences() {
    return superseded.isEmpty()
        ? Map.of()
        : superseded.reversed().entrySet().stream()
            .filter(end -> !hasOpen(end.getKey()))
            .limit(EVICTED_SEQUENCES_MAX)
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Returns this node's own sequence, if it is open. */
  public Optional<LocalLog> ownIfOpen() {
    return Optional.ofNullable(own);
  }

  /** Returns the logs that are open. Those of older generations never are. */
  public Stream<LocalLog> open() {
    Map<ReplicaName, LocalLog> present = replicas;
    return Stream.concat(
        Stream.ofNullable(own), present == null ? Stream.empty() : present.values().stream());
  }

  /** Returns what recovery has cut off the open logs. A cut gives an own log a new sequence. */
  public Stream<Damage> damage(Subject subject) {
    return open()
        .flatMap(
            log ->
                log.cuts().stream()
                    .map(
                        cut ->
                            log.equals(own)
                                ? Damage.of(subject, cut, Damage.Replicas.LISTED)
                                : Damage.ofReplica(subject, cut, log.sequence())));
  }

  boolean hasOpen(long sequence) {
    return open().anyMatch(log -> log.sequence() == sequence);
  }

  /** Returns the time before which entries have expired; 0 if they never do. */
  public long expiredBeforeMillis() {
    Duration age = policy.ageMax();
    return age.isZero() ? 0 : scheduler.expiryMillis(age) - age.toMillis();
  }

  /**
   * Counts the replicas that were found on disk. It grows when the own sequence ends, and when a
   * replica opens after a failure. Their entries may be on too few nodes.
   */
  int discoveredReplicas() {
    return discoveredReplicas.get();
  }

  LogPolicy policy() {
    return policy;
  }

  void setPolicy(LogPolicy next) {
    policy = next;
  }

  long generation() {
    return generation;
  }

  /** Enters a generation before the files are next used, and returns the one set before. */
  long setGeneration(long next) {
    return nextGeneration.getAndSet(next);
  }

  // --------------------------------------------------------------------------------- opening

  private void prepare() throws IOException {
    long next = nextGeneration.get();
    if (!isPrepared || next != generation) {
      requireNotClosed();
      closeLogs();
      retention.enterGeneration(next);
      superseded.clear();
      generation = next;
      isPrepared = true;
    }
  }

  private LocalLog openOwn() throws IOException {
    requireNotClosed();
    ownSequence.finishEnding();
    LocalLog opened = openLog(files, Numbering.OWN);
    try {
      boolean isNew = opened.latest() == 0 && !OwnSequence.wasOwn(opened);
      if (!isNew && opened.sequence() != trustedSequence && isClustered.getAsBoolean()) {
        opened.raiseDoubt(); // Nothing on a disk shows that it is an older copy.
      }
      if (OwnSequence.record(opened)) {
        return opened;
      }
    } catch (IOException | RuntimeException failure) {
      opened.close();
      throw failure;
    }
    opened.close();
    ownSequence.end();
    return openOwn();
  }

  /**
   * Continues in a new sequence, because replicas have entries that the own log has lost, or may
   * have. Does nothing if that log was replaced.
   */
  synchronized void renew(LocalLog log) throws IOException {
    if (!log.equals(own)) {
      return;
    }
    // A log in doubt has appended nothing since its loss.
    boolean isPrefix = log.isInDoubt() && log.latest() > 0;
    if (!isPrefix) {
      OwnSequence.forget(log); // Its latest entries may reuse numbers, so all are read again.
      log.renew();
    }
    own = null;
    log.close();
    if (isPrefix) {
      ownSequence.end();
    }
  }

  private synchronized Map<ReplicaName, LocalLog> replicasByName() throws IOException {
    prepare();
    Map<ReplicaName, LocalLog> present = replicas;
    if (present == null) {
      present = new ConcurrentSkipListMap<>();
      openMissing(present);
      replicas = present;
    }
    return present;
  }

  /** Fails if the log was deleted since a batch of a generation arrived. */
  private Map<ReplicaName, LocalLog> replicasByName(long ofGeneration) throws IOException {
    Map<ReplicaName, LocalLog> all = replicasByName();
    if (ofGeneration != generation) {
      throw new IOException("the " + kind + " was deleted");
    }
    return all;
  }

  /** A replica can be missing because the disk was full at the last attempt. */
  private void openMissing(Map<ReplicaName, LocalLog> all) throws IOException {
    requireNotClosed();
    for (ReplicaName name : ReplicaName.allIn(files.folder())) {
      try {
        if (!all.containsKey(name)) {
          openReplica(name, Math.max(1, name.first()), all);
          discoveredReplicas.incrementAndGet();
        }
      } catch (IOException unusable) { // The others stay readable.
        LOG.atError()
            .addKeyValue("error", FailureText.of(unusable))
            .log("skipping a durable history's replica that cannot be opened");
      }
    }
  }

  /**
   * Like {@link #replicas}, for ended own sequences. Fails if one is on disk but cannot be opened.
   */
  synchronized List<LocalLog> ended(Set<Long> sequences) throws IOException {
    Map<ReplicaName, LocalLog> all = replicasByName();
    for (long sequence : sequences) {
      ReplicaName name = ReplicaName.of(sequence);
      if (!all.containsKey(name) && files.in(name).folder().exists()) {
        openReplica(name, 1, all);
        discoveredReplicas.incrementAndGet();
      }
    }
    return replicas().stream().filter(log -> sequences.contains(log.sequence())).toList();
  }

  private LocalLog openReplica(ReplicaName name, long first, Map<ReplicaName, LocalLog> all)
      throws IOException {
    LocalLog opened = openLog(files.in(name), new Numbering(name.sequence(), first));
    all.put(name, opened);
    return opened;
  }

  private LocalLog openLog(LogFiles where, Numbering numbering) throws IOException {
    requireNotClosed();
    LocalLog log = LocalLog.open(where, policy, numbering, scheduler.random());
    log.setHolds(retention);
    return log;
  }

  private void requireNotClosed() throws IOException {
    if (isClosed) {
      throw new IOException(closedReason());
    }
  }

  boolean isClosed() {
    return isClosed;
  }

  String closedReason() {
    return "the " + kind + " has been closed";
  }

  // ------------------------------------------------------------------- other nodes' entries

  /** Returns the last number that is known here, apart from the entries that follow the origin. */
  synchronized long lastKnownApart(long sequence) throws IOException {
    LocalLog following = replicasByName().get(ReplicaName.of(sequence));
    long evicted =
        following != null && following.size() == 0
            ? following.latest()
            : superseded.getOrDefault(sequence, 0L);
    return repairsOf(sequence).stream()
        .mapToLong(LocalLog::latest)
        .reduce(Math.max(evicted, retention.obsoleteUpTo(sequence)), Math::max);
  }

  /** Returns the open replicas of a sequence that a repair has started. */
  List<LocalLog> repairsOf(long sequence) {
    Map<ReplicaName, LocalLog> all = replicas;
    return all == null
        ? List.of()
        : all.entrySet().stream()
            .filter(replica -> replica.getKey().isRepairOf(sequence))
            .map(Map.Entry::getValue)
            .toList();
  }

  /** Returns the replica that follows the origin; a new one if the origin has evicted its next. */
  synchronized @Nullable LocalLog replicaFor(ReplicationBatch batch, long ofGeneration)
      throws IOException {
    Map<ReplicaName, LocalLog> all = replicasByName(ofGeneration);
    ReplicaName name = ReplicaName.of(batch.sequence());
    LocalLog replica = all.get(name);
    if (replica != null && (replica.size() == 0 || replica.latest() + 1 < batch.oldest())) {
      delete(name, all);
    } else if (replica != null && replica.isUsable()) {
      return replica;
    }
    closeReplica(name, all);
    boolean mayStart = !batch.entries().isEmpty() && !batch.isEarly();
    return mayStart || files.in(name).folder().exists()
        ? openReplica(name, batch.first(), all)
        : null;
  }

  synchronized LocalLog repairedFor(ReplicationBatch batch, long ofGeneration) throws IOException {
    Map<ReplicaName, LocalLog> all = replicasByName(ofGeneration);
    for (Map.Entry<ReplicaName, LocalLog> replica : all.entrySet()) {
      LocalLog log = replica.getValue();
      if (replica.getKey().isRepairOf(batch.sequence())
          && log.isUsable()
          && log.latest() + 1 == batch.first()) {
        return log;
      }
    }
    ReplicaName name = new ReplicaName(batch.sequence(), batch.first());
    closeReplica(name, all);
    return openReplica(name, batch.first(), all);
  }

  // -------------------------------------------------------------------------------- deleting

  /** Evicts what exceeds the limits from the own sequence. */
  void trim(LocalLog log) throws IOException {
    log.setHolds(retention);
    log.trim(policy, scheduler.expiryMillis(policy.ageMax()));
  }

  /** Applies the limits to the replicas, whose origins may be gone. */
  synchronized void tidy() throws IOException {
    long unixMillis = scheduler.expiryMillis(policy.ageMax());
    LocalLog mine = own;
    if (mine != null) {
      deleteRepaired(mine.sequence(), mine.oldest());
    }
    Map<ReplicaName, LocalLog> all = replicasByName();
    openMissing(all);
    for (Map.Entry<ReplicaName, LocalLog> replica : all.entrySet()) {
      LocalLog log = replica.getValue();
      synchronized (log) {
        log.setHolds(retention);
        if (log.heldEntries() == 0 && isSuperseded(log, unixMillis)) {
          superseded.merge(log.sequence(), log.latest(), Math::max);
          delete(replica.getKey(), all); // A concurrent store fails, and refuses its batch.
        } else if (log.isUsable()) {
          log.trim(policy, unixMillis);
        }
      }
    }
  }

  /** Returns whether a replica has expired, or later entries of any sequence fill a limit. */
  private boolean isSuperseded(LocalLog replica, long unixMillis) {
    if (replica.times().isEmpty()) {
      return false;
    }
    long end = replica.times().getLast();
    List<LocalLog> later =
        open()
            .filter(log -> !log.times().isEmpty() && log.times().getFirst() > end)
            .filter(log -> log.times().getFirst() <= unixMillis) // Otherwise its clock is ahead.
            .toList();
    long entries = later.stream().mapToLong(LocalLog::size).sum();
    long bytes = later.stream().mapToLong(LocalLog::bytes).sum();
    LogPolicy limits = policy;
    boolean isOld = !limits.ageMax().isZero() && end + limits.ageMax().toMillis() < unixMillis;
    return (isOld && !replica.isHeldFromExpiry())
        || (limits.entriesMax() > 0 && entries >= limits.entriesMax())
        || bytes >= limits.bytesMax() - limits.bytesMax() / SPARE;
  }

  /** Deletes the repaired replicas whose entries the origin has all evicted. */
  synchronized void deleteRepaired(long sequence, long oldest) throws IOException {
    Map<ReplicaName, LocalLog> all = replicasByName();
    for (Map.Entry<ReplicaName, LocalLog> replica : all.entrySet()) {
      ReplicaName name = replica.getKey();
      long last = Math.max(replica.getValue().latest(), name.first()); // A new one is still empty.
      if (name.isRepairOf(sequence) && last < oldest) {
        delete(name, all);
      }
    }
  }

  /** Returns the replicas that a repair has started, except those that may replace damage. */
  List<LocalLog> repaired() {
    Map<ReplicaName, LocalLog> all = replicas;
    return all == null
        ? List.of()
        : all.entrySet().stream()
            .filter(replica -> replica.getKey().first() > 0)
            .map(Map.Entry::getValue)
            .filter(log -> log.size() > 0 && open().noneMatch(other -> overlap(log, other)))
            .toList();
  }

  private static boolean overlap(LocalLog one, LocalLog other) {
    return !one.equals(other)
        && one.sequence() == other.sequence()
        && one.oldest() <= other.latest()
        && other.oldest() <= one.latest();
  }

  /** Deletes a replica, unless it was closed or replaced. */
  synchronized void deleteReplica(LocalLog log) throws IOException {
    Map<ReplicaName, LocalLog> all = replicasByName();
    for (Map.Entry<ReplicaName, LocalLog> replica : all.entrySet()) {
      if (replica.getValue().equals(log)) {
        delete(replica.getKey(), all);
      }
    }
  }

  /** Deletes all entries and replicas. The own sequence continues with its next number. */
  synchronized void clear() throws IOException {
    LocalLog log = own(); // First, because opening it may create a replica.
    for (ReplicaName name : ReplicaName.allIn(files.folder())) {
      delete(name, replicasByName());
    }
    log.evictBefore(log.latest() + 1);
  }

  private void delete(ReplicaName name, Map<ReplicaName, LocalLog> all) throws IOException {
    closeReplica(name, all);
    files.in(name).folder().delete();
  }

  private static void closeReplica(ReplicaName name, Map<ReplicaName, LocalLog> all)
      throws IOException {
    LocalLog replica = all.remove(name);
    if (replica != null) {
      replica.close();
    }
  }

  /** Closes the files for good. They stay on disk. */
  @Override
  public synchronized void close() {
    isClosed = true;
    closeLogs();
  }

  /** Closes the files, and returns whether all were open, and none has ever had an entry. */
  public synchronized boolean closeAndCheckEmpty() throws IOException {
    List<LocalLog> logs = all();
    close();
    return logs.size() == 1 + ReplicaName.allIn(files.folder()).size()
        && logs.stream().allMatch(log -> log.latest() == 0);
  }

  private void closeLogs() {
    List<LocalLog> logs = open().toList();
    own = null;
    replicas = null;
    for (LocalLog log : logs) {
      try {
        log.close();
      } catch (IOException failure) {
        LOG.atWarn()
            .addKeyValue("folder", files.folder())
            .addKeyValue("error", FailureText.of(failure))
            .log("cannot close the files of a durable history");
      }
    }
  }
}
