package io.starling.kafka.out;

import io.starling.kafka.link.Connection;
import io.starling.kafka.link.RecordSize;
import io.starling.kafka.link.Traffic;
import io.starling.kafka.link.Traffic.Count;
import io.starling.kafka.out.RefusedRecords.Refusal;
import io.starling.kafka.out.Sender.Outcome;
import io.starling.kafka.spool.RecordForm;
import io.starling.kafka.spool.Spool;
import io.starling.kit.outbox.Outbox;
import io.starling.kit.outbox.Outbox.Entry;
import io.starling.kit.outbox.Pacing;
import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands records to the producer of a connection, and keeps them in an {@link Outbox} until Kafka
 * has confirmed them. If the producer ends without a record, the next producer gets it. Records for
 * a topic that may exist soon are held, while those for other topics continue. A refused record is
 * dropped only if its publisher learns of that, or if it was neither acknowledged nor spooled.
 *
 * <p>Threads: only the writer's thread gives records, and Kafka confirms them on another. {@link
 * #take}, {@link #release} and {@link #keep} need the writer's lock.
 */
final class Handover {

  private static final Logger LOG = LoggerFactory.getLogger(Handover.class);
  private static final long PATIENCE_NANOS = Duration.ofSeconds(1).toNanos();

  /** Further records wait on disk while the outbox is larger than this. */
  private static final long BYTES_MAX = 8 << 20;

  /** The producer batches, paces and retries by itself, so the window is unlimited. */
  private static final Pacing PACING =
      new Pacing(Integer.MAX_VALUE, Integer.MAX_VALUE, Duration.ofSeconds(30));

  /**
   * A record that was handed over.
   *
   * @param kept its entry in the spool; null while it is only in memory
   * @param receipt null if no publisher is known to wait
   */
  private record Given(
      RecordForm form,
      AtomicReference<Spool.@Nullable Entry> kept,
      AtomicBoolean isSettled,
      @Nullable KafkaReceipt receipt) {

    Given(RecordForm form, Spool.@Nullable Entry kept, @Nullable KafkaReceipt receipt) {
      this(form, new AtomicReference<>(kept), new AtomicBoolean(), receipt);
    }

    int valueSize() {
      return RecordSize.length(form.made().value());
    }

    /** Returns the time since its event was published. */
    long ageMillis() {
      Long published = form.made().timestamp();
      return published == null ? 0 : Math.max(0, System.currentTimeMillis() - published);
    }

    long memory() {
      return RecordSize.of(form.made().key(), form.made().value(), form.made().headers());
    }
  }

  private final Connection connection;
  private final Supplier<Producer<byte[], byte[]>> producers;
  private final Function<String, Traffic> traffic;
  private final Spool spool;
  private final Pending pending;
  private final Consumer<Refusal> refused;
  private final Outbox<Given, Void> outbox;

  private final Sender sender;
  private final Set<String> reasons = new HashSet<>();

  /** The records that wait for their topic, by topic. */
  private final Map<String, Queue<Entry<Given>>> held = new HashMap<>();

  /** The record that the writer is sending. It is in the outbox for only part of that time. */
  private volatile @Nullable Given inHand;

  /** Whether a record was taken since all were last written to disk. */
  private boolean hasUnkept;

  private volatile boolean isLate;
  private volatile boolean isAway;
  private volatile String awayReason = Connection.NO_ANSWER;
  private volatile boolean hasEnded;

  Handover(
      Connection connection,
      Supplier<Producer<byte[], byte[]>> producers,
      LongSupplier nanoTime,
      Function<String, Traffic> traffic,
      Spool spool,
      Pending pending,
      Consumer<Refusal> refused) {
    this.connection = connection;
    this.producers = producers;
    this.traffic = traffic;
    this.spool = spool;
    this.pending = pending;
    this.refused = refused;
    this.outbox = new Outbox<>(PACING, nanoTime, new Random());
    this.sender = new Sender(nanoTime, connection::discard);
  }

  /** The producer still takes records for a while after its brokers have stopped answering. */
  boolean isAway() {
    return isAway || outbox.isSilent();
  }

  /** Returns why Kafka is unavailable; null if it is available. */
  @Nullable String outage() {
    if (!isAway()) {
      return null;
    }
    Throwable login = sender.loginFailure();
    return login != null ? connection.describe(login) : awayReason;
  }

  /** Notes that a publisher has waited too long for Kafka. */
  void markLate() {
    isLate = true;
  }

