package io.starling.kafka.in;

import io.starling.kafka.link.Traffic;
import io.starling.kafka.rule.IncomingRule.Start;
import io.starling.kit.report.Evidence;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides where a rule reads each partition, and commits its progress.
 *
 * <p>Threads: belongs to the reader's thread.
 */
final class Positions {

  private static final Logger LOG = LoggerFactory.getLogger(Positions.class);

  /** The library would retry a commit for a deleted topic for a minute. */
  private static final Duration COMMIT = Duration.ofSeconds(5);

  private static final Duration LOOKUP = Duration.ofSeconds(30);

  private final Start start;
  private final TopicIdentity topics;
  private final Traffic traffic;
  private final Map<TopicPartition, OffsetAndMetadata> uncommitted = new HashMap<>();

  /** Committed even for a revoked partition, whose next owner would otherwise replay it. */
  private final Map<TopicPartition, OffsetAndMetadata> starts = new HashMap<>();

  /** The topics that were assigned since the last commit. */
  private final Set<String> assignedTopics = new HashSet<>();

  private volatile @Nullable Long failingSince;

  Positions(Start start, TopicIdentity topics, Traffic traffic) {
    this.start = start;
    this.topics = topics;
    this.traffic = traffic;
  }

  /**
   * Chooses a start for the partitions that have no valid offset. The start is committed, because a
   * node that took over before the first record would start at a later end.
   */
  void assigned(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
    topics.check();
    if (topics.hasChanged()) {
      return; // The next consumer chooses.
    }
    Map<TopicPartition, OffsetAndMetadata> committed = consumer.committed(Set.copyOf(partitions));
    partitions.stream()
        .filter(partition -> !isValid(partition, committed.get(partition)))
        .collect(Collectors.groupingBy(TopicPartition::topic))
        .forEach((topic, candidates) -> start(consumer, topic, candidates));
    partitions.forEach(partition -> assignedTopics.add(partition.topic()));
  }

  private boolean isValid(TopicPartition partition, @Nullable OffsetAndMetadata committed) {
    return committed != null && !topics.isOfDeletedTopic(partition.topic(), committed.metadata());
  }

  /**
   * A new group starts in all partitions at once. So if a topic has any offset, a partition without
   * a valid one was created later, and all its records are new. A rule that knows the topic is not
   * new either, even if Kafka has deleted its offsets.
   */
  private void start(Consumer<?, ?> consumer, String topic, List<TopicPartition> candidates) {
    Set<TopicPartition> all =
        consumer.partitionsFor(topic).stream()
            .map(partition -> new TopicPartition(topic, partition.partition()))
            .collect(Collectors.toSet());
    // Another node stores the topic's id after its offsets, so they are read in the opposite order.
    boolean skipsOld = start == Start.LATEST && !topics.isKnown(topic);
    Map<TopicPartition, OffsetAndMetadata> committed = consumer.committed(all);
    boolean isNewGroup = committed.values().stream().allMatch(Objects::isNull);
    List<TopicPartition> fresh = // Another node may just have committed the start.
        candidates.stream().filter(each -> !isValid(each, committed.get(each))).toList();
    try {
      Map<TopicPartition, Long> offsets =
          isNewGroup && skipsOld
              ? consumer.endOffsets(all, LOOKUP)
              : consumer.beginningOffsets(fresh, LOOKUP);
      offsets.forEach((partition, offset) -> starts.put(partition, tagged(partition, offset)));
      fresh.forEach(partition -> consumer.seek(partition, offsets.getOrDefault(partition, 0L)));
    } catch (RetriableException _) {
      throw new TimeoutException(
          "a partition of the topic " + topic + " has no leader that answers");
    }
  }

  /** Moves each position that Kafka no longer has to the oldest unread record. */
  void recover(Consumer<?, ?> consumer, OffsetOutOfRangeException gone) {
    topics.check();
    if (topics.hasChanged()) {
      return;
    }
    for (var position : gone.offsetOutOfRangePartitions().entrySet()) {
      TopicPartition partition = position.getKey();
      long next = consumer.beginningOffsets(List.of(partition)).getOrDefault(partition, 0L);
      if (position.getValue() < next) {
        traffic.expired(next - position.getValue());
      } else if (topics.hasId(partition.topic())) { // Otherwise the topic may be a new one.
        next = truncatedAt(consumer, partition, gone);
      }
      LOG.atWarn()
          .addKeyValue("partition", partition)
          .addKeyValue("from", position.getValue())
          .addKeyValue("to", next)
          .log("Kafka no longer has the rule's position; reading continues at another offset");
      consumer.seek(partition, next);
      advance(partition, next);
    }
  }

  private static long truncatedAt(
      Consumer<?, ?> consumer, TopicPartition partition, OffsetOutOfRangeException gone) {
    OffsetAndMetadata divergent =
        gone instanceof LogTruncationException truncation
            ? truncation.divergentOffsets().get(partition)
            : null;
    return divergent != null
        ? divergent.offset()
        : consumer.endOffsets(List.of(partition)).getOrDefault(partition, 0L);
  }

  /** Sets the offset that the next commit stores. */
  void advance(TopicPartition partition, long offset) {
    uncommitted.put(partition, tagged(partition, offset));
  }

  private OffsetAndMetadata tagged(TopicPartition partition, long offset) {
    return new OffsetAndMetadata(offset, topics.tag(partition.topic()));
  }

  /** Commits the progress. If that fails for now, the next call tries again. */
  void commit(Consumer<?, ?> consumer) {
    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>(starts);
    offsets.putAll(uncommitted);
    try {
      if (!offsets.isEmpty()) {
        consumer.commitSync(offsets, COMMIT);
      }
      assignedTopics.forEach(topics::started);
      forgetAll();
      failingSince = null;
    } catch (RebalanceInProgressException | TimeoutException _) {
      if (failingSince == null) {
        failingSince = System.nanoTime();
      }
    }
  }

  /** Returns whether the latest commit has succeeded. */
  boolean isCommitted() {
    return failingSince == null;
  }

  /** Reports commits that keep failing, although fetches can work; safe for all threads. */
  void addTo(Evidence evidence) {
    Long since = failingSince;
    if (since != null) {
      evidence.waiting(
          Duration.ofNanos(System.nanoTime() - since), "Kafka does not store the group's offsets");
    }
  }

  void forget(Collection<TopicPartition> partitions) {
    uncommitted.keySet().removeAll(partitions);
  }

  void forgetAll() {
    starts.clear();
    assignedTopics.clear();
    uncommitted.clear();
  }
}
