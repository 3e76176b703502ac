package io.starling.events.consumer.running;

import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.progress.Acknowledged;
import io.starling.events.consumer.progress.Backlog;
import io.starling.events.consumer.progress.Letters;
import io.starling.events.consumer.progress.Reader;
import io.starling.events.consumer.progress.Report;
import io.starling.events.consumer.progress.Report.State;
import io.starling.events.consumer.progress.Retry;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A consumer's numbers, for its status, its metrics and its alarms.
 *
 * @param pending the events that are not processed, including delayed ones and replays
 * @param oldestMillis since when the oldest pending event has been due; 0 if none is due
 * @param retrying the events that have failed and will be retried
 * @param nextAttemptMillis when the first of them is retried; 0 if there is none
 * @param deadLetters the dead letters that were neither replayed nor discarded
 */
public record Snapshot(
    State state,
    long pending,
    long oldestMillis,
    long retrying,
    long nextAttemptMillis,
    long deadLetters) {

  /** Returns the numbers that the owner has saved, which can be a few seconds old. */
  public static Snapshot saved(DurableConsumer consumer, Definition definition) {
    Report report = consumer.latest();
    Acknowledged done = report == null ? null : report.acknowledged();
    return of(
        definition,
        report == null ? State.NEW : report.state(),
        done == null ? null : done.without(consumer.skipped(definition.made(), done)),
        report == null ? Backlog.NONE : report.backlog(),
        consumer.letters(definition));
  }

  /** Counts now, and falls back on the saved numbers if that takes too long. Blocks. */
  static Snapshot counted(
      DurableConsumer consumer, Definition definition, Surroundings.Source source) {
    Acknowledged done = consumer.processed(definition);
    Letters letters = consumer.letters(definition);
    Census census = new Census(source);
    long open = done == null ? 0 : done.open().size();
    Census.Input input = new Census.Input(definition, Reader.idle(done), open, letters, 0);
    Census.Count count = census.count(input);
    Census.LetterCount found = census.countLetters(input);
    Snapshot saved = saved(consumer, definition);
    Snapshot fresh =
        of(
            definition,
            saved.state,
            done,
            count.backlog(),
            found == null ? letters : found.letters());
    return count.isComplete() || fresh.pending > saved.pending ? fresh : saved;
  }

  private static Snapshot of(
      Definition definition,
      State state,
      @Nullable Acknowledged done,
      Backlog backlog,
      @Nullable Letters letters) {
    long open = done == null ? 0 : Math.max(0, done.open().size() - backlog.expiredOpen());
    long replaying = letters == null ? 0 : letters.replaying().size();
    long oldest = open + replaying == 0 ? 0 : state.behindSince();
    if (oldest == 0 && backlog.unread() > 0) {
      Duration delay = definition.document().delay();
      oldest = backlog.oldestUnreadMillis() + (delay == null ? 0 : delay.toMillis());
    }
    return new Snapshot(
        state,
        open + replaying + backlog.unread(),
        oldest > System.currentTimeMillis() ? 0 : oldest,
        retries(done, letters).count(),
        retries(done, letters)
            .mapToLong(retry -> Math.max(retry.dueMillis(), System.currentTimeMillis()))
            .min()
            .orElse(0),
        letters == null ? 0 : letters.dead().open().size());
  }

  /** Returns the states of the failed events, including replayed dead letters. */
  static Stream<Retry> retries(@Nullable Acknowledged done, @Nullable Letters letters) {
    return Stream.concat(
        done == null ? Stream.empty() : done.retries().values().stream(),
        letters == null ? Stream.empty() : letters.retries().values().stream());
  }

  public long inFlight() {
    return Math.min(pending, state.activity().inFlight());
  }

  /** Returns the age of the oldest pending event that is due, in seconds; 0 if there is none. */
  public long oldestSeconds() {
    return oldestMillis == 0 ? 0 : Math.max(0, System.currentTimeMillis() - oldestMillis) / 1_000;
  }

  public double rate() {
    return state.activity().rate(System.currentTimeMillis());
  }
}
