package io.starling.kafka.call;

import io.starling.kafka.link.Connection;
import io.starling.kafka.link.ConsumerThread;
import io.starling.kit.report.Contact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads all new records of a reply topic, without a consumer group. Every node needs all
 * partitions, because the replies to its calls can be in any of them.
 *
 * <p>Threads: has its own thread; {@link #awaitStart} and {@link #close} are safe for all.
 */
final class Replies implements AutoCloseable, ConsumerThread.Work {

  private static final Duration POLL = Duration.ofMillis(500);
  private static final Duration UNTIL_THERE_IS_A_TOPIC = Duration.ofSeconds(1);
  private static final long NEW_PARTITIONS_NANOS = Duration.ofSeconds(30).toNanos();

  private final String topic;
  private final Consumer<ConsumerRecord<byte[], byte[]>> then;
  private final CountDownLatch started = new CountDownLatch(1);

  /** The offsets at which a replacement consumer resumes. */
  private final Map<TopicPartition, Long> positions = new HashMap<>();

  private final ConsumerThread thread;
  private long looked;

  /**
   * Starts reading.
   *
   * @param then receives each record, on this object's thread
   */
  Replies(
      String name,
      Connection connection,
      String topic,
      Consumer<ConsumerRecord<byte[], byte[]>> then) {
    this.topic = topic;
    this.then = then;
    this.thread =
        new ConsumerThread("kafka-replies-" + name, connection, null, List.of(topic), this);
    thread.start();
  }

  Contact contact() {
    return thread.health().contact();
  }

  /** Waits until no reply can be missed. */
  void awaitStart() throws InterruptedException {
    started.await();
  }

  @Override
  public void close() {
    thread.close();
  }

  // ---------------------------------------------------------------------------- its thread

  @Override
  public void begin(KafkaConsumer<byte[], byte[]> consumer) {
    looked = System.nanoTime() - NEW_PARTITIONS_NANOS;
  }

  @Override
  public Duration step(KafkaConsumer<byte[], byte[]> consumer) {
    if (System.nanoTime() - looked >= NEW_PARTITIONS_NANOS) {
      if (!assign(consumer)) {
        return UNTIL_THERE_IS_A_TOPIC;
      }
      looked = System.nanoTime();
    }
    for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
      positions.put(new TopicPartition(record.topic(), record.partition()), record.offset() + 1);
      then.accept(record);
    }
    return Duration.ZERO;
  }

  /**
   * Assigns all partitions. The initial ones are read from their end, and partitions added later
   * from their beginning.
   *
   * @return false while the topic does not exist
   */
  private boolean assign(KafkaConsumer<byte[], byte[]> from) {
    List<PartitionInfo> found = from.partitionsFor(topic);
    if (found == null || found.isEmpty()) {
      return false;
    }
    List<TopicPartition> all = new ArrayList<>();
    found.forEach(partition -> all.add(new TopicPartition(topic, partition.partition())));
    if (!from.assignment().containsAll(all)) {
      boolean isFirst = positions.isEmpty();
      from.assign(all);
      if (isFirst) {
        from.seekToEnd(all);
      }
      for (TopicPartition partition : all) {
        if (!isFirst) {
          from.seek(partition, positions.getOrDefault(partition, 0L));
        }
        positions.put(partition, from.position(partition));
      }
      started.countDown();
    }
    return true;
  }
}
