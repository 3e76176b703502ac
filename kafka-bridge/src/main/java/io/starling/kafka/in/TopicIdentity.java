package io.starling.kafka.in;

import io.starling.kafka.link.TopicIds;
import io.starling.kafka.rule.IncomingRule;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices when a rule's topic is deleted and recreated. Kafka's consumer would continue at its old
 * offset, and skip the new topic's first records. It needs new metadata before it can fetch from
 * the new topic, so the ids are compared after each metadata update.
 *
 * <p>Threads: belongs to the reader's thread, except for {@link #metadataUpdated}.
 */
final class TopicIdentity {

  private static final Logger LOG = LoggerFactory.getLogger(TopicIdentity.class);
  private static final long RETRY_NANOS = Duration.ofSeconds(30).toNanos();

  /** Replaces the id in the stored tag of a topic that the rule is waiting for. */
  private static final String MISSING = "missing";

  private final IncomingRule rule;
  private final StoredTopics stored;
  private final TopicIds lookup;

  /** The topics to which the current consumer's positions belong. */
  private final Map<String, Uuid> ids = new HashMap<>();

  private final Map<String, Uuid> successors = new HashMap<>();
  private final Set<String> createdLater = new HashSet<>();
  private final AtomicBoolean needsCheck = new AtomicBoolean();
  private volatile String clusterPrefix = "";
  private long nextCheck = System.nanoTime();

  TopicIdentity(IncomingRule rule, TopicIds lookup, StoredTopics stored) {
    this.rule = rule;
    this.stored = stored;
    this.lookup = lookup;
  }

  void metadataUpdated(@Nullable String clusterId) {
    clusterPrefix = clusterId + "/";
    needsCheck.set(true);
  }

  /** Compares the ids if needed. Reading must also work if the broker does not provide them. */
  void check() {
    if (System.nanoTime() - nextCheck < 0 || !needsCheck.getAndSet(false)) {
      return;
    }
    try {
      lookup.of(rule.topics()).forEach(this::compare);
    } catch (InterruptException stopping) {
      throw stopping;
    } catch (KafkaException _) {
      LOG.atWarn()
          .addKeyValue("topics", rule.topics())
          .log("Kafka did not return the topics' ids, so a recreated topic may go unnoticed");
      needsCheck.set(true);
      nextCheck = System.nanoTime() + RETRY_NANOS;
    }
  }

  private void compare(String topic, Uuid id) {
    if (!ids.computeIfAbsent(topic, _ -> id).equals(id)) {
      successors.put(topic, id);
      createdLater.add(topic);
    }
  }

  /** Returns whether a topic was recreated, which makes the consumer's positions invalid. */
  boolean hasChanged() {
    return !successors.isEmpty();
  }

  /** Switches to the recreated topics, for a new consumer. */
  void acceptChanges() {
    ids.putAll(successors);
    successors.clear();
  }

  void missing(String topic) {
    createdLater.add(topic);
    if (!clusterPrefix.isEmpty() && stored.tag(rule, topic).isEmpty()) {
      stored.save(rule, topic, clusterPrefix + MISSING);
    }
  }

  /** Records that Kafka has the group's offsets for the current topic of this name. */
  void started(String topic) {
    if (hasId(topic) || stored.tag(rule, topic).equals(clusterPrefix + MISSING)) {
      stored.save(rule, topic, tag(topic));
    }
  }

  /** Returns whether the rule has read a topic of this name before, or has waited for it. */
  boolean isKnown(String topic) {
    return createdLater.contains(topic) || isOfThisCluster(stored.tag(rule, topic));
  }

  boolean hasId(String topic) {
    return ids.containsKey(topic);
  }

  /** Returns the metadata for a commit, because Kafka accepts a late commit for the new topic. */
  String tag(String topic) {
    return hasId(topic) ? clusterPrefix + ids.get(topic) : "";
  }

  /** Offsets without a tag are valid, and so are those that were mirrored from another cluster. */
  boolean isOfDeletedTopic(String topic, String tag) {
    return hasId(topic) && isOfThisCluster(tag) && !tag.equals(tag(topic));
  }

  private boolean isOfThisCluster(String tag) {
    return !clusterPrefix.isEmpty() && tag.startsWith(clusterPrefix);
  }
}
