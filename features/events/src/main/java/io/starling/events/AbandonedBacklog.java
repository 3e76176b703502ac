package io.starling.events;

import io.starling.administration.HistoryReader;
import io.starling.router.history.api.EventHistory.Entry;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.router.port.TopicPattern;
import io.starling.router.routing.Matches;
import io.starling.router.routing.PatternTable;
import io.starling.store.log.JournalEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Counts the unread events in the log of a removed history that their readers will not find in
 * another history. An empty file {@code counted-NUMBER} prevents counting them at every start.
 *
 * <p>Threads: one at a time; waits for the disk.
 *
 * @param readers supplies each with the last position that this node knew before the removal
 * @param saved finds where a reader left a history, according to any node
 * @param losses takes the count of each reader, and returns when it is saved
 */
record AbandonedBacklog(
    Function<TopicPattern, List<HistoryReader>> readers,
    BiFunction<HistoryReader, TopicPattern, @Nullable Place> saved,
    Successors successors,
    Consumer<List<Map.Entry<HistoryReader, Long>>> losses) {

  private static final String COUNTED = "counted-";

  /** Finds the logs that this node has written for the history in which a reader continues. */
  @FunctionalInterface
  interface Successors {

    Collection<EventLog> of(HistoryReader reader) throws IOException;
  }

  /** The count of one reader. */
  private static final class Tally {

    private final HistoryReader reader;
    private final boolean isAtOwnPosition;
    private final long first;
    private final Collection<EventLog> successor;
    private long events;

    Tally(
        HistoryReader reader, boolean isAtOwnPosition, long first, Collection<EventLog> successor) {
      this.reader = reader;
      this.isAtOwnPosition = isAtOwnPosition;
      this.first = first;
      this.successor = successor;
    }

    void take(PlacedEvent event) throws IOException {
      boolean isProcessed = isAtOwnPosition && reader.hasProcessed(event);
      if (event.number() >= first && !isProcessed && !isInSuccessor(event)) {
        events++;
      }
    }

    /** A history has all events from its oldest one on. */
    private boolean isInSuccessor(PlacedEvent event) throws IOException {
      for (EventLog log : successor) {
        long oldest = log.times().stream().findFirst().orElse(Long.MAX_VALUE);
        if (event.unixMillis() > oldest
            || (event.unixMillis() == oldest && log.number(event.event().id()) != 0)) {
          return true;
        }
      }
      return false;
    }
  }

  /** Counts in the logs of a history, which are given by their folders. */
  void count(TopicPattern history, Map<Path, EventLog> logs) throws IOException {
    for (Map.Entry<Path, EventLog> log : logs.entrySet()) {
      count(history, log.getValue(), log.getKey());
    }
  }

  private void count(TopicPattern history, EventLog log, Path folder) throws IOException {
    long counted =
        HistoryFolders.behind(COUNTED, folder).stream().mapToLong(Long::parseLong).max().orElse(0);
    long last = log.latest();
    List<Tally> tallies = new ArrayList<>();
    for (HistoryReader reader : readers.apply(history)) {
      Place left =
          reader.start() instanceof Start.After(Place own) && own.belongsTo(history)
              ? null
              : saved.apply(reader, history);
      long unread =
          firstUnread(left == null ? reader.start() : new Start.After(left), history, log);
      long first = Math.max(unread, Math.max(counted + 1, log.first()));
      if (first <= last) {
        tallies.add(new Tally(reader, left == null, first, successors.of(reader)));
      }
    }
    if (!tallies.isEmpty()) {
      scan(log, tallies, last);
      losses.accept(tallies.stream().map(tally -> Map.entry(tally.reader, tally.events)).toList());
      Files.createFile(folder.resolve(COUNTED + last));
    }
  }

  /**
   * A position of another history has no unread events here. One of an older release names none.
   */
  private static long firstUnread(Start start, TopicPattern history, EventLog log)
      throws IOException {
    return switch (start) {
      case Start.After(Place place)
          when place.belongsTo(history) || place.has(log.sequence()) || place.numbers().isEmpty() ->
          log.next(place);
      case Start.After _, Start.Now _ -> Long.MAX_VALUE;
      case Start.Since(Instant time) -> log.firstSince(time.toEpochMilli());
      case Start.AfterPublication(long publication) -> log.number(publication) + 1;
      case Start.Earliest _ -> 0;
    };
  }

  private static void scan(EventLog log, List<Tally> tallies, long last) throws IOException {
    PatternTable<List<Tally>> byTopic = byTopic(tallies);
    EventReader decoder = new EventReader();
    long number = tallies.stream().mapToLong(tally -> tally.first).min().orElseThrow();
    while (number <= last) {
      List<JournalEntry> page = log.page(number);
      for (JournalEntry stored : page) {
        Entry entry = decoder.read(stored);
        if (entry != null) {
          take(new PlacedEvent(log.sequence(), number, entry.unixMillis(), entry.event()), byTopic);
        }
        number++;
      }
      number += page.isEmpty() ? 1 : 0; // It has just expired.
    }
  }

  private static void take(PlacedEvent event, PatternTable<List<Tally>> byTopic)
      throws IOException {
    Matches<List<Tally>> matches = new Matches<>();
    byTopic.matchAll(event.event().topic(), matches);
    for (int i = 0; i < matches.size(); i++) {
      for (Tally tally : matches.get(i)) {
        tally.take(event);
      }
    }
  }

  private static PatternTable<List<Tally>> byTopic(List<Tally> tallies) {
    PatternTable<List<Tally>> table = PatternTable.empty();
    for (Tally tally : tallies) {
      HistoryReader reader = tally.reader;
      List<Tally> same =
          Objects.requireNonNullElse(table.get(reader.match(), reader.topic()), new ArrayList<>());
      same.add(tally);
      table = table.put(reader.match(), reader.topic(), same);
    }
    return table;
  }
}
