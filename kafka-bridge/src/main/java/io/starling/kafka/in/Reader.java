package io.starling.kafka.in;

import io.starling.kafka.link.Connection;
import io.starling.kafka.link.ConsumerThread;
import io.starling.kafka.link.Traffic;
import io.starling.kafka.link.Traffic.Count;
import io.starling.kafka.rule.IncomingRule;
import io.starling.kit.report.Evidence;
import io.starling.router.Router;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/**
 * Consumes one rule's records and publishes them as events. Each node has one member in the rule's
 * consumer group, so a partition has one reader at a time, and moves if that node dies.
 *
 * <pre>
 *   poll -> a batch for each partition -> routed, in order -> commit
 *                                      -> dead letters     ->
 * </pre>
 *
 * <p>A partition whose subscribers are slow pauses, while the others continue as far as memory
 * allows. Uncommitted records are read again after a failure, so delivery is at least once.
 *
 * <p>A paused rule pauses all partitions but stays in the group, because Kafka deletes the offsets
 * of a group that is empty for some days.
 *
 * <p>Threads: has its own thread; public methods are safe for all, except the {@code Work}
 * callbacks.
 */
public final class Reader implements AutoCloseable, ConsumerThread.Work {

  private static final Duration POLL = Duration.ofMillis(500);
  private static final Duration POLL_MEANWHILE = Duration.ofMillis(50);
  private static final long TURN_NANOS = Duration.ofMillis(200).toNanos();

  private final IncomingRule rule;
  private final BooleanSupplier servesRealm;
  private final Router router;
  private final Traffic traffic;
  private final EventMaker events;
  private final DeadLetters deadLetters;
  private final TopicIdentity topics;
  private final Positions positions;
  private final ConsumerThread thread;

  /** The batches in progress, by partition. */
  private final Map<TopicPartition, Batch> open = new HashMap<>();

  /** The open batches that can proceed. Any thread adds to it. */
  private final LinkedBlockingQueue<Batch> ready = new LinkedBlockingQueue<>();

  /** The open batches that the router refused, to be retried after the next poll. */
  private final List<Batch> refused = new ArrayList<>();

  private volatile boolean isPaused;
  private volatile boolean isRefused;
  private volatile String state = "connecting";
  private volatile @Nullable String blockage;
  private volatile Map<TopicPartition, Long> lags = Map.of();

  /** Since when batches are open and none has advanced; null if records flow, or there are none. */
  private volatile @Nullable Long stalledSince;

  /**
   * Joins a rule's consumer group.
   *
   * @param servesRealm false once the rule's realm is deleted, which is before the reader is closed
   * @param isPaused whether it starts paused
   */
  public Reader(
      IncomingRule rule,
      BooleanSupplier servesRealm,
      boolean isPaused,
      Connection connection,
      StoredTopics storedTopics,
      Router router,
      Traffic traffic,
      String node) {
    this.rule = rule;
    this.servesRealm = servesRealm;
    this.isPaused = isPaused;
    this.router = router;
    this.traffic = traffic;
    this.events = new EventMaker(rule, node, connection);
    this.deadLetters = new DeadLetters(connection, rule.deadLetters(), traffic);
    this.topics = new TopicIdentity(rule, connection.topicIds(), storedTopics);
    this.positions = new Positions(rule.start(), topics, traffic);
    this.thread =
        new ConsumerThread(
            "kafka-read-" + rule.document(), connection, rule.group(), rule.topics(), this);
    thread.start();
  }

  /** Pauses or resumes reading. Records already polled are still published. */
  public void setPaused(boolean isPaused) {
    this.isPaused = isPaused;
  }

  /** Returns whether Kafka cannot be reached. */
  public boolean isAway() {
    return thread.health().isAway();
  }

  /** Returns whether it can read its topics. */
  public boolean reachesKafka() {
    return thread.health().contact().problem() == null;
  }

  /** Returns whether this node refuses its records, and Kafka knows where another would start. */
  public boolean isRefused() {
    return isRefused;
  }

