package io.starling.kafka.out;

import io.starling.kafka.link.Connection;
import io.starling.kafka.link.Traffic;
import io.starling.kafka.link.Traffic.Count;
import io.starling.kafka.rule.OutgoingRule;
import io.starling.kafka.spool.RecordForm;
import io.starling.kafka.spool.Spool;
import io.starling.router.loop.GuardedWork;
import io.starling.router.port.MemoryHolder;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Producer;
import org.jspecify.annotations.Nullable;

/**
 * Writes events to Kafka over one connection, in arrival order.
 *
 * <pre>
 *   Kafka is there:  queue ----------------> Handover -> Kafka's producer
 *   Kafka is away:   queue -> Backlog (disk)
 *   Kafka is back:            Backlog -----> Handover -> Kafka's producer, and then the queue
 * </pre>
 *
 * <p>If a publisher waits and Kafka is slow, a {@link SpoolWorker} spools all unconfirmed events.
 * Those that the producer already has are not sent again, unless the node is killed. Acknowledged
 * events that Kafka refuses move to {@link RefusedRecords}.
 *
 * <p>Threads: {@link #admits} and {@link #add} are for all and never wait. Events leave the queue
 * under the writer's lock, which no thread holds while it waits for Kafka.
 */
final class Writer {

  /** The maximum size of the in-memory queue, in bytes. */
  private static final long QUEUE_MAX = 64 << 20;

  /** The bytes that are spooled with one sync. */
  private static final long TOGETHER_BYTES = 1 << 20;

  private static final long REST_MILLIS = 200;

  /** Without a rest, a busy publisher would wake the thread for each event. */
  private static final long GATHERING_MILLIS = 1;

  /** While Kafka works off a backlog, a longer queue goes to the disk before it refuses events. */
  private final long spillBytes;

  private final RecordMaker records;
  private final Function<String, Traffic> traffic;
  private final Spool spool;
  private final BooleanSupplier isRefusing;
  private final Pending pending = new Pending();
  private final Backlog backlog;
  private final Handover handover;
  private final RefusedRecords refused;
  private final LinkedBlockingQueue<Waiting> queue = new LinkedBlockingQueue<>();
  private final AtomicLong bytes = new AtomicLong();

  private final boolean dropsOldest;
  private final SpoolWorker<KafkaReceipt> overdue;

  /** The events that have left the queue, and that neither Kafka nor the disk has yet. */
  private final Deque<Made> unkept = new ArrayDeque<>();

  /** Whether both Kafka and the disk have refused the next event. */
  private volatile boolean isStuck;

  private volatile boolean isIdle;

  /** An event with its record. */
  private record Made(Waiting waiting, RecordForm form) {}

  private final Thread thread;
  private final CountDownLatch closing = new CountDownLatch(1);

  /**
   * Creates a writer and starts its threads.
   *
   * @param producers returns the connection's producer
   * @param records builds the records; the writer takes ownership
   * @param traffic the counters by document id
   * @param spool holds events during outages; the writer takes ownership
   * @param dropsOldest whether a full spool drops its oldest events instead of refusing new ones
   */
  Writer(
      Connection connection,
      Supplier<Producer<byte[], byte[]>> producers,
      RecordMaker records,
      Function<String, Traffic> traffic,
      Spool spool,
      boolean dropsOldest,
      BooleanSupplier isRefusing)
      throws IOException {
    this.isRefusing = isRefusing;
    this.spillBytes = Math.min(QUEUE_MAX, connection.budget().limit(MemoryHolder.KAFKA_QUEUES)) / 8;
    this.records = records;
    this.traffic = traffic;
    this.spool = spool;
    this.backlog = new Backlog(spool, pending, traffic, dropsOldest);
    this.refused =
        new RefusedRecords(
            connection,
            producers,
            traffic,
            spool.openNested(RefusedRecords.FOLDER),
            dropsOldest,
            closing);
    this.handover =
        new Handover(
            connection, producers, System::nanoTime, traffic, spool, pending, refused::add);
    this.dropsOldest = dropsOldest;
    this.overdue = new SpoolWorker<>(this::answerFromSpool, closing);
    this.thread =
        Thread.ofPlatform().daemon().name("kafka-write-" + connection.name()).start(this::run);
    overdue.start("kafka-spool-" + connection.name());
    refused.start(connection.name());
  }

  /** Returns whether there is room for an event of a rule, and counts the refusal if not. */
  boolean admits(OutgoingRule rule) {
    boolean hasRoom =
        !isRefusing.getAsBoolean()
            && bytes.get() < QUEUE_MAX
            && closing.getCount() > 0
            && !isStuck
            && backlog.hasRoom()
            && refused.admits(rule.document());
    if (!hasRoom) {
      traffic.apply(rule.document()).add(Count.REFUSED, 1);
    }
    return hasRoom;
  }

