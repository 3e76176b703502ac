package io.starling.events;

import io.starling.administration.HistoryReader;
import io.starling.kit.log.LocalLog;
import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import io.starling.router.port.TopicPattern;
import io.starling.router.routing.Matches;
import io.starling.router.routing.PatternTable;
import io.starling.store.log.JournalEntry;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Computes an upper bound for what readers lose with a removed history: the events of their topics
 * from their position up to where their next history begins. An empty file {@code counted-NUMBER}
 * prevents counting them at every start.
 *
 * <p>Threads: one at a time; waits for the disk.
 *
 * @param readers lists the readers of a removed history
 * @param losses takes the count of each reader, and returns when it is saved
 */
record AbandonedBacklog(Readers readers, Consumer<List<Unread>> losses) {

  private static final String COUNTED = "counted-";

  /** Lists the readers that may have unread events in a removed history. */
  @FunctionalInterface
  interface Readers {
    List<Reader> of(TopicPattern history) throws IOException;
  }

  /**
   * A reader of a removed history.
   *
   * @param start where it was at the removal
   * @param successor the logs that this node has written for the history in which it continues
   */
  record Reader(HistoryReader identity, Start start, Collection<LocalLog> successor) {}

  /** Counts a reader's events from the first number to just before the end. */
  record Unread(HistoryReader reader, long first, long end, AtomicLong events) {

    private void take(long number) {
      if (first <= number && number < end) {
        events.incrementAndGet();
      }
    }
  }

  /** Counts in the logs that this node has written for a history. */
  void count(TopicPattern history, List<LocalLog> logs) throws IOException {
    for (LocalLog log : logs) {
      count(history, log);
    }
  }

  private void count(TopicPattern history, LocalLog log) throws IOException {
    long counted = log.markers(COUNTED).stream().mapToLong(Long::parseLong).max().orElse(0);
    long last = log.latest();
    List<Unread> all = new ArrayList<>();
    for (Reader reader : readers.of(history)) {
      long first =
          Math.max(firstUnread(reader.start, history, log), Math.max(counted + 1, log.first()));
      if (first <= last) {
        long end = firstIn(reader.successor, log, last + 1);
        all.add(new Unread(reader.identity, first, end, new AtomicLong()));
      }
    }
    if (!all.isEmpty()) {
      scan(log, all);
      losses.accept(all);
      log.addMarker(COUNTED + last);
    }
  }

  /**
   * A position of another history has no unread events here. One that names no history is
   * recognized by its sequences.
   */
  private static long firstUnread(Start start, TopicPattern history, LocalLog log)
      throws IOException {
    return switch (start) {
      case Start.After(Place place)
          when place.belongsTo(history) || place.has(log.sequence()) || place.numbers().isEmpty() ->
          new EventLog(log).next(place);
      case Start.After _, Start.Now _ -> Long.MAX_VALUE;
      case Start.Since(Instant time) -> log.firstSince(time.toEpochMilli());
      case Start.AfterPublication(long publication) -> log.numberOf(publication) + 1;
      case Start.Earliest _ -> 0;
    };
  }

  /** Returns the number in a log from which the next history has the events; at most the end. */
  private static long firstIn(Collection<LocalLog> successor, LocalLog log, long end)
      throws IOException {
    long first = end;
    for (LocalLog next : successor) {
      JournalEntry oldest = next.get(next.first());
      if (oldest != null) {
        long same = log.numberOf(oldest.id());
        first = Math.min(first, same > 0 ? same : log.firstSince(oldest.millis() + 1));
      }
    }
    return first;
  }

  private static void scan(LocalLog log, List<Unread> all) throws IOException {
    PatternTable<List<Unread>> byTopic = byTopic(all);
    long number = all.stream().mapToLong(Unread::first).min().orElseThrow();
    long end = all.stream().mapToLong(Unread::end).max().orElseThrow();
    while (number < end) {
      List<JournalEntry> page = log.page(number);
      for (JournalEntry stored : page) {
        Entry entry = EventReader.ofThread().read(stored);
        Matches<List<Unread>> matches = new Matches<>();
        if (entry != null) {
          byTopic.matchAll(entry.event().topic(), matches);
        }
        for (int i = 0; i < matches.size(); i++) {
          for (Unread unread : matches.get(i)) {
            unread.take(number);
          }
        }
        number++;
      }
      number += page.isEmpty() ? 1 : 0; // It has just expired.
    }
  }

  private static PatternTable<List<Unread>> byTopic(List<Unread> all) {
    PatternTable<List<Unread>> table = PatternTable.empty();
    for (Unread unread : all) {
      HistoryReader reader = unread.reader;
      List<Unread> same =
          Objects.requireNonNullElse(table.get(reader.match(), reader.topic()), new ArrayList<>());
      same.add(unread);
      table = table.put(reader.match(), reader.topic(), same);
    }
    return table;
  }
}
