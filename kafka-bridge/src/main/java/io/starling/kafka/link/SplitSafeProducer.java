package io.starling.kafka.link;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * A producer that keeps tiny records out of the batches of large ones. The library leaves a few
 * spare bytes in a large record's batch. If a record fits into them and the topic refuses the batch
 * for its size, every split creates the same batch again, which blocks the partition permanently.
 *
 * <p>Threads: safe for all.
 */
final class SplitSafeProducer extends KafkaProducer<byte[], byte[]> {

  /** The largest key and value that the spare bytes can hold. */
  private static final int TINY_MAX = 10;

  /** Topics rarely have a lower limit. */
  private static final int LARGE_MIN = 32 << 10;

  private static final Duration PATIENCE = Duration.ofSeconds(1);

  /** The unanswered large records, by the hash of their topic. Each queue is its own lock. */
  private final List<Deque<Future<RecordMetadata>>> large =
      Stream.<Deque<Future<RecordMetadata>>>generate(ArrayDeque::new).limit(64).toList();

  SplitSafeProducer(Map<String, Object> settings) {
    super(settings, new ByteArraySerializer(), new ByteArraySerializer());
  }

  @Override
  public Future<RecordMetadata> send(
      ProducerRecord<byte[], byte[]> made, @Nullable Callback callback) {
    int bytes = RecordSize.length(made.key()) + RecordSize.length(made.value());
    if (bytes > TINY_MAX && bytes < LARGE_MIN) {
      return super.send(made, callback);
    }
    Deque<Future<RecordMetadata>> unanswered =
        large.get(Math.floorMod(made.topic().hashCode(), large.size()));
    synchronized (unanswered) {
      unanswered.removeIf(Future::isDone);
      if (bytes <= TINY_MAX) {
        return awaitAll(unanswered) ? super.send(made, callback) : refuseForNow(callback);
      }
      Future<RecordMetadata> sent = super.send(made, callback);
      unanswered.add(sent);
      return sent;
    }
  }

  private static boolean awaitAll(Deque<Future<RecordMetadata>> unanswered) {
    for (Future<RecordMetadata> sent : unanswered) {
      try {
        sent.get(PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
      } catch (ExecutionException _) {
        // The record's callback reports the failure.
      } catch (TimeoutException _) {
        return false;
      } catch (InterruptedException e) {
        throw new InterruptException(e);
      }
    }
    return true;
  }

  /** Answers as the library does while its buffer is full, so the caller tries again. */
  private static Future<RecordMetadata> refuseForNow(@Nullable Callback callback) {
    var refusal = new BufferExhaustedException("Kafka has not answered an earlier record");
    if (callback != null) {
      callback.onCompletion(null, refusal);
    }
    return CompletableFuture.failedFuture(refusal);
  }
}
