package io.starling.kafka.out;

import io.starling.kafka.link.Connection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * Passes records to Kafka's producer, which retries and orders those it accepts. It accepts none
 * while its buffer is full, or while no broker is reachable, accepts the login or responds. These
 * conditions are transient, so the caller must retry.
 *
 * <p>A record fails, instead of blocking all others, if its topic or partition does not exist, or
 * the node may not write to it. On a new connection, a topic error may be transient too: starting
 * brokers may not create topics yet, and a new user's ACLs may come later. Only that topic's
 * records then wait, as {@code EARLY}.
 *
 * <p>Threads: confined to one thread.
 */
final class Sender {

  private static final long MISSING_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** How long a connection counts as new. */
  private static final long STARTING_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** The retry delay per missing topic, because each attempt blocks all other records. */
  private static final long EARLY_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final long WATCH_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The result of a send attempt. */
  enum Outcome {
    /** The producer has accepted the record, or its fate has been reported. */
    DONE,
    /** The producer accepts nothing now. No fate is reported. */
    AWAY,
    /** The topic may become available soon. No fate is reported. */
    EARLY
  }

  /** The callbacks for a record's final outcome, called on any thread. */
  interface Fate {

    /** Kafka has acknowledged the record. */
    void arrived();

    /** The record has failed permanently. */
    void failed(String reason);

    /** Kafka takes no records for its topic. The record can still wait, or fail. */
    void topicRefused(String reason);

    /** The producer closed without sending the record, so the next one must send it. */
    void cameBack();
  }

  /**
   * A cached refusal for a topic's partitions from {@code first} upward.
   *
   * @param isEarly whether the topic may become available soon
   */
  private record Missing(int first, String reason, boolean isEarly, long until) {}

  private final LongSupplier nanoTime;
  private final BiConsumer<Producer<byte[], byte[]>, RuntimeException> broken;
  private final Map<String, Missing> missing = new HashMap<>();

  private final Logins logins = new Logins();

  private @Nullable Throwable cause;
  private @Nullable Producer<byte[], byte[]> latest;
  private long watched;

  /** The number of connections opened so far. {@code connected} is when it last changed. */
  private double connections;

  private long connected;

  /**
   * Creates a sender.
   *
   * @param broken receives each producer that throws, and its exception
   */
  Sender(LongSupplier nanoTime, BiConsumer<Producer<byte[], byte[]>, RuntimeException> broken) {
    this.nanoTime = nanoTime;
    this.broken = broken;
    this.watched = nanoTime.getAsLong();
  }

  /** Returns why the producer refused the last record; null if it accepted it. */
  @Nullable Throwable cause() {
    return cause;
  }

  /** Returns why the producer cannot log in, or null; safe for all threads. */
  @Nullable Throwable loginFailure() {
    return logins.failure();
  }

  /** Samples the producer's connection and login metrics. Call it regularly, even when idle. */
  void watch() {
    long now = nanoTime.getAsLong();
    if (latest != null && now - watched >= WATCH_NANOS) {
      watched = now;
      noteConnections(latest.metrics(), now);
      logins.observe(latest.metrics());
    }
  }

  /** Returns whether a topic that may become available soon is still in its retry delay. */
  boolean isEarly(String topic) {
    Missing known = missing.get(topic);
    return known != null && known.isEarly && known.until - nanoTime.getAsLong() > 0;
  }

  Outcome send(Producer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> made, Fate fate) {
    latest = producer;
    watch();
    Attempt attempt = new Attempt(fate);
    try {
      return send(producer, made, attempt);
    } catch (KafkaException | IllegalStateException thrown) {
      broken.accept(producer, thrown);
      cause = thrown;
    } catch (OutOfMemoryError full) { // Transient, like a full buffer.
      cause = full;
    } catch (RuntimeException | Error unsound) {
      attempt.fail(unsound.toString());
    }
    return attempt.withdraw() ? Outcome.AWAY : Outcome.DONE;
  }

  private Outcome send(
      Producer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> made, Attempt attempt) {
    long now = nanoTime.getAsLong();
    missing.values().removeIf(known -> known.until - now <= 0);
    Missing known = missing.get(made.topic());
    if (known == null || partition(made) < known.first) {
      Future<RecordMetadata> _ = producer.send(made, attempt);
      Exception refusal = attempt.end();
      cause = refusal;
      if (refusal == null) {
        return Outcome.DONE;
      }
      if (refusal instanceof AuthenticationException login) {
        logins.failed(login);
      }
      known = missing(producer, made, refusal, now);
      if (known == null) {
        return Outcome.AWAY;
      }
      missing.put(made.topic(), known);
    }
    if (known.first == 0) {
      attempt.fate.topicRefused(known.reason);
    }
    if (known.isEarly) {
      return Outcome.EARLY;
    }
    attempt.fail(known.reason);
    return Outcome.DONE;
  }

