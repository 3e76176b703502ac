package io.starling.events.consumer.running;

import io.starling.events.consumer.definition.ConsumerDocument;
import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.progress.Acknowledged;
import io.starling.events.consumer.progress.Acknowledgements;
import io.starling.events.consumer.progress.EventNumber;
import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads the unprocessed events of a topic once, without moving any consumer.
 *
 * <p>Threads: {@link #run} blocks. The visitor runs on an event loop, and never after it returns.
 */
public final class Scan implements EventReader {

  /** How long a page may take. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /** What to do with an unprocessed event. */
  public enum Action {
    /** It stays open in the result. */
    KEEP,
    /** It counts as processed in the result. */
    CLOSE,
    /** It stays open, and the scan ends. */
    STOP
  }

  /** Sees each unprocessed event, in order. It must not block. */
  @FunctionalInterface
  public interface Visitor {
    Action visit(PlacedEvent event);
  }

  /** A topic or pattern in a realm. */
  public record Target(Surroundings.Source source, Uri realm, MatchPolicy match, Uri topic) {

    public static Target topicOf(Definition consumer, Surroundings.Source source) {
      ConsumerDocument document = consumer.document();
      return new Target(source, consumer.realm(), document.match(), document.topic());
    }

    /** The consumer must have a dead-letter topic. */
    public static Target deadLettersOf(Definition consumer, Surroundings.Source source) {
      Uri topic = Objects.requireNonNull(consumer.document().deadLetter());
      return new Target(source, consumer.realm(), MatchPolicy.EXACT, topic);
    }
  }

  /**
   * The outcome of a scan.
   *
   * @param progress the start state with the visitor's actions applied
   * @param isComplete whether the scan has reached the end of the history
   * @param lost the unprocessed events that the history no longer has
   * @param lostOpen how many of the lost events were open
   * @param obstacle why the history cannot be read; null if it can
   */
  public record Result(
      Acknowledged progress,
      boolean isComplete,
      long lost,
      long lostOpen,
      @Nullable String obstacle) {}

  private final Visitor visitor;
  private final long deadline;
  private final CompletableFuture<Boolean> end = new CompletableFuture<>();
  private Acknowledgements progress;
  private boolean hasBegun;
  private boolean isRenumbered;
  private long expired;
  private @Nullable String obstacle;

  private Scan(Acknowledged from, Duration time, Visitor visitor) {
    this.progress = new Acknowledgements(from);
    this.deadline = System.nanoTime() + time.toNanos();
    this.visitor = visitor;
  }

  /**
   * Scans from the first open event.
   *
   * @param time after this, the scan ends with the current page. With zero, it reads one page
   */
  public static Result run(Target target, Acknowledged from, Duration time, Visitor visitor) {
    Scan scan = new Scan(from, time, visitor);
    Start start = new Start.After(from.place());
    boolean isComplete;
    try (Following _ =
        target.source.follow(target.realm, target.match, target.topic, start, scan)) {
      long limit = time.plus(PATIENCE).toMillis();
      isComplete = scan.end.completeOnTimeout(false, limit, TimeUnit.MILLISECONDS).join();
    }
    Result result = scan.result(isComplete);
    return scan.isRenumbered ? run(target, result.progress.rewound(), time, visitor) : result;
  }

  private synchronized Result result(boolean isComplete) {
    Acknowledgements.Gaps gaps = progress.takeGaps();
    return new Result(progress.now(), isComplete, gaps.lost(expired), gaps.unprocessed(), obstacle);
  }

  @Override
  public synchronized void take(List<PlacedEvent> events, Runnable proceed) {
    hasBegun = true;
    for (PlacedEvent event : events) {
      if (!end.isDone()) {
        visit(event);
      }
    }
    if (!end.isDone()) {
      proceed.run();
    }
  }

  private void visit(PlacedEvent event) {
    isRenumbered = progress.reusesNumber(event);
    Action action = Action.KEEP;
    if (isRenumbered) {
      action = Action.STOP;
    } else if (progress.isNew(event)) {
      action = visitor.visit(event);
    }
    switch (action) {
      case KEEP -> {}
      case CLOSE -> progress.done(EventNumber.of(event));
      case STOP -> end.complete(false);
    }
  }

  /** The first call comes before the first page, and each later one after a page. */
  @Override
  public synchronized void passed(Place place) {
    if (!end.isDone()) {
      progress.passed(place);
      if (hasBegun && System.nanoTime() - deadline >= 0) {
        end.complete(false);
      }
      hasBegun = true;
    }
  }

  @Override
  public void caughtUp() {
    end.complete(true);
  }

  @Override
  public synchronized void moved(Place place) {
    if (!end.isDone()) {
      progress = new Acknowledgements(Acknowledged.upTo(place));
    }
  }

  @Override
  public synchronized void missed(long events, Place last) {
    if (!end.isDone()) {
      progress.missedUpTo(last);
    }
    missed(events);
  }

  @Override
  public synchronized void missed(long events) {
    expired += end.isDone() ? 0 : events;
  }

  @Override
  public synchronized void waits(String reason) {
    obstacle = reason;
    end.complete(false);
  }
}
