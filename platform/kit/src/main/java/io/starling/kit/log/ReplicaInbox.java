package io.starling.kit.log;

import io.starling.store.log.JournalEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Stores the batches that other nodes send, in the order of their arrival for each sequence.
 * Batches that continue each other and arrive during a sync share the next one.
 *
 * <p>Threads: safe for all; never waits.
 */
final class ReplicaInbox {

  private static final Logger LOG = LoggerFactory.getLogger(ReplicaInbox.class);

  private record Arrival(ReplicationBatch batch, long generation, LongConsumer answer) {

    boolean isContinuedBy(Arrival next) {
      return generation == next.generation
          && hasNewEntries()
          && next.hasNewEntries()
          && batch.end() == next.batch.first();
    }

    private boolean hasNewEntries() {
      return batch.isFromOrigin() && !batch.entries().isEmpty();
    }
  }

  private final LogContext context;
  private final LogUser<?> user;
  private final Scrubber scrubber;
  private final KnownHolders holders;

  /** Takes the own sequence if another node has other entries under its numbers. */
  private final Consumer<LocalLog> onOutdated;

  /** Has a queue for each sequence that is being written. */
  private final Map<Long, Deque<Arrival>> waiting = new HashMap<>();

  /** Written under the lock. */
  private volatile KnownWriters writers = KnownWriters.none();

  ReplicaInbox(
      LogContext context,
      LogUser<?> user,
      Scrubber scrubber,
      KnownHolders holders,
      Consumer<LocalLog> onOutdated) {
    this.onOutdated = onOutdated;
    this.context = context;
    this.user = user;
    this.scrubber = scrubber;
    this.holders = holders;
  }

  KnownWriters writers() {
    return writers;
  }

  /** See {@link ReplicatedLog#receive}. */
  void receive(String sender, long generation, ByteBuffer message, LongConsumer answer) {
    if (!writers.names().contains(sender) && ReplicationBatch.isFromWriter(message)) {
      addWriter(sender); // Even if the message is refused.
    }
    LogHost host = context.host();
    // A full node still answers questions, or others could not know what to repair.
    long bytes = ReplicationBatch.isRepairQuestion(message) ? 0 : message.remaining();
    if (host.isLeaving() || (bytes > 0 && !host.reserveReceived(bytes))) {
      answer.accept(LogNetwork.REFUSED);
      return;
    }
    ReplicationBatch batch;
    try {
      batch = ReplicationBatch.decode(message);
    } catch (RuntimeException malformed) {
      host.releaseReceived(bytes);
      answer.accept(refusal(malformed));
      return;
    }
    LongConsumer finish =
        last -> {
          host.releaseReceived(bytes);
          if (last > 0 && batch.isFromOrigin()) {
            holders.add(batch.sequence(), sender);
          }
          answer.accept(host.isLeaving() ? LogNetwork.REFUSED : last);
        };
    enqueue(batch.sequence(), new Arrival(batch, generation, finish));
  }

  private void addWriter(String name) {
    KnownWriters before;
    synchronized (this) {
      before = writers;
      writers = before.with(name);
    }
    before.next().complete(null);
  }

  private synchronized void enqueue(long sequence, Arrival arrival) {
    if (!waiting.containsKey(sequence)) {
      context.scheduler().write(() -> write(sequence));
    }
    waiting.computeIfAbsent(sequence, _ -> new ArrayDeque<>()).add(arrival);
  }

  private void write(long sequence) {
    List<Arrival> arrivals = take(sequence);
    try {
      long answer = store(joined(arrivals), arrivals.getFirst().generation);
      arrivals.forEach(arrival -> arrival.answer.accept(answer));
    } finally {
      continueWith(sequence);
    }
  }

  private synchronized List<Arrival> take(long sequence) {
    Deque<Arrival> queue = Objects.requireNonNull(waiting.get(sequence));
    List<Arrival> arrivals = new ArrayList<>(List.of(queue.remove()));
    while (!queue.isEmpty() && arrivals.getLast().isContinuedBy(queue.getFirst())) {
      arrivals.add(queue.remove());
    }
    return arrivals;
  }

  private synchronized void continueWith(long sequence) {
    if (Objects.requireNonNull(waiting.get(sequence)).isEmpty()) {
      waiting.remove(sequence);
    } else {
      context.scheduler().write(() -> write(sequence));
    }
  }

  private static ReplicationBatch joined(List<Arrival> arrivals) {
    ReplicationBatch first = arrivals.getFirst().batch;
    if (arrivals.size() == 1) {
      return first;
    }
    List<JournalEntry> all = new ArrayList<>();
    arrivals.forEach(arrival -> all.addAll(arrival.batch.entries()));
    return new ReplicationBatch(
        first.sequence(), first.oldest(), first.latest(), first.first(), all);
  }

  /** Returns the answer for the sender. */
  private long store(ReplicationBatch batch, long generation) {
    try {
      if (batch.isAboutDamage()) {
        scrubber.handle(batch, generation);
        return 0;
      }
      user.receiving(batch);
      long last = context.replicas().store(batch, generation);
      if (last >= batch.end() - 1) {
        user.received(batch);
      } else if (last == ReplicationBatch.DIVERGED) {
        context
            .local()
            .ownIfOpen()
            .filter(own -> own.sequence() == batch.sequence())
            .ifPresent(onOutdated);
      }
      return last;
    } catch (IOException | RuntimeException | OutOfMemoryError failure) {
      return refusal(failure);
    }
  }

  private long refusal(Throwable cause) {
    context.report(
        LOG, Level.WARN, cause, "cannot write replicas of another node's durable events");
    return LogNetwork.REFUSED;
  }
}
