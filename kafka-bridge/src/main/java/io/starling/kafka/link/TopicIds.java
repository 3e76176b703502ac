package io.starling.kafka.link;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the ids that distinguish topics of the same name. A consumer does not expose them, so
 * the first lookup opens an admin client. It needs no permission that a reader lacks.
 *
 * <p>Threads: safe for all.
 */
public final class TopicIds implements AutoCloseable {

  private static final int ANSWER_MILLIS = 5_000;

  private final Supplier<Admin> admins;
  private @Nullable Admin admin;
  private boolean isClosed;

  TopicIds(Supplier<Admin> admins) {
    this.admins = admins;
  }

  /**
   * Returns the ids of the topics that exist. Brokers before Kafka 2.8 have none.
   *
   * @throws KafkaException if Kafka refuses, or does not answer within seconds
   */
  public Map<String, Uuid> of(List<String> topics) {
    DescribeTopicsOptions options = new DescribeTopicsOptions().timeoutMs(ANSWER_MILLIS);
    Map<String, Uuid> ids = new HashMap<>();
    for (var answer : admin().describeTopics(topics, options).topicNameValues().entrySet()) {
      try {
        Uuid id = answer.getValue().get().topicId();
        if (id != null && !id.equals(Uuid.ZERO_UUID)) {
          ids.put(answer.getKey(), id);
        }
      } catch (ExecutionException failed) {
        if (!(failed.getCause() instanceof UnknownTopicOrPartitionException)) {
          throw new KafkaException(failed);
        }
      } catch (InterruptedException e) {
        throw new InterruptException(e);
      }
    }
    return ids;
  }

  private synchronized Admin admin() {
    if (isClosed) {
      throw new KafkaException("the Kafka bridge is stopping");
    }
    if (admin == null) {
      admin = admins.get();
    }
    return admin;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    reconnect();
  }

  /** Closes the admin client. The next lookup opens another. */
  synchronized void reconnect() {
    if (admin != null) {
      admin.close(Duration.ofMillis(1)); // Zero would wait for the client's thread without limit.
      admin = null;
    }
  }
}
