package io.starling.events;

import io.starling.store.log.JournalEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;

/**
 * Stores the pages that other nodes send in the order of their arrival, for each sequence. Pages
 * that continue each other and arrive during a sync share the next one.
 *
 * <p>Threads: safe for all.
 */
final class ReplicaInbox {

  /** Stores a page, and returns the answer for its sender. Does not throw. */
  @FunctionalInterface
  interface Store {

    long store(CopyPage page, long generation);
  }

  private record Arrival(CopyPage page, long generation, LongConsumer then) {

    boolean isContinuedBy(Arrival next) {
      return generation == next.generation
          && !page.isOfRepair()
          && !next.page.isOfRepair()
          && !page.events().isEmpty()
          && !next.page.events().isEmpty()
          && page.first() + page.events().size() == next.page.first();
    }
  }

  private final Executor writers;
  private final Store store;

  /** Has an entry for each sequence that is being written. */
  private final Map<Long, Deque<Arrival>> waiting = new HashMap<>();

  ReplicaInbox(Executor writers, Store store) {
    this.writers = writers;
    this.store = store;
  }

  /** Queues a page; {@code then} takes the answer. */
  synchronized void add(CopyPage page, long generation, LongConsumer then) {
    long sequence = page.sequence();
    if (!waiting.containsKey(sequence)) {
      writers.execute(() -> write(sequence));
    }
    waiting
        .computeIfAbsent(sequence, _ -> new ArrayDeque<>())
        .add(new Arrival(page, generation, then));
  }

  private void write(long sequence) {
    List<Arrival> batch = take(sequence);
    try {
      long answer = store.store(joined(batch), batch.getFirst().generation);
      batch.forEach(arrival -> arrival.then.accept(answer));
    } finally {
      continueWith(sequence);
    }
  }

  private synchronized List<Arrival> take(long sequence) {
    Deque<Arrival> queue = Objects.requireNonNull(waiting.get(sequence));
    List<Arrival> batch = new ArrayList<>(List.of(queue.remove()));
    while (!queue.isEmpty() && batch.getLast().isContinuedBy(queue.getFirst())) {
      batch.add(queue.remove());
    }
    return batch;
  }

  private synchronized void continueWith(long sequence) {
    if (Objects.requireNonNull(waiting.get(sequence)).isEmpty()) {
      waiting.remove(sequence);
    } else {
      writers.execute(() -> write(sequence));
    }
  }

  private static CopyPage joined(List<Arrival> batch) {
    CopyPage first = batch.getFirst().page;
    if (batch.size() == 1) {
      return first;
    }
    List<JournalEntry> events = new ArrayList<>();
    batch.forEach(arrival -> events.addAll(arrival.page.events()));
    return new CopyPage(first.sequence(), first.oldest(), first.latest(), first.first(), events);
  }
}