  /** Returns whether Kafka has answered nothing in time since {@link #markLate}. */
  boolean isLate() {
    return isLate;
  }

  /** Returns the size of the records that Kafka has not confirmed. */
  long bytes() {
    return outbox.bytes();
  }

  /** Holds a record that exists only in memory, so that {@link #keep} includes it. */
  void take(RecordForm form, @Nullable KafkaReceipt receipt) {
    inHand = new Given(form, null, receipt);
    hasUnkept = true;
  }

  /** Sends the record that was taken; false if Kafka is unavailable. */
  boolean giveTaken() {
    return give(Objects.requireNonNull(inHand));
  }

  /** Ends what {@link #take} began, and returns the record's entry if it was spooled since. */
  Spool.@Nullable Entry release() {
    Given taken = Objects.requireNonNull(inHand);
    inHand = null;
    return taken.kept().get();
  }

  /** Sends a spooled record, which stays on disk until confirmed; false if Kafka is unavailable. */
  boolean give(Spool.Entry entry, @Nullable KafkaReceipt receipt) {
    return give(new Given(RecordForm.read(entry.bytes()), entry, receipt));
  }

  private boolean give(Given next) {
    Producer<byte[], byte[]> producer = producer();
    if (producer == null) {
      return false;
    }
    sender.watch();
    boolean isGiven = giveAgain(producer) && awaitRoom() && giveNew(producer, next);
    setAway(!isGiven, sender.cause());
    return isGiven;
  }