  /** Reports its work and its problems. An unreachable Kafka is its connection's problem. */
  public void addTo(Evidence evidence) {
    evidence.obstacle(blockage).items(lag());
    if (!isAway()) {
      evidence.partner(thread.health().contact());
      positions.addTo(evidence);
    }
    Long since = stalledSince;
    if (since != null) {
      evidence.waiting(
          Duration.ofNanos(System.nanoTime() - since),
          "records wait for slow subscribers, storage or memory");
    }
  }

  /** Returns the reader's entry in {@code kafka.status}. */
  public Map<String, @Nullable Object> status() {
    Map<String, @Nullable Object> status = new LinkedHashMap<>();
    status.put("topics", rule.topics());
    status.put("group", rule.group());
    status.put("state", isAway() ? "Kafka is away" : state);
    status.put("partitions", lags.keySet().stream().map(String::valueOf).sorted().toList());
    status.put("lag", lag());
    return status;
  }

  /** Returns the number of records in its partitions that were not read yet. */
  public long lag() {
    return lags.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Leaves the group, so that other nodes take the partitions over at once. */
  @Override
  public void close() {
    thread.close();
    deadLetters.close();
  }

  // ---------------------------------------------------------------------------- its thread

  @Override
  public void begin(KafkaConsumer<byte[], byte[]> consumer) {
    forget(Set.copyOf(open.keySet()));
    positions.forgetAll();
    topics.acceptChanges();
    consumer.subscribe(
        rule.topics(),
        new ConsumerRebalanceListener() {
          @Override
          public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            positions.assigned(consumer, partitions);
            pause(consumer);
          }

          @Override
          public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            handOver(consumer, partitions);
          }

          @Override
          public void onPartitionsLost(Collection<TopicPartition> partitions) {
            forget(partitions);
          }
        });
  }

  @Override
  public void missing(String topic) {
    topics.missing(topic);
  }

  @Override
  public void metadataUpdated(@Nullable String clusterId) {
    topics.metadataUpdated(clusterId);
  }

  @Override
  public boolean needsNewConsumer() {
    return topics.hasChanged();
  }

  /** Commits the progress of open batches, so that the next owner does not repeat it. */
  private void handOver(
      KafkaConsumer<byte[], byte[]> consumer, Collection<TopicPartition> partitions) {
    for (TopicPartition partition : partitions) {
      Batch batch = open.get(partition);
      if (batch != null && batch.letters().state() == Future.State.SUCCESS) {
        positions.advance(partition, batch.offset());
      }
    }
    positions.commit(consumer);
    forget(partitions);
  }

  private void forget(Collection<TopicPartition> partitions) {
    open.keySet().removeAll(partitions);
    positions.forget(partitions);
    refused.removeIf(batch -> partitions.contains(batch.partition()));
    boolean _ = holdOpenBatches();
  }

  @Override
  public void failed(String reason) {
    state = "failed: " + reason;
    blockage = null;
    stalledSince = null;
    lags = Map.of();
  }

  @Override
  public Duration step(KafkaConsumer<byte[], byte[]> consumer) throws InterruptedException {
    ConsumerRecords<byte[], byte[]> found = poll(consumer);
    topics.check();
    if (topics.hasChanged()) {
      return Duration.ZERO; // The records can be from the middle of the new topic.
    }
    measure(consumer);
    ready.addAll(refused);
    refused.clear();
    for (var reached : reachedBy(found).entrySet()) {
      TopicPartition partition = reached.getKey();
      long end = reached.getValue();
      Batch batch =
          new Batch(rule, partition, found.records(partition), end, events, deadLetters, traffic);
      open.put(partition, batch);
      ready.add(batch);
    }
    workOn();
    positions.commit(consumer);
    isRefused = !refused.isEmpty() && positions.isCommitted();
    pause(consumer);
    if (open.isEmpty()) {
      stalledSince = null;
    } else if (stalledSince == null) {
      stalledSince = System.nanoTime();
    }
    return Duration.ZERO;
  }

  /**
   * Returns the position that a poll has reached in each partition. A partition can advance without
   * records, past transaction markers. An older interceptor passes on only the records.
   */
  private static Map<TopicPartition, Long> reachedBy(ConsumerRecords<byte[], byte[]> found) {
    Map<TopicPartition, Long> reached = new HashMap<>();
    found.partitions().forEach(it -> reached.put(it, found.records(it).getLast().offset() + 1));
    found.nextOffsets().forEach((partition, next) -> reached.put(partition, next.offset()));
    return reached;
  }

  private ConsumerRecords<byte[], byte[]> poll(KafkaConsumer<byte[], byte[]> consumer) {
    try {
      return consumer.poll(open.isEmpty() ? POLL : POLL_MEANWHILE);
    } catch (OffsetOutOfRangeException gone) {
      positions.recover(consumer, gone);
      return ConsumerRecords.empty();
    }
  }

  private void measure(KafkaConsumer<byte[], byte[]> consumer) {
    Map<TopicPartition, Long> ends = isPaused ? ends(consumer) : Map.of();
    Map<TopicPartition, Long> measured = new LinkedHashMap<>();
    for (TopicPartition partition : consumer.assignment()) {
      Long end = ends.get(partition);
      measured.put(
          partition,
          end == null
              ? consumer.currentLag(partition).orElse(0)
              : Math.max(0, end - consumer.position(partition)));
    }
    lags = measured;
  }

  /** A paused consumer does not fetch, so it must query the end offsets to know its lag. */
  private static Map<TopicPartition, Long> ends(KafkaConsumer<byte[], byte[]> consumer) {
    try {
      return consumer.endOffsets(consumer.assignment(), POLL);
    } catch (RetriableException away) {
      return Map.of();
    }
  }

  /** Processes the open batches until all are done or refused, or the time slice ends. */
  private void workOn() throws InterruptedException {
    long end = System.nanoTime() + TURN_NANOS;
    while (open.size() > refused.size()) {
      Batch batch = ready.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (batch == null) {
        return;
      }
      if (batch.equals(open.get(batch.partition()))) {
        proceed(batch);
      }
    }
  }

  private void proceed(Batch batch) {
    long before = batch.offset();
    boolean isSettled = batch.settle();
    if (batch.offset() > before) {
      stalledSince = null;
    }
    if (!isSettled || !router.takesEvents(rule.realm())) {
      refused.add(batch);
    } else if (!batch.isRouted()) {
      batch.route(router, servesRealm, () -> ready.add(batch));
    } else if (!batch.letters().isDone()) {
      CompletableFuture<Void> _ = batch.letters().whenComplete((_, _) -> ready.add(batch));
    } else {
      open.remove(batch.partition());
      positions.advance(batch.partition(), batch.offset());
    }
  }

  /** Pauses the partitions with open batches, or all if the rule is paused or memory is short. */
  private void pause(KafkaConsumer<byte[], byte[]> consumer) {
    boolean rests = isPaused;
    Set<TopicPartition> before = consumer.paused();
    Set<TopicPartition> now =
        new HashSet<>(!holdOpenBatches() || rests ? consumer.assignment() : open.keySet());
    now.retainAll(consumer.assignment());
    consumer.resume(before.stream().filter(partition -> !now.contains(partition)).toList());
    consumer.pause(now);
    now.removeAll(before);
    traffic.add(Count.HELD_UP, rests ? 0 : now.size());
    blockage = rests ? null : findBlockage();
    state = consumer.assignment().isEmpty() ? "waiting for partitions" : progress(rests);
  }

  /** Returns whether memory remains for reading the other partitions. */
  private boolean holdOpenBatches() {
    long bytes = 0;
    int lagging = 0;
    for (Batch batch : open.values()) {
      bytes += batch.bytes();
      lagging += lags.getOrDefault(batch.partition(), 0L) > 0 ? 1 : 0;
    }
    return thread.memory().hold(bytes, lagging);
  }

  private @Nullable String findBlockage() {
    for (Batch batch : open.values()) {
      if (batch.violation() != null) {
        return "blocked: " + batch.violation() + "; set dead_letter_topic, or relax the contract";
      }
    }
    String trouble = deadLetters.trouble();
    return open.isEmpty() || trouble == null ? null : "dead letters cannot be written: " + trouble;
  }

  private String progress(boolean rests) {
    String problem = blockage;
    if (problem != null) {
      return problem;
    }
    if (rests) {
      return "paused";
    }
    return open.isEmpty() ? "reading" : "held up by slow subscribers";
  }
}