  void add(Waiting waiting) {
    bytes.addAndGet(waiting.bytes());
    pending.add(waiting.rule().document());
    queue.add(waiting);
    wake();
    KafkaReceipt receipt = waiting.receipt();
    if (receipt == null) {
      return;
    }
    if (handover.isLate() && !receipt.needsKafka()) {
      spoolFor(receipt);
    } else {
      receipt.whenOverdue(
          () -> {
            handover.markLate();
            spoolFor(receipt);
          });
    }
  }

  private void spoolFor(KafkaReceipt receipt) {
    receipt.limitWait();
    overdue.add(receipt);
  }

  private void wake() {
    if (isIdle) {
      isIdle = false;
      LockSupport.unpark(thread);
    }
  }

  /** Returns the size of the in-memory queue, in bytes. */
  long waitingBytes() {
    return bytes.get();
  }

  /** Returns how many events of a document Kafka has not confirmed; null if that is unknown. */
  @Nullable Long pending(String document) {
    Long waiting = backlog.pending(document);
    Long setAside = refused.pending(document);
    return waiting == null || setAside == null ? null : waiting + setAside;
  }

  RefusedRecords refused() {
    return refused;
  }

  /** Returns a lower bound, which is 0 only if Kafka has all events. The two counts overlap. */
  long unconfirmed() {
    return Math.max(pending.total(), spool.size()) + refused.spool().size();
  }

  /** Returns the events that are in the spool, or would be if the node stopped now. */
  long spooled() {
    return isAway() ? unconfirmed() : spool.size() + refused.spool().size();
  }

  /** Returns the disk space of events that wait for Kafka. */
  long spoolBytes() {
    return spool.bytes() + refused.spool().bytes();
  }

  /** Returns whether Kafka cannot be reached. */
  boolean isAway() {
    return handover.isAway();
  }

  /** Returns why Kafka takes no events; null if it does. */
  @Nullable String outage() {
    return handover.outage();
  }

  // ---------------------------------------------------------------------------- its thread

