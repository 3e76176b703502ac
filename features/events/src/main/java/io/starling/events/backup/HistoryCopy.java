package io.starling.events.backup;

import io.starling.administration.backup.EventArchive;
import io.starling.events.backup.EventSource.Page;
import io.starling.events.backup.EventSource.Run;
import io.starling.router.history.api.Place;
import io.starling.store.log.JournalEntry;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Copies one durable history, up to where it ended when this object was created. Each page of a
 * sequence comes from whichever log in the cluster continues it.
 *
 * <p>Threads: belongs to one thread.
 */
final class HistoryCopy {

  private static final Place END = Place.at(Long.MAX_VALUE);

  private static final Comparator<Run> BEST =
      Comparator.comparingLong(Run::from)
          .thenComparing(run -> run.events().size(), Comparator.reverseOrder());

  private final EventSource source;
  private final Chunk.History history;

  /** The last number to copy, for each sequence that is not finished. */
  private final Map<Long, Long> ends = new HashMap<>();

  private Place copied = Place.START;
  private boolean isWhole;
  private long events;
  private long missing;

  /** Notes where the history ends now. */
  HistoryCopy(EventSource source, Chunk.History history) throws IOException {
    this.source = source;
    this.history = history;
    Page page = source.read(history, END);
    page.runs().forEach(run -> ends.merge(run.sequence(), run.last(), Math::max));
    this.isWhole = page.isWhole();
  }

  void writeTo(EventArchive.Sink sink) throws IOException {
    while (!ends.isEmpty()) {
      Page page = source.read(history, copied);
      isWhole &= page.isWhole();
      for (Map.Entry<Long, Long> end : Map.copyOf(ends).entrySet()) {
        long sequence = end.getKey();
        List<Run> runs = page.runs().stream().filter(run -> run.sequence() == sequence).toList();
        copy(sequence, end.getValue(), runs, sink);
      }
    }
  }

  private void copy(long sequence, long end, List<Run> runs, EventArchive.Sink sink)
      throws IOException {
    Run run =
        runs.stream()
            .filter(it -> !it.events().isEmpty() && it.from() <= end)
            .min(BEST)
            .orElse(null);
    if (run == null) {
      if (runs.stream().noneMatch(it -> it.last() >= end)) {
        throw new IOException(
            "history " + history.uri() + " was deleted, or a node that holds it stopped answering");
      }
      advance(sequence, end + 1, 0); // The rest was evicted.
    } else {
      List<JournalEntry> wanted = run.events().stream().limit(end - run.from() + 1).toList();
      sink.write(new Chunk.Durable(history, sequence, run.from(), wanted).encode());
      long damaged = wanted.stream().filter(event -> event.bytes().length == 0).count();
      events += wanted.size() - damaged;
      missing += damaged;
      advance(sequence, run.from(), wanted.size());
    }
    if (copied.of(sequence) >= end) {
      ends.remove(sequence);
    }
  }

  private void advance(long sequence, long from, int count) {
    if (copied.has(sequence)) {
      missing += from - copied.of(sequence) - 1;
    }
    copied = copied.with(sequence, from + count - 1);
  }

  Chunk.History history() {
    return history;
  }

  /** Returns the number of events that were copied. */
  long events() {
    return events;
  }

  /** Returns the number of events that are damaged, or were evicted during the copy. */
  long missing() {
    return missing;
  }

  /** Returns whether all members of the cluster took part throughout. */
  boolean isWhole() {
    return isWhole;
  }
}