  private static int partition(ProducerRecord<?, ?> made) {
    return made.partition() == null ? 0 : made.partition();
  }

  /**
   * Returns the topic or partitions that Kafka refuses; null if the failure shows no such thing.
   */
  private @Nullable Missing missing(
      Producer<byte[], byte[]> producer, ProducerRecord<?, ?> made, Exception refusal, long now) {
    String topic = made.topic();
    if (refusal instanceof TopicAuthorizationException) {
      return missing(producer, "Kafka does not let this node write to the topic " + topic, now);
    }
    if (refusal.getCause() instanceof UnknownTopicOrPartitionException) {
      return missing(producer, "Kafka has no topic " + topic, now);
    }
    int partitions = made.partition() == null ? 0 : partitions(producer, topic, refusal);
    return partitions == 0 || partition(made) < partitions
        ? null
        : new Missing(
            partitions,
            "there are only " + partitions + " partitions in the Kafka topic " + topic,
            false,
            now + MISSING_NANOS);
  }

  /** Refuses a whole topic; null if no broker is connected, because the answer may be stale. */
  private @Nullable Missing missing(Producer<?, ?> producer, String reason, long now) {
    Map<MetricName, ? extends Metric> metrics = producer.metrics();
    noteConnections(metrics, now);
    if (!Connection.isConnected(metrics)) {
      return null;
    }
    boolean isEarly = now - connected < STARTING_NANOS;
    long pause = isEarly ? EARLY_NANOS * (missing.size() + 1) : MISSING_NANOS;
    return new Missing(0, reason, isEarly, now + pause);
  }

  /** Returns how many partitions a topic has; 0 when that is not known. */
  private static int partitions(Producer<?, ?> producer, String topic, Exception refusal) {
    if (!(refusal instanceof TimeoutException) || refusal instanceof BufferExhaustedException) {
      return 0;
    }
    try {
      List<PartitionInfo> found = producer.partitionsFor(topic);
      return found == null ? 0 : found.size();
    } catch (KafkaException | IllegalStateException unknown) {
      return 0;
    }
  }

  private void noteConnections(Map<MetricName, ? extends Metric> metrics, long now) {
    double opened = Connection.opened(metrics);
    if (opened != connections) {
      connections = opened;
      connected = now;
    }
  }

  /**
   * The callback of one send. The producer reports an immediate refusal synchronously, on the
   * sending thread. If it throws, it may still have accepted the record.
   */
  private static final class Attempt implements Callback {
    private final Fate fate;
    private final Thread owner = Thread.currentThread();
    private final AtomicBoolean isDecided = new AtomicBoolean();
    private boolean isUnderWay = true;
    private @Nullable Exception refused;

    Attempt(Fate fate) {
      this.fate = fate;
    }

    @Override
    public void onCompletion(@Nullable RecordMetadata place, @Nullable Exception failure) {
      if (failure != null
          && Thread.currentThread().equals(owner)
          && isUnderWay
          && mayPass(failure)) {
        refused = failure;
      } else if (isDecided.compareAndSet(false, true)) {
        decide(failure);
      }
    }

    private void decide(@Nullable Exception failure) {
      if (failure == null) {
        fate.arrived();
      } else if (isOfProducer(failure)) {
        fate.cameBack();
      } else {
        String reason = String.valueOf(failure.getMessage());
        if (failure instanceof TopicAuthorizationException) {
          fate.topicRefused(reason);
        }
        fate.failed(reason);
      }
    }

    /** Ends the synchronous phase, and returns the producer's refusal, if any. */
    @Nullable Exception end() {
      isUnderWay = false;
      return refused;
    }

    /** Reports a permanent failure, unless a fate has been reported. */
    void fail(String reason) {
      if (isDecided.compareAndSet(false, true)) {
        fate.failed(reason);
      }
    }

    /** Suppresses later reports; false if a fate has been reported already. */
    boolean withdraw() {
      return isDecided.compareAndSet(false, true);
    }
  }

  private static boolean mayPass(Exception refusal) {
    return refusal instanceof RetriableException
        || refusal instanceof TopicAuthorizationException
        || isOfProducer(refusal);
  }

  /** Returns whether the failure is the producer's fault, not the record's. */
  private static boolean isOfProducer(Exception failure) {
    return !(failure instanceof ApiException)
        || failure instanceof AuthenticationException
        || failure instanceof ClusterAuthorizationException;
  }
}