  private void run() {
    GuardedWork steps = new GuardedWork("kafka-write");
    AtomicLong rest = new AtomicLong();
    try {
      while (!closing.await(rest.get(), TimeUnit.MILLISECONDS)) {
        if (!steps.attempt(() -> rest.set(step()))) {
          rest.set(REST_MILLIS);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Writes the next events, and returns the milliseconds to pause before the next step. */
  private long step() {
    if (!backlog.isEmpty()) {
      boolean isGiven = backlog.handOver(handover);
      if (!isGiven || bytes.get() > spillBytes) {
        keepQueue(this::keepOrGiveUp);
      }
      if (!isGiven) {
        var _ = spool.unread(); // Counts ahead, so that the status has little to read.
      }
      return isGiven ? 0 : REST_MILLIS;
    }
    Made next = takeNext();
    if (next == null) {
      idle();
      return 0;
    }
    return !give(next) ? REST_MILLIS : queue.isEmpty() ? GATHERING_MILLIS : 0;
  }

  private void idle() {
    isIdle = true; // First, so that what is added after the check wakes the thread.
    if (queue.isEmpty() && backlog.isEmpty()) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(REST_MILLIS));
    }
    boolean isUndisturbed = isIdle;
    isIdle = false;
    if (isUndisturbed) {
      handover.giveAgain();
    }
  }

  /** Passes the next event to the handover, unless there is none or older ones are on disk. */
  private synchronized @Nullable Made takeNext() {
    if (!backlog.isEmpty()) {
      return null;
    }
    backlog.tidy();
    while (unkept.isEmpty() && !queue.isEmpty()) {
      unkept.addAll(make(queue.remove()));
    }
    Made next = unkept.poll();
    if (next != null) {
      handover.take(next.form, next.waiting.receipt());
    }
    return next;
  }

  /** Builds an event's record. A failure drops the event instead of ending the thread. */
  private List<Made> make(Waiting waiting) {
    try {
      return List.of(
          new Made(
              waiting,
              new RecordForm(
                  waiting.rule().document(),
                  records.record(waiting.rule(), waiting.event(), waiting.time()))));
    } catch (RuntimeException | Error unsound) {
      fail(waiting, unsound);
      return List.of();
    }
  }

  private void fail(Waiting waiting, Throwable unsound) {
    String reason =
        unsound instanceof Error ? unsound.toString() : String.valueOf(unsound.getMessage());
    trafficOf(waiting).failed(Count.SEND_ERRORS, reason);
    release(waiting);
    pending.remove(waiting.rule().document());
    waiting.fail(reason);
  }

  /** Hands over the event that was taken; false if neither Kafka nor the disk takes it. */
  private boolean give(Made taken) {
    boolean isGiven;
    try {
      isGiven = handover.giveTaken();
    } catch (RuntimeException | Error unsound) {
      discard(taken, unsound);
      return true;
    }
    return finish(taken, isGiven);
  }

  private synchronized void discard(Made taken, Throwable unsound) {
    Spool.Entry kept = handover.release();
    if (kept == null) {
      fail(taken.waiting, unsound);
    } else {
      leaveToBacklog(taken, kept);
    }
    isStuck = isStuck && !unkept.isEmpty();
  }

  private synchronized boolean finish(Made taken, boolean isGiven) {
    Spool.Entry kept = handover.release();
    if (isGiven) {
      release(taken.waiting);
    } else if (kept != null) {
      leaveToBacklog(taken, kept);
    } else {
      unkept.addFirst(taken);
      return keepOrGiveUp();
    }
    isStuck = isStuck && !unkept.isEmpty();
    return true;
  }

  /** For an event that was spooled while the producer was not taking it. */
  private void leaveToBacklog(Made taken, Spool.Entry kept) {
    release(taken.waiting);
    backlog.putBack(kept);
    spooled(taken.waiting, kept.number());
  }

  // ------------------------------------------------------------------------------ the disk

  /** Leaves the receipts in the batch if the disk does not take their events now. */
  private void answerFromSpool(List<KafkaReceipt> batch) {
    batch.removeIf(receipt -> receipt.outcome().isDone());
    if (!batch.isEmpty() && spoolAll()) {
      batch.forEach(receipt -> receipt.spooled("Kafka has not confirmed the event yet"));
      batch.clear();
    }
  }

  /**
   * Spools all unconfirmed events, and returns whether that succeeded. A Kafka that is only slow
   * may still accept them, so this neither fills the spool nor drops an event.
   */
  private synchronized boolean spoolAll() {
    if (closing.getCount() == 0
        || !(handover.isAway() || spool.hasRoomFor(handover.bytes() + bytes.get()))) {
      return false;
    }
    boolean isKept = backlog.add(List.of(), handover) && keepQueue(this::keep);
    wake();
    return isKept;
  }

  /** Moves the currently queued events to the spool, until a write fails. */
  private synchronized boolean keepQueue(BooleanSupplier keep) {
    int left = queue.size();
    boolean isKept = keep.getAsBoolean();
    while (isKept && left > 0) {
      for (long size = 0; left > 0 && size < TOGETHER_BYTES; left--) {
        Waiting next = queue.remove();
        size += next.bytes();
        unkept.addAll(make(next));
      }
      isKept = keep.getAsBoolean();
    }
    return isKept;
  }

  /** Like {@link #keep}, for events that Kafka does not take. Drops them, or refuses new ones. */
  private boolean keepOrGiveUp() {
    boolean isKept = keep();
    if (!isKept && dropsOldest) {
      unkept.forEach(made -> notSpooled(made.waiting));
      unkept.clear();
    }
    isStuck = !unkept.isEmpty();
    return !isStuck;
  }

  /** Moves the events that have left the queue to the disk; false if it does not take them now. */
  private boolean keep() {
    List<byte[]> entries = new ArrayList<>(unkept.size());
    for (Iterator<Made> events = unkept.iterator(); events.hasNext(); ) {
      Made made = events.next();
      try {
        entries.add(made.form.write());
      } catch (RuntimeException | Error unsound) {
        events.remove();
        fail(made.waiting, unsound);
      }
    }
    synchronized (backlog) { // No entry is read before the backlog has its receipt.
      if (!entries.isEmpty() && !backlog.add(entries, handover)) {
        return false;
      }
      long number = spool.last() - unkept.size();
      for (Made made = unkept.poll(); made != null; made = unkept.poll()) {
        release(made.waiting);
        pending.remove(made.form.document());
        spooled(made.waiting, ++number);
      }
    }
    isStuck = false;
    return true;
  }

  private void spooled(Waiting waiting, long number) {
    trafficOf(waiting).add(Count.SPOOLED, 1);
    KafkaReceipt receipt = waiting.receipt();
    if (receipt != null && receipt.needsKafka() && !handover.isAway()) {
      backlog.await(number, receipt);
    } else if (receipt != null) {
      receipt.spooled(Backlog.UNREACHABLE);
    }
  }

  private void release(Waiting waiting) {
    bytes.addAndGet(-waiting.bytes());
    waiting.memory().release();
  }

  private void notSpooled(Waiting waiting) {
    release(waiting);
    pending.remove(waiting.rule().document());
    trafficOf(waiting).notSpooled();
    waiting.fail("Kafka is unreachable, and the event cannot be written to disk");
  }

  private Traffic trafficOf(Waiting waiting) {
    return traffic.apply(waiting.rule().document());
  }

  /** Stops accepting events, and spools the queue. The connection is closed next. */
  void end() {
    closing.countDown();
    wake();
    try {
      thread.join(5_000);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    keepRest();
    handover.end();
  }

  private synchronized void keepRest() {
    keepQueue(this::keepOrGiveUp);
    unkept.forEach(made -> notSpooled(made.waiting));
    unkept.clear();
    while (!queue.isEmpty()) {
      notSpooled(queue.remove());
    }
  }

  /** Spools the records that Kafka has not confirmed, for the next start. */
  synchronized void keepMissing() {
    backlog.close(handover);
    refused.close();
  }
}
