package io.starling.kafka.link;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/**
 * Finds a consumer's partitions whose leader is missing or does not answer. The library retries
 * them without an error, so only its count of each broker's responses shows the problem.
 *
 * <p>Threads: belongs to the consumer's thread.
 */
final class PartitionLeaders {

  /** If a broker's host dies, the library looks for a new leader after a timeout of 30 seconds. */
  private static final long PATIENCE_NANOS = Duration.ofSeconds(35).toNanos();

  private static final long PROBE_PERIOD_NANOS = Duration.ofSeconds(10).toNanos();

  /** Short, because the other partitions wait. A later response is still counted. */
  private static final Duration PROBE_WAIT = Duration.ofMillis(200);

  private final Consumer<?, ?> consumer;
  private final Map<TopicPartition, Long> lastAnswered = new HashMap<>();
  private final Map<String, Double> responses = new HashMap<>();
  private long lastProbe;

  PartitionLeaders(Consumer<?, ?> consumer, long now) {
    this.consumer = consumer;
    this.lastProbe = now;
  }

  /** Returns why one of the assigned partitions cannot be read, or null. */
  @Nullable String inspect(List<PartitionInfo> partitions, long now) {
    Set<TopicPartition> assigned = consumer.assignment();
    lastAnswered.keySet().retainAll(assigned);
    Set<String> answering = answeringBrokers();
    Set<TopicPartition> quiet = new HashSet<>();
    String problem = null;
    for (PartitionInfo info : partitions) {
      TopicPartition partition = new TopicPartition(info.topic(), info.partition());
      if (!assigned.contains(partition)) {
        continue;
      }
      Node leader = info.leader();
      if (leader != null && answering.contains("node-" + leader.id())) {
        lastAnswered.put(partition, now);
      }
      long silence = now - lastAnswered.computeIfAbsent(partition, _ -> now);
      if (silence >= PROBE_PERIOD_NANOS) {
        quiet.add(partition);
      }
      if (silence >= PATIENCE_NANOS) {
        problem = describe(partition, leader);
      }
    }
    probe(quiet, now);
    return problem;
  }

  /** Returns the brokers that have responded since the last call. */
  private Set<String> answeringBrokers() {
    Set<String> answering = new HashSet<>();
    for (var metric : consumer.metrics().entrySet()) {
      String broker = metric.getKey().tags().get("node-id");
      if (broker != null
          && metric.getKey().name().equals("response-total")
          && metric.getValue().metricValue() instanceof Double count
          && count > responses.getOrDefault(broker, 0.0)) {
        responses.put(broker, count);
        answering.add(broker);
      }
    }
    return answering;
  }

  /** A leader gets no fetches while its partitions are paused, buffered or read from a follower. */
  private void probe(Set<TopicPartition> quiet, long now) {
    if (quiet.isEmpty() || now - lastProbe < PROBE_PERIOD_NANOS) {
      return;
    }
    lastProbe = now;
    try {
      consumer.endOffsets(quiet, PROBE_WAIT).keySet().forEach(each -> lastAnswered.put(each, now));
    } catch (RetriableException _) {
      // The next inspection shows which leaders have responded.
    }
  }

  private static String describe(TopicPartition partition, @Nullable Node leader) {
    return leader == null
        ? "the Kafka partition " + partition + " has no leader"
        : String.format(
            Locale.ROOT,
            "the leader of the Kafka partition %s does not answer; check the broker at %s:%s",
            partition,
            leader.host(),
            leader.port());
  }
}
