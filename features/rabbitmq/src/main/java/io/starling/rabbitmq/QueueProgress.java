package io.starling.rabbitmq;

import io.starling.wamp.uri.Uri;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state that an {@code in} entry saves in its rule's checkpoint, so that it survives a pause,
 * an edit and a failover.
 *
 * <p>Threads: changed by the entry's thread, and saved by any.
 */
final class QueueProgress {

  /** A topic can come from a message, and the checkpoint must stay small. */
  private static final int SAVED_TOPIC_MAX = 1_000;

  private final String positionKey;
  private final String checksumKey;
  private final String refusedKey;
  private final String invalidKey;
  private final String unfitKey;
  private volatile StreamPosition position;
  private volatile @Nullable Uri refusedTopic;
  private volatile @Nullable Uri invalidTopic;
  private volatile @Nullable String unfitFor;

  /** Continues from a checkpoint. A new entry starts now, in case its queue is a stream. */
  QueueProgress(String connection, String queue, Map<String, String> checkpoint) {
    this.positionKey = "position in " + connection + " " + queue;
    this.checksumKey = "checksum in " + connection + " " + queue;
    this.refusedKey = "refused in " + connection + " " + queue;
    this.invalidKey = "invalid in " + connection + " " + queue;
    this.unfitKey = "unfit in " + connection + " " + queue;
    String saved = checkpoint.get(positionKey);
    StreamPosition start =
        saved == null ? new StreamPosition.Since(Instant.now()) : StreamPosition.of(saved);
    // An offset can be saved without a checksum, so a checksum names the offset that it belongs to.
    String checksum = checkpoint.getOrDefault(checksumKey, "");
    String prefix = saved + " ";
    this.position =
        start instanceof StreamPosition.After after && checksum.startsWith(prefix)
            ? new StreamPosition.After(after.offset(), checksum.substring(prefix.length()))
            : start;
    this.refusedTopic = topicOf(checkpoint.get(refusedKey));
    this.invalidTopic = topicOf(checkpoint.get(invalidKey));
    this.unfitFor = checkpoint.get(unfitKey);
  }

  private static @Nullable Uri topicOf(@Nullable String saved) {
    return saved == null ? null : Uri.of(saved);
  }

  /** Returns where to continue if the queue is a stream. */
  StreamPosition position() {
    return position;
  }

  void moveTo(StreamPosition next) {
    position = next;
  }

  /** Returns the topic on which the router refuses the queue's first message; null if none. */
  @Nullable Uri refusedTopic() {
    return refusedTopic;
  }

  void setRefusedTopic(@Nullable Uri topic) {
    refusedTopic = topic;
  }

  /** Returns the topic of an invalid message that could not become a dead letter; null if none. */
  @Nullable Uri invalidTopic() {
    return invalidTopic;
  }

  void setInvalidTopic(@Nullable Uri topic) {
    invalidTopic = topic;
  }

  /** Returns whether a message did not fit this mapping, and could not become a dead letter. */
  boolean hasUnfitMessage(Rule.Mapping mapping) {
    return fingerprint(mapping).equals(unfitFor);
  }

  void setUnfitFor(Rule.@Nullable Mapping mapping) {
    unfitFor = mapping == null ? null : fingerprint(mapping);
  }

  /** The hash code of a record with enums would differ between nodes. */
  private static String fingerprint(Rule.Mapping mapping) {
    return Integer.toHexString(mapping.toString().hashCode());
  }

  void addTo(Map<String, String> checkpoint) {
    StreamPosition current = position;
    checkpoint.put(positionKey, current.text());
    if (current instanceof StreamPosition.After after) {
      checkpoint.put(checksumKey, after.text() + " " + after.checksum());
    }
    addTopic(checkpoint, refusedKey, refusedTopic);
    addTopic(checkpoint, invalidKey, invalidTopic);
    checkpoint.compute(unfitKey, (_, _) -> unfitFor);
  }

  private static void addTopic(Map<String, String> checkpoint, String key, @Nullable Uri topic) {
    if (topic != null && topic.length() <= SAVED_TOPIC_MAX) {
      checkpoint.put(key, topic.text());
    }
  }
}
