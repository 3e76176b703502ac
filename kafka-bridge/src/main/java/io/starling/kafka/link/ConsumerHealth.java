package io.starling.kafka.link;

import io.starling.kit.report.Contact;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether a rule's consumers work. An empty poll proves nothing, because the library also
 * returns it when no broker responds. Its metrics count the real responses.
 *
 * <p>Threads: belongs to the consumer's thread; the public methods are safe for all.
 */
public final class ConsumerHealth {

  static final Duration PERIOD = Duration.ofSeconds(1);

  private static final Logger LOG = LoggerFactory.getLogger(ConsumerThread.class);

  /** Enough to reconnect, to create a topic, or for a new consumer to meet an earlier error. */
  private static final long SETTLING_NANOS = Duration.ofSeconds(5).toNanos();

  private final String name;
  private final Contact contact = Contact.continuous("Kafka", PERIOD, System::nanoTime);
  private long lastConnected = System.nanoTime();
  private long lastWithTopics = lastConnected;
  private long trustedFrom = lastConnected;
  private double fetches;
  private double heartbeats;
  private volatile boolean isAway;

  ConsumerHealth(String name) {
    this.name = name;
  }

  /** Returns the latest exchange with Kafka. */
  public Contact contact() {
    return contact;
  }

  /** Returns whether no broker has been reached for some seconds. */
  public boolean isAway() {
    return isAway;
  }

  void consumerStarted() {
    fetches = 0;
    heartbeats = 0;
    trustedFrom = System.nanoTime() + (contact.problem() == null ? 0 : SETTLING_NANOS);
  }

  /** A failure other than a timeout replaces the less specific "unreachable". */
  void failed(String reason, boolean isTimeout) {
    contact.failed(reason);
    if (!isTimeout) {
      isAway = false;
    }
  }

  /**
   * Records what the consumer has achieved since the last call.
   *
   * @param hasRead whether it has returned records; a large response can last for a long time
   * @param topicProblem what its metadata shows to be wrong, or null
   */
  void observe(Consumer<?, ?> consumer, boolean hasRead, @Nullable String topicProblem) {
    long now = System.nanoTime();
    Map<MetricName, ? extends Metric> metrics = consumer.metrics();
    observeConnections(metrics, now);

    double fetchesNow = Connection.sum(metrics, "fetch-total");
    double heartbeatsNow = Connection.sum(metrics, "heartbeat-total");
    boolean isFetching = consumer.assignment().size() > consumer.paused().size();
    boolean isAnswered =
        hasRead || fetchesNow > fetches || (!isFetching && heartbeatsNow > heartbeats);
    fetches = fetchesNow;
    heartbeats = heartbeatsNow;

    if (isAway) {
      return;
    }
    if (topicProblem == null) {
      lastWithTopics = now;
      if (isAnswered && now - trustedFrom >= 0) {
        contact.succeeded();
      }
    } else if (now - lastWithTopics > SETTLING_NANOS) {
      contact.failed(topicProblem);
    }
  }

  /** Records a metadata timeout. A busy node has these too, so the contact's patience applies. */
  void observeSilence(Consumer<?, ?> consumer) {
    lastWithTopics = System.nanoTime();
    observeConnections(consumer.metrics(), lastWithTopics);
  }

  private void observeConnections(Map<MetricName, ? extends Metric> metrics, long now) {
    if (Connection.isConnected(metrics)) {
      lastConnected = now;
    }
    boolean isAwayNow = now - lastConnected > SETTLING_NANOS;
    if (isAwayNow != isAway) {
      isAway = isAwayNow;
      LOG.atWarn()
          .addKeyValue("thread", name)
          .log(isAwayNow ? "Kafka is unreachable; reading is paused" : "Kafka is reachable again");
    }
    if (isAway) {
      contact.failed("Kafka is unreachable: " + Connection.NO_ANSWER);
    }
  }
}
