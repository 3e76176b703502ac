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
 * Reads all records that come to a topic from now on, outside of any consumer group: each node
 * needs all replies, since nobody can say which partition has those to its own calls.
 *
 * <p>Threads: has one of its own; {@link #awaitStart} and {@link #close} are safe for all.
 */
final class Replies implements AutoCloseable, ConsumerThread.Work {

  private static final Duration POLL = Duration.ofMillis(500);
  private static final Duration UNTIL_THERE_IS_A_TOPIC = Duration.ofSeconds(1);
  private static final long NEW_PARTITIONS_NANOS = Duration.ofSeconds(30).toNanos();

  private final String topic;
  private final Consumer<ConsumerRecord<byte[], byte[]>> then;
  private final CountDownLatch started = new CountDownLatch(1);

  /** Where reading goes on when it had to begin anew. */
  private final Map<TopicPartition, Long> positions = new HashMap<>();

  private final ConsumerThread thread;
  private long looked;

  /**
   * Begins to read.
   *
   * @param then takes each record, on the thread of this object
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
   * Takes all partitions: at their ends at first, and from their beginnings when they came later.
   *
   * @return false while there is no such topic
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
