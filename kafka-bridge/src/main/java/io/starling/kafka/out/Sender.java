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
 * Hands records to Kafka's producer, which repeats and orders what it has taken. It takes nothing
 * while no broker can be reached, lets this node in or answers, and while its buffer is full. All
 * that passes, and the record has to be tried again.
 *
 * <p>A record fails, instead of holding up all others, when Kafka says that it has no such topic or
 * partition, or that this node may not write there. For a topic, that may pass as well when a
 * connection is new: brokers that have just started may not make topics yet, and users may get
 * their rights after their name. Only the records of this topic are early then.
 *
 * <p>Threads: belongs to one thread.
 */
final class Sender {

  private static final long MISSING_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** How long a connection is new. */
  private static final long STARTING_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** For each topic that may come soon: the producer takes nothing else during an attempt. */
  private static final long EARLY_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final long WATCH_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** What has come of an attempt. */
  enum Outcome {
    /** The producer has the record, or its fate is told. */
    DONE,
    /** The producer takes nothing now; nothing is told of the record. */
    AWAY,
    /** Kafka may take records for this topic soon; nothing is told of the record. */
    EARLY
  }

  /** What becomes of a record that the producer has taken; told from any thread. */
  interface Fate {

    /** Kafka has it. */
    void arrived();

    /** It never will. */
    void failed(String reason);

    /** Kafka takes no records for its topic. The record can still wait, or fail. */
    void topicRefused(String reason);

    /** The producer ends without it, and it is to go to the next one. */
    void cameBack();
  }

  /**
   * Where Kafka takes nothing: in the partitions of a topic that begin with this one.
   *
   * @param isEarly whether it may soon
   */
  private record Missing(int first, String reason, boolean isEarly, long until) {}

  private final LongSupplier nanoTime;
  private final BiConsumer<Producer<byte[], byte[]>, RuntimeException> broken;
  private final Map<String, Missing> missing = new HashMap<>();

  private final Logins logins = new Logins();

  private @Nullable Throwable cause;
  private @Nullable Producer<byte[], byte[]> latest;
  private long watched;

  /** How many connections there have been, and since when there is no other. */
  private double connections;

  private long connected;

  /**
   * Makes one.
   *
   * @param broken is told of producers that throw something, and what
   */
  Sender(LongSupplier nanoTime, BiConsumer<Producer<byte[], byte[]>, RuntimeException> broken) {
    this.nanoTime = nanoTime;
    this.broken = broken;
    this.watched = nanoTime.getAsLong();
  }

  /** Returns why the last record could not be handed over; null when it was. */
  @Nullable Throwable cause() {
    return cause;
  }

  /** Returns why the producer cannot log in, or null; safe for all threads. */
  @Nullable Throwable loginFailure() {
    return logins.failure();
  }

  /**
   * Looks how old the connection is. To be called all the time, also while there are no records.
   */
  void watch() {
    long now = nanoTime.getAsLong();
    if (latest != null && now - watched >= WATCH_NANOS) {
      watched = now;
      noteConnections(latest.metrics(), now);
      logins.observe(latest.metrics());
    }
  }

  /** Returns whether Kafka is not to be asked again yet for a topic that may come soon. */
  boolean isEarly(String topic) {
    Missing known = missing.get(topic);
    return known != null && known.isEarly && known.until - nanoTime.getAsLong() > 0;
  }

  /** Hands a record over. */
  Outcome send(Producer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> made, Fate fate) {
    latest = producer;
    watch();
    Attempt attempt = new Attempt(fate);
    try {
      return send(producer, made, attempt);
    } catch (KafkaException | IllegalStateException thrown) {
      broken.accept(producer, thrown);
      cause = thrown;
    } catch (OutOfMemoryError full) { // It passes, like a full buffer.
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
   * Returns what Kafka says that it has not; null when it has said nothing, or may have it soon.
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

  /** A whole topic; null when no broker is there any more, whose answer may be another one. */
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
   * The producer tells at once, on this thread, what it does not even take. When it throws
   * something, it may have taken the record all the same.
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

    /** Ends the hand-over, and returns why the producer has not taken the record. */
    @Nullable Exception end() {
      isUnderWay = false;
      return refused;
    }

    /** The record never arrives, if nothing else is told yet. */
    void fail(String reason) {
      if (isDecided.compareAndSet(false, true)) {
        fate.failed(reason);
      }
    }

    /** Tells nothing from now on; false when all is told. */
    boolean withdraw() {
      return isDecided.compareAndSet(false, true);
    }
  }

  private static boolean mayPass(Exception refusal) {
    return refusal instanceof RetriableException
        || refusal instanceof TopicAuthorizationException
        || isOfProducer(refusal);
  }

  /** Returns whether the producer is of no use, and the record is sound. */
  private static boolean isOfProducer(Exception failure) {
    return !(failure instanceof ApiException)
        || failure instanceof AuthenticationException
        || failure instanceof ClusterAuthorizationException;
  }
}
