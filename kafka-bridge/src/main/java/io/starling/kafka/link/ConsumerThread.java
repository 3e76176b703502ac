package io.starling.kafka.link;

import io.starling.wamp.retry.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread that polls its own Kafka consumer. After a failure, it backs off and restarts with a new
 * consumer.
 *
 * <p>Threads: safe for all.
 */
public final class ConsumerThread implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ConsumerThread.class);
  private static final Duration PAUSE_MIN = Duration.ofSeconds(2);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(10);
  private static final Duration ANSWER = Duration.ofSeconds(5);
  private static final long END_MILLIS = 5_000;

  /** What the thread does. */
  public interface Work {

    /** Sets up a new consumer's subscription or assignment. */
    void begin(KafkaConsumer<byte[], byte[]> consumer);

    /**
     * Polls once, for at most a few hundred milliseconds. Called in a loop.
     *
     * @return the pause before the next call
     */
    Duration step(KafkaConsumer<byte[], byte[]> consumer) throws InterruptedException;

    /** Kafka has answered that one of the topics does not exist. */
    default void missing(String topic) {}

    /** The consumer has new metadata; called on any thread. */
    default void metadataUpdated(@Nullable String clusterId) {}

    /** Returns whether the consumer must be replaced. Its failures are then ignored. */
    default boolean needsNewConsumer() {
      return false;
    }

    /** Reading has failed, and restarts soon. */
    default void failed(String reason) {}
  }

  private final Connection connection;
  private final @Nullable String group;
  private final List<String> topics;
  private final ConsumerMemory.Share memory;
  private final ConsumerHealth health;
  private final Work work;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread;
  private final Backoff.Retries retries =
      Backoff.doubling(PAUSE_MIN, PAUSE_MAX).start(new Random());
  private volatile @Nullable KafkaConsumer<byte[], byte[]> consumer;

  /** The failures since the last success. Each is logged once. */
  private final Set<String> reasons = new HashSet<>();

  /**
   * Creates the thread without starting it.
   *
   * @param group null for a consumer without a group
   */
  public ConsumerThread(
      String name, Connection connection, @Nullable String group, List<String> topics, Work work) {
    this.connection = connection;
    this.group = group;
    this.topics = topics;
    this.memory = connection.consumerMemory().open();
    this.health = new ConsumerHealth(name);
    this.work = work;
    this.thread = Thread.ofPlatform().daemon().name(name).unstarted(this::run);
  }

  /** Starts the thread. Its work must be fully initialized. */
  public void start() {
    thread.start();
  }

  /** Returns the consumer's memory, for use on this thread. */
  public ConsumerMemory.Share memory() {
    return memory;
  }

  private void run() {
    try (memory) {
      while (!rests(0)) {
        read();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void read() throws InterruptedException {
    long begun = System.nanoTime();
    boolean hasBegun = false;
    BrokerAccess.KafkaUser user = connection.user();
    PollLimit limit =
        new PollLimit(memory.recordMax(), cluster -> work.metadataUpdated(cluster.clusterId()));
    try (KafkaConsumer<byte[], byte[]> made =
        connection.consumer(group, memory.chooseFetchSize(), limit)) {
      consumer = made;
      PartitionLeaders leaders = new PartitionLeaders(made, begun);
      health.consumerStarted();
      observe(made, false, leaders);
      work.begin(made);
      hasBegun = true;
      poll(made, limit, leaders, user);
    } catch (WakeupException _) {
      // The thread is closing.
    } catch (RuntimeException | Error failure) { // Even a bug must not stop reading for good.
      if (hasBegun && work.needsNewConsumer()) {
        return;
      }
      String reason =
          failure instanceof KafkaException ? connection.describe(failure) : failure.toString();
      if (health.contact().problem() == null) {
        reasons.clear();
      }
      health.failed(reason, failure instanceof TimeoutException);
      work.failed(reason);
      if (reasons.add(reason)) {
        LOG.atWarn()
            .setCause(failure instanceof KafkaException ? null : failure)
            .addKeyValue("thread", thread.getName())
            .addKeyValue("error", reason)
            .log("reading from Kafka failed; restarting the consumer");
      }
      Duration lasted = Duration.ofNanos(System.nanoTime() - begun);
      boolean _ = rests(retries.next(lasted).toMillis());
    } finally {
      consumer = null;
    }
  }

  private void poll(
      KafkaConsumer<byte[], byte[]> made,
      PollLimit limit,
      PartitionLeaders leaders,
      BrokerAccess.KafkaUser user)
      throws InterruptedException {
    long observed = System.nanoTime();
    boolean hasRead = false;
    long rest = 0;
    while (!rests(rest)
        && !memory.isExceeded()
        && !work.needsNewConsumer()
        && user.equals(connection.user())) {
      limit.allow(memory.pollSize());
      rest = work.step(made).toMillis();
      hasRead |= limit.hasRead();
      if (System.nanoTime() - observed > ConsumerHealth.PERIOD.toNanos()) {
        observe(made, hasRead, leaders);
        observed = System.nanoTime();
        hasRead = false;
      }
    }
  }

  private void observe(
      KafkaConsumer<byte[], byte[]> made, boolean hasRead, PartitionLeaders leaders) {
    try {
      health.observe(made, hasRead, inspectTopics(made, leaders));
    } catch (TimeoutException _) {
      health.observeSilence(made);
    }
  }

  /** Counts the topics' brokers, and returns why a topic cannot be read, or null. */
  private @Nullable String inspectTopics(
      KafkaConsumer<byte[], byte[]> made, PartitionLeaders leaders) {
    List<PartitionInfo> all = new ArrayList<>();
    String problem = null;
    for (String topic : topics) {
      List<PartitionInfo> partitions = made.partitionsFor(topic, ANSWER); // Cached if it exists.
      if (partitions.isEmpty()) {
        work.missing(topic);
        problem = "Kafka has no topic " + topic;
      }
      all.addAll(partitions);
    }
    memory.setBrokers(
        (int) all.stream().map(PartitionInfo::leader).filter(Objects::nonNull).distinct().count());
    return problem != null ? problem : leaders.inspect(all, System.nanoTime());
  }

  public ConsumerHealth health() {
    return health;
  }

  /** Pauses, and returns true as soon as the thread is closing. */
  private boolean rests(long millis) throws InterruptedException {
    return closing.await(millis, TimeUnit.MILLISECONDS);
  }

  /** Ends the thread, and closes its consumer. */
  @Override
  public void close() {
    closing.countDown();
    KafkaConsumer<byte[], byte[]> present = consumer;
    if (present != null) {
      present.wakeup();
    }
    try {
      thread.join(END_MILLIS);
      thread.interrupt();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
