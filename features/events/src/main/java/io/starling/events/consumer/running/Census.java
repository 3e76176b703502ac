package io.starling.events.consumer.running;

import io.starling.events.consumer.deadletter.DeadLetter;
import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.progress.Acknowledged;
import io.starling.events.consumer.progress.Backlog;
import io.starling.events.consumer.progress.Letters;
import io.starling.events.consumer.progress.Reader;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Counts a consumer's unread events, the expired ones among them, and its dead letters. It works
 * even while the consumer is paused or has no worker. Each count continues where the previous one
 * ended.
 *
 * <p>Threads: one at a time; blocks.
 */
final class Census {

  /** The time for one step. A larger backlog takes several. */
  private static final Duration STEP = Duration.ofSeconds(2);

  /** Dead letters can arrive late from a node that was unreachable. */
  static final int STEPS_BETWEEN_LETTER_SCANS = 60;

  /**
   * The consumer at one moment.
   *
   * @param open how many events are read but not processed, including those in memory
   * @param letters null without a dead-letter topic
   * @param lettersVersion changes when there may be new dead letters
   */
  record Input(
      Definition definition,
      Reader reader,
      long open,
      @Nullable Letters letters,
      long lettersVersion) {}

  /**
   * A count of the consumer's topic.
   *
   * @param lost the unprocessed events that have expired
   * @param isComplete whether the count has reached the end of the history
   */
  record Count(Backlog backlog, long lost, boolean isComplete) {}

  /**
   * A count of the dead letters.
   *
   * @param lost the dead letters that have expired
   */
  record LetterCount(Letters letters, long lost, boolean isComplete) {}

  private final Surroundings.Source source;

  /** The consumer when the running count began; null before the first count. */
  private @Nullable Reader base;

  private long lostAtBase;
  private Place countedTo = Place.START;
  private long counted;
  private long oldestMillis;
  private boolean isComplete;
  private long lastUnread;

  /** {@link Reader#taken} when {@link #lastUnread} was counted. */
  private long lastTaken;

  private long lettersVersion = -1;
  private int stepsToLetterScan;

  Census(Surroundings.Source source) {
    this.source = source;
  }

  Count count(Input input) {
    Reader reader = input.reader;
    Acknowledged done = reader.done();
    if (done == null || reader.isFinished()) {
      base = null;
      lastUnread = 0;
      return new Count(Backlog.NONE, 0, true);
    }
    Scan.Target topic = Scan.Target.topicOf(input.definition, source);
    Scan.Result probe = Scan.run(topic, done, Duration.ZERO, _ -> Scan.Action.KEEP);
    if (reader.isCaughtUp() || probe.obstacle() != null) {
      base = null;
      lastUnread = 0;
    } else {
      countUnread(topic, reader, done, probe.lost());
    }
    long oldest = lastUnread == 0 ? 0 : oldestMillis;
    Backlog backlog = new Backlog(lastUnread, oldest, probe.lostOpen(), 0);
    return new Count(backlog, probe.lost(), base == null ? probe.obstacle() == null : isComplete);
  }

  /** Expiry removes events that were counted, so it restarts the count once that is complete. */
  private void countUnread(Scan.Target topic, Reader reader, Acknowledged done, long lost) {
    Reader start = base;
    boolean isOtherRun = start == null || !Objects.equals(start.run(), reader.run());
    if (start == null || isOtherRun || (isComplete && (lost > 0 && lost != lostAtBase))) {
      start = reader;
      base = reader;
      lostAtBase = lost;
      countedTo = done.read();
      counted = 0;
      oldestMillis = 0;
      lastUnread = isOtherRun ? 0 : lastUnread;
    }
    Scan.Result scan =
        Scan.run(
            topic,
            Acknowledged.upTo(countedTo),
            STEP,
            event -> {
              oldestMillis = counted++ == 0 ? event.unixMillis() : oldestMillis;
              return Scan.Action.CLOSE;
            });
    countedTo = scan.progress().read();
    isComplete = scan.isComplete();
    long unread = Math.max(0, counted - (reader.taken() - start.taken()));
    long stillUnread = lastUnread - Math.max(0, reader.taken() - lastTaken);
    lastUnread = isComplete ? unread : Math.max(stillUnread, unread);
    lastTaken = reader.taken();
  }

  /** Makes the next {@link #countLetters} search for new dead letters. */
  void scanLettersNext() {
    stepsToLetterScan = 0;
  }

  /** Returns null if the consumer has no dead-letter topic, or nothing can have changed. */
  @Nullable LetterCount countLetters(Input input) {
    Letters letters = input.letters;
    if (letters == null) {
      return null;
    }
    boolean mayHaveNew = lettersVersion != input.lettersVersion || --stepsToLetterScan <= 0;
    if (!mayHaveNew && letters.dead().open().isEmpty()) {
      return null;
    }
    Scan.Target topic = Scan.Target.deadLettersOf(input.definition, source);
    Acknowledged dead = letters.dead();
    long lost = 0;
    if (!dead.open().isEmpty()) {
      Scan.Result probe = Scan.run(topic, dead, Duration.ZERO, event -> keepIfOwn(input, event));
      dead = probe.progress();
      lost = probe.lostOpen();
    }
    boolean hasReadAll = true;
    if (mayHaveNew) {
      hasReadAll = false;
      if (dead.open().bytes() < Letters.BYTES_MAX) {
        Scan.Result scan = findLetters(input, topic, dead);
        dead = dead.merged(scan.progress());
        hasReadAll = scan.isComplete();
      }
      lettersVersion = hasReadAll ? input.lettersVersion : -1;
      stepsToLetterScan = STEPS_BETWEEN_LETTER_SCANS;
    }
    return new LetterCount(letters.withDead(dead), lost, hasReadAll);
  }

  /** Scans after the known dead letters, which stay open. Each new one takes two bytes at most. */
  private static Scan.Result findLetters(Input input, Scan.Target topic, Acknowledged dead) {
    AtomicLong room = new AtomicLong((Letters.BYTES_MAX - dead.open().bytes()) / 2);
    Scan.Result scan =
        Scan.run(
            topic,
            Acknowledged.upTo(dead.read()),
            STEP,
            event -> {
              Scan.Action action = keepIfOwn(input, event);
              return action == Scan.Action.KEEP && room.decrementAndGet() <= 0
                  ? Scan.Action.STOP
                  : action;
            });
    Acknowledged found = scan.progress();
    if (found.read().generation() != dead.read().generation()) {
      return Scan.run(topic, dead.rewound(), STEP, event -> keepIfOwn(input, event));
    }
    Place read =
        dead.open().isEmpty() ? found.read() : dead.read().withNumbers(found.read().numbers());
    Acknowledged both =
        new Acknowledged(read, dead.open().plus(found.open()), Map.of(), Long.MAX_VALUE);
    return new Scan.Result(both, scan.isComplete(), 0, 0, scan.obstacle());
  }

  private static Scan.Action keepIfOwn(Input input, PlacedEvent event) {
    DeadLetter letter = DeadLetter.read(event);
    return letter != null && letter.isOf(input.definition.name())
        ? Scan.Action.KEEP
        : Scan.Action.CLOSE;
  }
}
