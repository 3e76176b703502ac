package io.starling.kafka.out;

import io.starling.kafka.link.Connection;
import io.starling.kafka.link.Traffic;
import io.starling.kafka.spool.RecordForm;
import io.starling.kafka.spool.Spool;
import io.starling.router.loop.GuardedWork;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Producer;
import org.jspecify.annotations.Nullable;

/**
 * Records that Kafka has refused after their publishers can no longer get an error. They wait in a
 * separate spool, so that they block no others, and are retried in rounds. A record that is refused
 * again moves to the end of that spool.
 *
 * <p>Threads: safe for all. {@link #add} and {@link #admits} never wait.
 */
final class RefusedRecords {

  /** The name of their spool's folder, inside the writer's. */
  static final String FOLDER = "refused";

  private static final long PAUSE_MIN_NANOS = Duration.ofSeconds(5).toNanos();
  private static final long PAUSE_MAX_NANOS = Duration.ofMinutes(5).toNanos();

  /** A round can rewrite the whole spool, so its pause is this many times as long. */
  private static final int PAUSE_FACTOR = 10;

  /** A refused record, and what to run when it is on disk here. */
  record Refusal(RecordForm form, String reason, Runnable whenStored) {}

  private final Spool spool;
  private final Backlog backlog;
  private final Handover handover;
  private final SpoolWorker<Refusal> worker;
  private final CountDownLatch closing;

  /** The latest reason for each document that has records here. */
  private final Map<String, String> reasons = new ConcurrentHashMap<>();

  /** The documents that have added records since the rules last changed. Retries do not count. */
  private final Set<String> filling = ConcurrentHashMap.newKeySet();

  /** Creates it without threads. The parameters are the {@link Writer}'s, except for the spool. */
  RefusedRecords(
      Connection connection,
      Supplier<Producer<byte[], byte[]>> producers,
      Function<String, Traffic> traffic,
      Spool spool,
      boolean dropsOldest,
      CountDownLatch closing) {
    Pending pending = new Pending();
    this.spool = spool;
    this.closing = closing;
    this.backlog = new Backlog(spool, pending, traffic, dropsOldest);
    this.worker = new SpoolWorker<>(this::store, closing);
    this.handover =
        new Handover(connection, producers, System::nanoTime, traffic, spool, pending, worker::add);
  }

  void start(String connection) {
    worker.start("kafka-refused-" + connection);
    Thread.ofPlatform().daemon().name("kafka-retry-" + connection).start(this::run);
  }

  void add(Refusal refusal) {
    filling.add(refusal.form.document());
    worker.add(refusal);
  }

  /**
   * Admits a document's events until Kafka refuses a new one, because its rules may be repaired.
   */
  void readmit(String document) {
    filling.remove(document);
  }

  /** A full spool stops only the documents that are filling it. */
  boolean admits(String document) {
    return backlog.hasRoom() || !reasons.containsKey(document) || !filling.contains(document);
  }

  /** Returns why Kafka refuses records, by document. */
  Map<String, String> reasons() {
    return Map.copyOf(reasons);
  }

  Spool spool() {
    return spool;
  }

  /** See {@link Backlog#pending}. */
  @Nullable Long pending(String document) {
    return backlog.pending(document);
  }

  private void store(List<Refusal> batch) {
    List<byte[]> entries = batch.stream().map(it -> it.form.write()).toList();
    synchronized (backlog) {
      if (closing.getCount() == 0 || !backlog.add(entries, handover)) {
        return;
      }
      batch.forEach(it -> reasons.put(it.form.document(), it.reason));
    }
    batch.forEach(it -> it.whenStored.run());
    batch.clear();
  }

  private void run() {
    GuardedWork rounds = new GuardedWork("kafka-write", () -> closing.getCount() == 0);
    try {
      long pause;
      do {
        long begin = System.nanoTime();
        var _ = rounds.attempt(this::retry);
        long duration = System.nanoTime() - begin;
        pause = Math.clamp(PAUSE_FACTOR * duration, PAUSE_MIN_NANOS, PAUSE_MAX_NANOS);
      } while (!closing.await(pause, TimeUnit.NANOSECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void retry() {
    synchronized (backlog) {
      backlog.tidy();
      reasons.keySet().removeIf(document -> Objects.equals(pending(document), 0L));
    }
    handover.giveAgain();
    long left = spool.size();
    while (left > 0 && closing.getCount() > 0 && backlog.handOver(handover, left)) {
      left -= Backlog.TOGETHER_MAX;
    }
  }

  /** Closes the spool, after the connection. */
  void close() {
    backlog.close(handover);
  }
}
