package io.starling.kafka.in;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.kafka.link.Connection;
import io.starling.kafka.link.RecordSize;
import io.starling.kafka.link.Traffic;
import io.starling.kafka.link.Traffic.Count;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes unpublishable records to the dead-letter topic, with the reason and source offset in
 * headers. An oversized record is retried without its value, and then also without its key and
 * headers. Other failures are retried indefinitely.
 *
 * <p>Threads: safe for all; writes on its own thread, because Kafka's producer blocks on an unknown
 * topic.
 */
final class DeadLetters implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(DeadLetters.class);
  private static final long RETRY_SECONDS = 2;

  /** A dead letter in successively smaller forms, of which one is written. */
  private record Letter(
      List<ProducerRecord<byte[], byte[]>> forms, CompletableFuture<@Nullable Void> written) {}

  private final Connection connection;
  private final @Nullable String topic;
  private final Traffic traffic;
  private final ExecutorService writing =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().name("kafka-dead-letters").factory());

  private final Executor later =
      CompletableFuture.delayedExecutor(RETRY_SECONDS, TimeUnit.SECONDS, writing);

  private volatile @Nullable String trouble;

  DeadLetters(Connection connection, @Nullable String topic, Traffic traffic) {
    this.connection = connection;
    this.topic = topic;
    this.traffic = traffic;
  }

  /**
   * Dead-letters a record. Without a dead-letter topic, it is only counted.
   *
   * @return completes when Kafka has it; its offset must not be committed earlier
   */
  CompletableFuture<?> add(ConsumerRecord<byte[], byte[]> unreadable, String reason) {
    traffic.failed(Count.UNREADABLE, reason);
    if (topic == null) {
      return CompletableFuture.completedFuture(null);
    }
    Letter letter = new Letter(forms(topic, unreadable, reason), new CompletableFuture<>());
    writing.execute(() -> write(letter, 0));
    return letter.written;
  }

  /** Returns the full dead letter, followed by smaller fallbacks. */
  private static List<ProducerRecord<byte[], byte[]>> forms(
      String topic, ConsumerRecord<byte[], byte[]> unreadable, String reason) {
    byte[] key = unreadable.key();
    byte[] nothing = {};
    ProducerRecord<byte[], byte[]> whole =
        new ProducerRecord<>(topic, null, key, unreadable.value(), unreadable.headers());
    ProducerRecord<byte[], byte[]> withoutValue =
        new ProducerRecord<>(topic, null, key, nothing, unreadable.headers());
    ProducerRecord<byte[], byte[]> bare = new ProducerRecord<>(topic, nothing);
    String size = Integer.toString(Math.max(0, unreadable.serializedValueSize()));
    withoutValue.headers().add("starling.value_size", size.getBytes(UTF_8));
    bare.headers().add("starling.value_size", size.getBytes(UTF_8));
    String source = unreadable.topic() + "-" + unreadable.partition() + "@" + unreadable.offset();
    List<ProducerRecord<byte[], byte[]>> forms =
        RecordSize.isOmitted(unreadable)
            ? List.of(withoutValue, bare)
            : List.of(whole, withoutValue, bare);
    for (ProducerRecord<byte[], byte[]> form : forms) {
      form.headers().add("starling.reason", reason.getBytes(UTF_8));
      form.headers().add("starling.source", source.getBytes(UTF_8));
    }
    return forms;
  }

  private void write(Letter letter, int form) {
    try {
      CompletableFuture<?> _ =
          connection
              .send(letter.forms.get(form), Duration.ZERO)
              .whenComplete((_, failure) -> written(letter, form, failure));
    } catch (KafkaException | IllegalStateException unusable) {
      written(letter, form, unusable);
    }
  }

  private void written(Letter letter, int form, @Nullable Throwable failure) {
    if (failure == null) {
      trouble = null;
      letter.written.complete(null);
      return;
    }
    if (failure instanceof RecordTooLargeException && form + 1 < letter.forms.size()) {
      writing.execute(() -> write(letter, form + 1));
      return;
    }
    if (trouble == null) {
      LOG.atWarn()
          .addKeyValue("topic", topic)
          .addKeyValue("error", failure.getMessage())
          .log("dead letters cannot be written; reading from their partitions is paused");
    }
    trouble = String.valueOf(failure.getMessage());
    later.execute(() -> write(letter, 0));
  }

  /** Returns why the last write failed; null if it succeeded. */
  @Nullable String trouble() {
    return trouble;
  }

  /** Unwritten records are read again, because their offsets were not committed. */
  @Override
  public void close() {
    writing.shutdownNow();
  }
}
