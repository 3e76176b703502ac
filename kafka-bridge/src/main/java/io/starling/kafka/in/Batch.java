package io.starling.kafka.in;

import io.starling.kafka.link.RecordSize;
import io.starling.kafka.link.Traffic;
import io.starling.kafka.link.Traffic.Count;
import io.starling.kafka.rule.IncomingRule;
import io.starling.router.Router;
import io.starling.router.port.IngressEvent;
import io.starling.router.port.MemoryRefusal;
import io.starling.router.port.RefusalKind;
import io.starling.router.port.Reservation;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.retry.Backoff;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The records that one poll returned for a partition. They are published a few at a time, because
 * the router accepts all that it is given, however slow the subscribers are.
 *
 * <pre>
 *   route -> the router reports outcomes -> settle -> route ... -> isRouted
 * </pre>
 *
 * <p>Threads: confined to the reader's thread.
 */
final class Batch {

  private static final int BYTES_TOGETHER = 128 << 10;
  private static final Backoff BACKOFF =
      Backoff.doubling(Duration.ofMillis(200), Duration.ofSeconds(10));

  private final IncomingRule rule;
  private final TopicPartition partition;
  private final List<ConsumerRecord<byte[], byte[]>> records;

  /** The offset after the records, and after the transaction markers that follow them. */
  private final long end;

  private final EventMaker maker;
  private final DeadLetters deadLetters;
  private final Traffic traffic;
  private final List<CompletableFuture<?>> letters = new ArrayList<>();

  /** The index of the first record that has not been routed. */
  private int next;

  /** Whether the memory budget had no room for even the next record. */
  private boolean lacksMemory;

  /** Why the next record waits, if it violates its contract. */
  private @Nullable String violation;

  /** When the record that violates its contract is tried again. */
  private long retryNanos;

  private final Backoff.Retries retries = BACKOFF.start(new Random());

  /** The records already dead-lettered, which are skipped when an earlier record is retried. */
  private final BitSet unreadables = new BitSet();

  /** The events in flight. {@code places} holds the index of each one's record. */
  private List<IngressEvent> events = List.of();

  private final List<Integer> places = new ArrayList<>();

  /** Each event's error URI, or null if it was published. Set by the routing loop. */
  private volatile List<@Nullable Uri> refusals = List.of();

  Batch(
      IncomingRule rule,
      TopicPartition partition,
      List<ConsumerRecord<byte[], byte[]>> records,
      long end,
      EventMaker maker,
      DeadLetters deadLetters,
      Traffic traffic) {
    this.rule = rule;
    this.partition = partition;
    this.records = records;
    this.end = end;
    this.maker = maker;
    this.deadLetters = deadLetters;
    this.traffic = traffic;
  }

  /** Returns the estimated size of the records. */
  long bytes() {
    return records.stream()
        .mapToLong(it -> RecordSize.of(it.key(), it.value(), it.headers()))
        .sum();
  }

  TopicPartition partition() {
    return partition;
  }

  /** Returns whether every record is published or dead-lettered. Valid only after settling. */
  boolean isRouted() {
    return next == records.size();
  }

  /** Returns the offset after the settled records, at which another node would resume. */
  long offset() {
    int done = places.isEmpty() ? next : places.getFirst();
    return done == records.size() ? end : records.get(done).offset();
  }

  /** Returns why a record that violates its contract holds up the partition; null if none does. */
  @Nullable String violation() {
    return violation;
  }

  /** Returns a future that completes when Kafka has all dead letters. */
  CompletableFuture<Void> letters() {
    return CompletableFuture.allOf(letters.toArray(CompletableFuture[]::new));
  }

  /**
   * Publishes the next records.
   *
   * @param then runs, on any thread, when {@link #settle} should be called
   */
  void route(Router router, BooleanSupplier servesRealm, Runnable then) {
    List<IngressEvent> made = new ArrayList<>();
    List<Reservation> parsed = new ArrayList<>();
    long bytes = 0;
    for (; next < records.size() && bytes < BYTES_TOGETHER; next++) {
      if (unreadables.get(next)) {
        continue;
      }
      ConsumerRecord<byte[], byte[]> record = records.get(next);
      Reservation memory = maker.memory();
      parsed.add(memory);
      try {
        IngressEvent event = maker.event(record, memory);
        made.add(rule.deadLetters() == null ? event.waitingIfInvalid() : event);
        places.add(next);
        bytes += Math.max(0, record.serializedValueSize());
      } catch (RuntimeException unreadable) {
        memory.close();
        if (unreadable instanceof MemoryRefusal refusal && refusal.isFull()) {
          lacksMemory = made.isEmpty(); // The record is parsed again later.
          break;
        }
        unreadables.set(next);
        letters.add(deadLetters.add(record, String.valueOf(unreadable.getMessage())));
      }
    }
    events = made;
    router
        .client()
        .publish(
            rule.realm(),
            servesRealm,
            partition.hashCode(),
            made,
            rule.patience(),
            told -> {
              parsed.forEach(Reservation::close);
              refusals = told;
              then.run();
            });
  }

  /** Processes the router's outcomes. Returns false if a record must be retried later. */
  boolean settle() {
    List<@Nullable Uri> told = refusals;
    refusals = List.of();
    boolean hadRoom = !lacksMemory;
    lacksMemory = false;
    for (int i = 0; i < told.size() && hadRoom; i++) {
      Uri refusal = told.get(i);
      ConsumerRecord<byte[], byte[]> record = records.get(places.get(i));
      violation = null;
      if (refusal == null) {
        traffic.add(Count.RECEIVED, 1);
        traffic.add(Count.RECEIVED_BYTES, Math.max(0, record.serializedValueSize()));
      } else if (RefusalKind.of(refusal).isTransient()) {
        next = places.get(i);
        hadRoom = false;
      } else if (refusal.equals(WampUris.INVALID_ARGUMENT) && events.get(i).waitsIfInvalid()) {
        violation = "record " + partition + "@" + record.offset() + " violates its contract";
        retryNanos = System.nanoTime() + retries.next().toNanos();
        next = places.get(i);
        hadRoom = false;
      } else {
        letters.add(deadLetters.add(record, events.get(i).topic() + ": " + refusal));
      }
    }
    places.clear();
    return hadRoom && (violation == null || System.nanoTime() - retryNanos >= 0);
  }
}
