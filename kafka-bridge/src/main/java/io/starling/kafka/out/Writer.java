package io.starling.kafka.out;

import io.starling.kafka.link.Connection;
import io.starling.kafka.link.Traffic;
import io.starling.kafka.link.Traffic.Count;
import io.starling.kafka.out.Backlog.Added;
import io.starling.kafka.rule.OutgoingRule;
import io.starling.kafka.spool.RecordForm;
import io.starling.kafka.spool.Spool;
import io.starling.router.loop.GuardedWork;
import io.starling.router.port.MemoryHolder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes events to Kafka over one connection, in the order in which they came.
 *
 * <pre>
 *   Kafka is there:  queue ----------------> Handover -> Kafka's producer
 *   Kafka is away:   queue -> Backlog (disk)
 *   Kafka is back:            Backlog -----> Handover -> Kafka's producer, and then the queue
 * </pre>
 *
 * <p>Threads: {@link #admits} and {@link #add} are for all and never wait; a thread of its own
 * makes the records.
 */
final class Writer {

  /** What may wait for the thread. */
  private static final long QUEUE_MAX = 64 << 20;

  /** What goes to the disk together, which is waited for once. */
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
  private final LinkedBlockingQueue<Waiting> queue = new LinkedBlockingQueue<>();
  private final AtomicLong bytes = new AtomicLong();

  /** The events that neither Kafka nor the disk takes: they are the next ones. */
  private volatile List<Made> unkept = List.of();

  /** An event with its record. */
  private record Made(Waiting waiting, RecordForm form) {}

  private final Thread thread;
  private final CountDownLatch closing = new CountDownLatch(1);

  /**
   * Makes a writer and starts its thread.
   *
   * @param records makes records, and belongs to this writer then
   * @param traffic counts, by the ids of documents
   * @param spool for what waits while Kafka is away, and belongs to this writer then
   * @param dropsOldest whether a full spool loses its oldest events, and does not refuse new ones
   */
  Writer(
      Connection connection,
      RecordMaker records,
      Function<String, Traffic> traffic,
      Spool spool,
      boolean dropsOldest,
      BooleanSupplier isRefusing) {
    this.isRefusing = isRefusing;
    this.spillBytes = Math.min(QUEUE_MAX, connection.budget().limit(MemoryHolder.KAFKA_QUEUES)) / 8;
    this.records = records;
    this.traffic = traffic;
    this.spool = spool;
    this.backlog = new Backlog(spool, pending, traffic, dropsOldest);
    this.handover =
        new Handover(connection, connection::producer, System::nanoTime, traffic, spool, pending);
    this.thread =
        Thread.ofPlatform().daemon().name("kafka-write-" + connection.name()).start(this::run);
  }

  /** Returns whether there is room for an event of a rule, and counts the refusal if not. */
  boolean admits(OutgoingRule rule) {
    boolean hasRoom =
        !isRefusing.getAsBoolean()
            && bytes.get() < QUEUE_MAX
            && closing.getCount() > 0
            && unkept.isEmpty()
            && backlog.hasRoom();
    if (!hasRoom) {
      traffic.apply(rule.document()).add(Count.REFUSED, 1);
    }
    return hasRoom;
  }

  void add(Waiting waiting) {
    bytes.addAndGet(waiting.bytes());
    pending.add(waiting.rule().document());
    queue.add(waiting);
  }

  /** Returns the memory of events that wait for the thread. */
  long waitingBytes() {
    return bytes.get();
  }

  /** Returns how many events of a document Kafka has not confirmed; null if that is unknown. */
  @Nullable Long pending(String document) {
    Map<String, Long> unread = spool.unread();
    return unread == null ? null : unread.getOrDefault(document, 0L) + pending.of(document);
  }

  /** Returns a lower bound, which is 0 only if Kafka has all events. The two counts overlap. */
  long unconfirmed() {
    return Math.max(pending.total(), spool.size());
  }

  /** Returns the events that are in the spool, or would be if the node stopped now. */
  long spooled() {
    return isAway() ? unconfirmed() : spool.size();
  }

  /** Returns the disk space of events that wait for Kafka. */
  long spoolBytes() {
    return backlog.bytes();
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

  /** Writes some of what waits, and returns how many milliseconds to rest before the next time. */
  private long step() throws InterruptedException {
    if (!backlog.isEmpty()) {
      boolean isGiven = backlog.handOver(handover);
      if (!isGiven || bytes.get() > spillBytes) {
        keepQueue();
      }
      if (!isGiven) {
        var _ = spool.unread(); // Counts ahead, so that the status has little to read.
      }
      return isGiven ? 0 : REST_MILLIS;
    }
    backlog.tidy();
    List<Made> next = unkept;
    if (next.isEmpty()) {
      Waiting waiting = queue.poll(REST_MILLIS, TimeUnit.MILLISECONDS);
      if (waiting == null) {
        handover.giveAgain();
        return 0;
      }
      next = make(waiting);
    }
    return !keep(give(next)) ? REST_MILLIS : queue.isEmpty() ? GATHERING_MILLIS : 0;
  }

  /** Makes the record of an event; none when it is unsound, which does not end the thread. */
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
    waiting.tell(reason);
  }

  /** Hands over records, and returns those that Kafka does not take now. */
  private List<Made> give(List<Made> next) {
    for (int i = 0; i < next.size(); i++) {
      Made made = next.get(i);
      try {
        if (!handover.give(made.form, made.waiting.answer())) {
          return next.subList(i, next.size());
        }
        release(made.waiting);
      } catch (RuntimeException | Error unsound) {
        fail(made.waiting, unsound);
      }
    }
    return List.of();
  }

  /** Moves all that waits in memory to the disk, as far as that takes it. */
  private void keepQueue() {
    boolean isKept = keep(unkept);
    while (isKept && !queue.isEmpty()) {
      isKept = keep(gather());
    }
  }

  private List<Made> gather() {
    List<Made> gathered = new ArrayList<>();
    long size = 0;
    for (Waiting next = queue.poll(); next != null; next = queue.poll()) {
      gathered.addAll(make(next));
      size += next.bytes();
      if (size >= TOGETHER_BYTES) {
        break;
      }
    }
    return gathered;
  }

  /** Queues events on disk; false when that does not take them now. */
  private boolean keep(List<Made> events) {
    List<Made> sound = new ArrayList<>(events.size());
    List<byte[]> entries = new ArrayList<>(events.size());
    for (Made made : events) {
      try {
        entries.add(made.form.write());
        sound.add(made);
      } catch (RuntimeException | Error unsound) {
        fail(made.waiting, unsound);
      }
    }
    Added added = sound.isEmpty() ? Added.KEPT : backlog.add(entries, handover);
    if (added == Added.REFUSED) {
      unkept = sound;
      return false;
    }
    unkept = List.of();
    for (Made made : sound) {
      release(made.waiting);
      pending.remove(made.form.document());
      if (added == Added.KEPT) {
        trafficOf(made.waiting).add(Count.SPOOLED, 1);
        made.waiting.tellOfDelay();
      } else {
        notSpooled(made.waiting);
      }
    }
    return true;
  }

  private void release(Waiting waiting) {
    bytes.addAndGet(-waiting.bytes());
    waiting.memory().release();
  }

  private void notSpooled(Waiting waiting) {
    trafficOf(waiting).notSpooled();
    waiting.tell("Kafka is unreachable, and the event cannot be written to disk");
  }

  private Traffic trafficOf(Waiting waiting) {
    return traffic.apply(waiting.rule().document());
  }

  /** Takes nothing any more, and hands over what it has. The connection is closed next. */
  void end() {
    closing.countDown();
    try {
      thread.join(5_000);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    keepQueue();
    for (Waiting lost :
        Stream.concat(unkept.stream().map(Made::waiting), queue.stream()).toList()) {
      release(lost);
      notSpooled(lost);
    }
    handover.end();
  }

  /** Keeps what Kafka did not take on disk for the next start. */
  void keepMissing() {
    backlog.close(handover);
  }
}