  private synchronized boolean awaitRoom() {
    long end = System.nanoTime() + PATIENCE_NANOS;
    try {
      while (outbox.bytes() > BYTES_MAX && !isAway && !hasEnded && end - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return outbox.bytes() <= BYTES_MAX;
  }

  private boolean giveNew(Producer<byte[], byte[]> producer, Given next) {
    Entry<Given> entry = Objects.requireNonNull(outbox.add(next, next.memory(), null));
    if (send(producer, entry)) {
      return true;
    }
    outbox.done(entry); // The caller spools it.
    return false;
  }

  /** Resends returned and held records, even if no new record arrives. */
  void giveAgain() {
    sender.watch();
    Producer<byte[], byte[]> producer = outbox.hasQueued() || !held.isEmpty() ? producer() : null;
    if (producer != null) {
      setAway(!giveAgain(producer), sender.cause());
    }
  }

  /** Returns the producer, or null if it cannot be created now. */
  private @Nullable Producer<byte[], byte[]> producer() {
    try {
      return producers.get();
    } catch (KafkaException none) {
      setAway(true, none);
      return null;
    }
  }

  /**
   * Resends the records that a closed producer returned, and then the held ones, which are newer.
   * This keeps the order, because a producer is replaced only after it has returned all its
   * records.
   */
  private boolean giveAgain(Producer<byte[], byte[]> producer) {
    for (Entry<Given> next = outbox.next(); next != null; next = outbox.next()) {
      if (!send(producer, next)) {
        outbox.retry(next, Duration.ZERO, null);
        return false;
      }
    }
    if (outbox.hasQueued()) {
      return false; // More records may be returned.
    }
    for (String topic : List.copyOf(held.keySet())) {
      if (!sender.isEarly(topic) && !giveHeld(producer, topic)) {
        return false;
      }
    }
    return true;
  }

  /** Sends as many of a topic's held records as possible; false if Kafka is unavailable. */
  private boolean giveHeld(Producer<byte[], byte[]> producer, String topic) {
    Queue<Entry<Given>> waiting = Objects.requireNonNull(held.get(topic));
    for (Entry<Given> next = waiting.poll(); next != null; next = waiting.poll()) {
      Outcome outcome = attempt(producer, next);
      if (outcome != Outcome.DONE) {
        hold(next);
        return outcome == Outcome.EARLY;
      }
    }
    held.remove(topic);
    return true;
  }

  private void hold(Entry<Given> entry) {
    outbox.hold(entry);
    held.computeIfAbsent(
            topic(entry), _ -> new PriorityQueue<>(Comparator.comparingLong(Entry::number)))
        .add(entry);
  }

  private static String topic(Entry<Given> entry) {
    return entry.message().form().made().topic();
  }

  /** Sends a record, or queues it after its topic's held records; false if Kafka is unavailable. */
  private boolean send(Producer<byte[], byte[]> producer, Entry<Given> next) {
    if (held.containsKey(topic(next))) {
      hold(next);
      return true;
    }
    Outcome outcome = attempt(producer, next);
    if (outcome == Outcome.EARLY) {
      hold(next);
      LOG.atWarn()
          .addKeyValue("connection", connection.name())
          .addKeyValue("error", FailureText.of(sender.cause()))
          .log("a Kafka topic is not available yet, so its events wait");
    }
    return outcome != Outcome.AWAY;
  }

  private Outcome attempt(Producer<byte[], byte[]> producer, Entry<Given> entry) {
    Given next = entry.message();
    Traffic counted = traffic.apply(next.form().document());
    outbox.send(entry);
    return sender.send(
        producer,
        next.form().made(),
        new Sender.Fate() {
          @Override
          public void arrived() {
            counted.add(Count.SENT, 1);
            counted.add(Count.SENT_BYTES, next.valueSize());
            counted.add(Count.SENT_MILLIS, next.ageMillis());
            counted.refusedTopics().remove(topic(entry));
            settle(entry);
          }

          @Override
          public void topicRefused(String reason) {
            counted.refusedTopics().add(topic(entry), reason);
          }

          @Override
          public void failed(String reason) {
            refuse(entry, counted, reason);
          }

          @Override
          public void cameBack() {
            outbox.retry(entry, Duration.ZERO, null);
          }
        });
  }

  private void refuse(Entry<Given> entry, Traffic counted, String reason) {
    Given next = entry.message();
    KafkaReceipt receipt = next.receipt();
    boolean isOwed = receipt == null ? next.kept().get() != null : !receipt.reject(reason);
    if (isOwed) {
      outbox.hold(entry);
      refused.accept(new Refusal(next.form(), reason, () -> settle(entry)));
    } else {
      counted.failed(Count.SEND_ERRORS, reason);
      settle(entry);
    }
  }

  /** Removes a record that Kafka or another spool has, or that is dropped. */
  private void settle(Entry<Given> entry) {
    Given next = entry.message();
    synchronized (this) {
      outbox.done(entry);
      notifyAll();
    }
    if (isLate && next.ageMillis() < KafkaReceipt.ROUND_TRIP_MAX.toMillis()) {
      isLate = false;
    }
    next.isSettled().set(true);
    pending.remove(next.form().document());
    Spool.Entry kept = next.kept().get();
    if (kept != null) {
      spool.confirm(kept);
    }
    KafkaReceipt receipt = next.receipt();
    if (receipt != null) {
      receipt.settle(null);
    }
  }

  /** Updates the outage state. Each reason is logged once per outage. */
  private void setAway(boolean away, @Nullable Throwable cause) {
    if (away) {
      isAway = true;
      String reason =
          cause == null ? "Kafka is not acknowledging events" : connection.describe(cause);
      awayReason =
          cause == null || cause instanceof TimeoutException ? Connection.NO_ANSWER : reason;
      if (reasons.add(reason)) {
        LOG.atWarn()
            .addKeyValue("connection", connection.name())
            .addKeyValue("error", reason)
            .log("Kafka is not accepting events; they are spooled to disk");
      }
    } else if (isAway) {
      isAway = false;
      awayReason = Connection.NO_ANSWER;
      reasons.clear();
      LOG.atWarn()
          .addKeyValue("connection", connection.name())
          .log("Kafka is accepting events again");
    }
  }

  /** Stops waiting for room in the outbox, because the producer is closing. */
  void end() {
    hasEnded = true;
  }

  /**
   * Spools the records that are only in memory. To keep the order, all spooled records must have
   * been handed over before them.
   */
  void keep() throws IOException {
    List<Given> missing = hasUnkept ? onlyInMemory() : List.of();
    if (!missing.isEmpty()) {
      List<Spool.Entry> kept =
          spool.appendRead(missing.stream().map(it -> it.form().write()).toList());
      for (int i = 0; i < kept.size(); i++) {
        missing.get(i).kept().set(kept.get(i));
        if (missing.get(i).isSettled().get()) { // Confirmed during the write.
          spool.confirm(kept.get(i));
        }
      }
    }
    hasUnkept = false;
  }

  /** Counts the records that are only in memory as lost, when the producer has ended. */
  void abandon() {
    onlyInMemory().forEach(it -> traffic.apply(it.form().document()).notSpooled());
  }

  @SuppressWarnings("ReferenceEquality") // The record in hand can also be in the outbox.
  private List<Given> onlyInMemory() {
    Given taken = inHand;
    return Stream.concat(
            outbox.entries().stream().map(Entry::message).filter(it -> it != taken),
            Stream.ofNullable(taken))
        .filter(it -> it.kept().get() == null && !it.isSettled().get())
        .toList();
  }
}
