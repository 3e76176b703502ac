package io.starling.kit.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.documents.json.Json;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import io.starling.store.StoreException;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the messages that features lose. A feature only calls {@link #count}. The node derives a
 * metric, {@code why dropped}, {@code starling status} and an alarm from the counts. Deliberate
 * skips are counted in the same way, but only {@link #skips} and {@link #skipped} return them.
 *
 * <p>Each node saves its own counts in the replicated store, and a total is the sum over all nodes.
 * Totals therefore survive restarts and failover, and need no coordination. A crash loses only the
 * counts that were not saved yet.
 *
 * <p>Threads: safe for all. Only {@link #countAtCommit}, {@link #flush} and {@link #close} block.
 */
public final class Losses implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Losses.class);
  private static final String KIND = "losses";

  /** Skips are stored apart, because each count in {@link #KIND} is a loss. */
  private static final String SKIPS = "skips";

  /** Each subject and cause is logged once in this interval. */
  private static final long LOG_MILLIS = 60_000;

  /** Longer topics are not saved with a count. */
  private static final int TOPIC_MAX = 256;

  private static final String LOST_REPLICAS = SecretStore.UNARCHIVED + "lost_replicas";
  private static final int LOST_RANGES_MAX = 256;

  /**
   * What one node has counted for one subject and cause.
   *
   * @param latestMillis the Unix time of the latest loss
   * @param latestTopic the topic or pattern of the latest loss; null if unknown
   */
  public record Count(
      Subject subject,
      LossCause cause,
      String node,
      long messages,
      long latestMillis,
      @Nullable String latestTopic) {

    private Key key() {
      return new Key(node, cause.label());
    }

    private String id() {
      return Json.write(List.of(subject.kind(), subject.name(), cause.label(), node));
    }

    private String storedKind() {
      return cause.isSkip() ? SKIPS : KIND;
    }

    private String fullId() {
      return subject.realm() + " " + id();
    }

    private Count plus(long more) {
      return new Count(subject, cause, node, messages + more, latestMillis, latestTopic);
    }

    private Entry toEntry() {
      List<?> value =
          Arrays.asList(
              messages, latestMillis, cause.isDurable(), cause.text(), cause.remedy(), latestTopic);
      return new Entry(subject.realm(), storedKind(), id(), Json.write(value), null);
    }

    private static Count of(Entry entry) {
      List<?> id = (List<?>) Objects.requireNonNull(Json.read(entry.id()));
      List<?> value = (List<?>) Objects.requireNonNull(Json.read(entry.value()));
      LossCause.Kind loss = (Boolean) value.get(2) ? LossCause.Kind.DURABLE : LossCause.Kind.LIVE;
      return new Count(
          new Subject(entry.realm(), (String) id.get(0), (String) id.get(1)),
          new LossCause(
              (String) id.get(2),
              entry.kind().equals(SKIPS) ? LossCause.Kind.SKIP : loss,
              (String) value.get(3),
              (String) value.get(4)),
          (String) id.get(3),
          (Long) value.get(0),
          (Long) value.get(1),
          value.size() > 5 ? (String) value.get(5) : null);
    }
  }

  /** The labels of one time series of the metric. */
  public record Series(Uri realm, String kind, String cause) {}

  private record Key(String node, String cause) {}

  private final String node;
  private final SecretStore store;
  private final Predicate<Uri> hasRealm;
  private final InstantSource clock;
  private final Executor later;
  private final Object saving = new Object();

  private final Map<Subject, Map<Key, Count>> counts = new HashMap<>();
  private final Map<Series, Long> sinceStart = new HashMap<>();

  /** The subjects whose counts on this node are newer than those in the store. */
  private final Set<Subject> unsaved = new HashSet<>();

  /** The counts that the next save removes from the store. */
  private final List<Count> forgotten = new ArrayList<>();

  /** The counts that the store's current change writes, by full id, until they are in memory. */
  private final Map<String, Count> staged = new HashMap<>();

  private final Queue<Runnable> prerequisites = new ConcurrentLinkedQueue<>();
  private volatile Supplier<Map<Subject, List<LostRange>>> onLostDisks = Map::of;
  private volatile Function<Subject, List<LostRange>> inDamagedFiles = _ -> List.of();

  private SecretStore.@Nullable Writing stagingChange;
  private boolean isScheduled;
  private boolean isClosed;

  /**
   * Loads the saved counts.
   *
   * @param later runs a save after a pause, on a thread that may block
   */
  public Losses(
      String node,
      SecretStore store,
      Predicate<Uri> hasRealm,
      InstantSource clock,
      Executor later) {
    this.node = node;
    this.store = store;
    this.hasRealm = hasRealm;
    this.clock = clock;
    this.later = later;
    store.follow(KIND, changes -> changes.forEach(this::apply));
    store.follow(SKIPS, changes -> changes.forEach(this::apply));
  }

  /** Counts lost messages. */
  public void count(Subject subject, LossCause cause, long messages) {
    count(subject, cause, messages, null);
  }

  /** Counts lost messages of a known topic or pattern. */
  public synchronized void count(
      Subject subject, LossCause cause, long messages, @Nullable String topic) {
    if (messages <= 0) {
      return;
    }
    Count before = own(subject, cause);
    long total = messages + (before == null ? 0 : before.messages);
    Count after = new Count(subject, cause, node, total, clock.millis(), ifShort(topic));
    counts.computeIfAbsent(subject, _ -> new HashMap<>()).put(after.key(), after);
    if (!cause.isSkip()) {
      if (before == null || before.latestMillis / LOG_MILLIS != after.latestMillis / LOG_MILLIS) {
        log(after);
      }
      sinceStart.merge(
          new Series(subject.realm(), subject.kind(), cause.label()), messages, Long::sum);
    }
    unsaved.add(subject);
    schedule();
  }

  /** Sets the stored data that may have lost all replicas of some items with replaced disks. */
  public void setOnLostDisks(Supplier<Map<Subject, List<LostRange>>> subjects) {
    onLostDisks = subjects;
  }

  /** Sets the source of {@link #inDamagedFiles}. */
  public void setInDamagedFiles(Function<Subject, List<LostRange>> gaps) {
    inDamagedFiles = gaps;
  }

  /** Returns the gaps that damaged files have recently left in stored data. */
  public List<LostRange> inDamagedFiles(Subject data) {
    return inDamagedFiles.apply(data);
  }

  /** For one day, attributes to lost disks the gaps in data whose node is being removed. */
  public void markLostReplicas(Subject data, List<LostRange> gaps) {
    Instant end = clock.instant().plus(Duration.ofDays(1));
    String value =
        end.toEpochMilli()
            + gaps.stream()
                .limit(LOST_RANGES_MAX)
                .map(gap -> " " + gap.text())
                .collect(Collectors.joining());
    SecretStore.Entry mark =
        new SecretStore.Entry(data.realm(), LOST_REPLICAS, idOf(data), value, end);
    try {
      store.change(
          writing -> {
            writing.putUnmetered(mark);
            return true;
          });
    } catch (StoreException _) {
      // The store's alarms report the failure, which must not prevent the removal.
    }
  }

  /** Returns the gaps that lost disks have left in stored data; empty if it has lost no disks. */
  public Optional<List<LostRange>> onLostDisks(Subject data) {
    return Optional.ofNullable(onLostDisks.get().get(data)).or(() -> markedGaps(data));
  }

  private Optional<List<LostRange>> markedGaps(Subject data) {
    return Optional.ofNullable(store.find(data.realm(), LOST_REPLICAS, idOf(data)))
        .map(mark -> List.of(mark.value().split(" ")))
        .filter(fields -> clock.millis() < Long.parseLong(fields.getFirst()))
        .map(fields -> fields.stream().skip(1).map(LostRange::of).toList());
  }

  private static String idOf(Subject data) {
    return UUID.nameUUIDFromBytes(data.label().getBytes(UTF_8)).toString();
  }

  private @Nullable Count own(Subject subject, LossCause cause) {
    return counts.getOrDefault(subject, Map.of()).get(new Key(node, cause.label()));
  }

  /**
   * Counts what a change of the store discards. Call it inside that change: the count is then part
   * of its commit, so that a crash cannot separate them, and a failed change counts nothing.
   */
  public void countAtCommit(
      Subject subject, LossCause cause, long messages, @Nullable String topic) {
    if (messages > 0) {
      store.change(
          writing -> {
            Count added = new Count(subject, cause, node, messages, clock.millis(), ifShort(topic));
            writing.putUnmetered(stage(writing, added).toEntry());
            writing.afterCommit(() -> unstage(added));
            return true;
          });
    }
  }

  /** Returns the total after a change, which may have added to the same count already. */
  private synchronized Count stage(SecretStore.Writing change, Count added) {
    if (!change.equals(stagingChange)) {
      staged.clear(); // Left over from a change that failed.
      stagingChange = change;
    }
    Count before = staged.getOrDefault(added.fullId(), own(added.subject, added.cause));
    Count total = before == null ? added : added.plus(before.messages);
    staged.put(added.fullId(), total);
    return total;
  }

  private synchronized void unstage(Count added) {
    staged.remove(added.fullId());
    stagingChange = null;
    count(added.subject, added.cause, added.messages, added.latestTopic);
  }

  /**
   * Queues a task for the start of the next {@link #flush}. The task saves what a later count will
   * need, and so precedes every position that is saved from now on.
   */
  public void beforeNextFlush(Runnable save) {
    prerequisites.add(save);
  }

  private static @Nullable String ifShort(@Nullable String topic) {
    return topic == null || topic.length() <= TOPIC_MAX ? topic : null;
  }

  private static void log(Count count) {
    LOG.atWarn()
        .addKeyValue("realm", count.subject.realm())
        .addKeyValue(count.subject.kind(), count.subject.name())
        .addKeyValue("cause", count.cause.label())
        .addKeyValue("total", count.messages)
        .log("messages are being lost: " + count.cause.text());
  }

  /** Deletes a subject's counts on all nodes. Call it when the subject is deleted. */
  public synchronized void forget(Subject subject) {
    Map<Key, Count> removed = counts.remove(subject);
    if (removed != null) {
      forgotten.addAll(removed.values());
      schedule();
    }
  }

  /** Drops the unsaved counts of a deleted realm. The store deletes the saved ones. */
  public synchronized void realmRemoved(Uri realm) {
    counts.keySet().removeIf(subject -> subject.realm().equals(realm));
    sinceStart.keySet().removeIf(series -> series.realm.equals(realm));
  }

  /** Returns a subject's totals in the whole cluster, by cause label. */
  public synchronized Map<String, Long> byCause(Subject subject) {
    Map<String, Long> totals = new TreeMap<>();
    for (Count count : counts.getOrDefault(subject, Map.of()).values()) {
      if (!count.cause.isSkip()) {
        totals.merge(count.cause.label(), count.messages, Long::sum);
      }
    }
    return totals;
  }

  /** Returns a subject's total in the whole cluster. */
  public long total(Subject subject) {
    return byCause(subject).values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns how many messages a subject has skipped on purpose, in the whole cluster. */
  public synchronized long skipped(Subject subject) {
    return counts.getOrDefault(subject, Map.of()).values().stream()
        .filter(count -> count.cause.isSkip())
        .mapToLong(Count::messages)
        .sum();
  }

  /** Returns the losses that all nodes have counted. */
  public List<Count> all() {
    return select(count -> !count.cause.isSkip());
  }

  /** Returns the deliberate skips that all nodes have counted. */
  public List<Count> skips() {
    return select(count -> count.cause.isSkip());
  }

  private synchronized List<Count> select(Predicate<Count> which) {
    return counts.values().stream()
        .flatMap(ofSubject -> ofSubject.values().stream())
        .filter(which)
        .toList();
  }

  /** Returns what this process has counted. {@link #forget} does not lower these counters. */
  public synchronized Map<Series, Long> sinceStart() {
    return Map.copyOf(sinceStart);
  }

  private synchronized void apply(SecretStore.Kept change) {
    Entry after = change.after();
    Count stored = Count.of(after == null ? Objects.requireNonNull(change.before()) : after);
    Map<Key, Count> ofSubject = counts.computeIfAbsent(stored.subject, _ -> new HashMap<>());
    Count known = ofSubject.get(stored.key());
    boolean isAhead = known != null && known.node.equals(node) && known.messages > stored.messages;
    if (after == null) {
      ofSubject.remove(stored.key());
    } else if (!isAhead && !stored.equals(staged.get(stored.fullId()))) {
      ofSubject.put(stored.key(), stored);
    }
    if (ofSubject.isEmpty()) {
      counts.remove(stored.subject);
    }
  }

  private void schedule() {
    if (!isScheduled && !isClosed) {
      isScheduled = true;
      later.execute(this::flush);
    }
  }

  /**
   * Saves the counts now, for a feature that is about to save a position past a loss. Each realm
   * has its own transaction, so a realm at its store limit does not block others.
   */
  public void flush() {
    synchronized (saving) {
      for (Runnable save = prerequisites.poll(); save != null; save = prerequisites.poll()) {
        save.run();
      }
      for (Batch batch : takeBatches()) {
        try {
          store.change(writing -> write(batch, writing));
        } catch (RuntimeException failure) {
          LOG.atDebug().setCause(failure).log("counts of lost messages cannot be saved yet");
          retry(batch); // The store's own alarms report the failure.
        }
      }
    }
  }

  private record Batch(List<Count> removed, List<Count> changed) {}

  /**
   * Writes the current totals, because another change may have committed a count since the batch
   * was taken. A count that has started again after its subject was forgotten is not removed.
   */
  private synchronized boolean write(Batch batch, SecretStore.Writing writing) {
    for (Count count : Stream.concat(batch.removed.stream(), batch.changed.stream()).toList()) {
      Count current = count.node.equals(node) ? own(count.subject, count.cause) : null;
      if (current == null) {
        writing.remove(count.subject.realm(), count.storedKind(), count.id());
      } else {
        writing.put(current.toEntry());
      }
    }
    return true;
  }

  private synchronized Collection<Batch> takeBatches() {
    isScheduled = false;
    Map<Uri, Batch> byRealm = new HashMap<>();
    Function<Subject, Batch> batchOf =
        subject ->
            byRealm.computeIfAbsent(
                subject.realm(), _ -> new Batch(new ArrayList<>(), new ArrayList<>()));
    forgotten.forEach(count -> batchOf.apply(count.subject).removed.add(count));
    for (Subject subject : unsaved) {
      if (!hasRealm.test(subject.realm())) {
        counts.remove(subject);
      }
      counts.getOrDefault(subject, Map.of()).values().stream()
          .filter(count -> count.node.equals(node))
          .forEach(count -> batchOf.apply(subject).changed.add(count));
    }
    forgotten.clear();
    unsaved.clear();
    byRealm.keySet().removeIf(hasRealm.negate());
    return byRealm.values();
  }

  private synchronized void retry(Batch batch) {
    forgotten.addAll(batch.removed);
    batch.changed.forEach(count -> unsaved.add(count.subject));
    schedule();
  }

  /** Saves the latest counts. Later counts are not saved. */
  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
    }
    flush();
  }
}
