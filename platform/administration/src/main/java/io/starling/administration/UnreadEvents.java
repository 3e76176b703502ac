package io.starling.administration;

import io.starling.router.history.api.EventReader;
import io.starling.router.history.api.Following;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.router.port.HistorySettings;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The unread events that a reader would lose with its history.
 *
 * @param isExact false if counting was cut short, so there may be more
 * @param end the position at which counting ended; null if nothing could be read
 */
record UnreadEvents(long count, boolean isExact, @Nullable Place end) {

  /** Bounds the memory for comparing two histories. */
  private static final int COMPARED_MAX = 50_000;

  /**
   * Counts the unread events; waits for the disks.
   *
   * @param successor the history in which the reader would continue, if any
   * @param deadline by {@link System#nanoTime}
   */
  static UnreadEvents of(HistoryReader reader, @Nullable HistorySettings successor, long deadline) {
    Backlog backlog = new Backlog(reader, successor != null, null);
    boolean isComplete = backlog.run(reader, reader.start(), deadline);
    if (successor == null || backlog.count == 0) {
      return new UnreadEvents(backlog.count, isComplete, backlog.end);
    }
    Start start = new Start.After(Place.at(backlog.oldestMillis).in(successor));
    boolean isCompared = new Subtraction(backlog.publications).run(reader, start, deadline);
    int lost = backlog.publications.size();
    if (lost > 0 && !isCompared) {
      return new UnreadEvents(0, false, backlog.end);
    }
    // A history that has one of the events also has all later ones.
    return new UnreadEvents(lost, isComplete || lost < backlog.count, backlog.end);
  }

  /**
   * Counts the unread events up to a position; waits for the disks.
   *
   * @param last null if it is unknown; then only a reader without unread events is sure to lose
   *     none
   */
  static UnreadEvents upTo(@Nullable Place last, HistoryReader reader, long deadline) {
    Backlog backlog = new Backlog(reader, false, last);
    boolean isComplete = backlog.run(reader, reader.start(), deadline);
    return last == null
        ? new UnreadEvents(0, isComplete && backlog.count == 0, backlog.end)
        : new UnreadEvents(backlog.count, isComplete, backlog.end);
  }

  boolean isNone() {
    return count == 0 && isExact;
  }

  /** Returns their number with a noun, such as "1 dead letter". */
  String describe(String noun) {
    if (count == 0 && !isExact) {
      return "an unknown number of " + noun + "s";
    }
    return (isExact ? "" : "at least ") + count + " " + noun + (count == 1 ? "" : "s");
  }

  /** Reads a history once. Its results may be used when {@link #run} has returned. */
  private abstract static class Scan implements EventReader {

    private final CompletableFuture<Boolean> hasReachedEnd = new CompletableFuture<>();
    private boolean isOver;

    /** Takes an event, and returns whether more are wanted. */
    abstract boolean accept(PlacedEvent event);

    synchronized boolean isOver() {
      return isOver || hasReachedEnd.isDone();
    }

    /** Returns whether the end of the history was reached. */
    boolean run(HistoryReader reader, Start start, long deadline) {
      try (Following _ = reader.follow(start, this)) {
        long left = deadline - System.nanoTime();
        return hasReachedEnd.completeOnTimeout(false, left, TimeUnit.NANOSECONDS).join();
      } finally {
        synchronized (this) {
          isOver = true;
        }
      }
    }

    @Override
    public synchronized void take(List<PlacedEvent> events, Runnable proceed) {
      for (PlacedEvent event : events) {
        if (isOver || !accept(event)) {
          hasReachedEnd.complete(false);
          return;
        }
      }
      proceed.run();
    }

    @Override
    public void caughtUp() {
      hasReachedEnd.complete(true);
    }

    @Override
    public void missed(long events) {
      // These events have already expired, so deleting the history does not lose them.
    }

    @Override
    public void waits(String reason) {
      // The router retries until the deadline.
    }
  }

  /** Finds the events that a reader has not processed. */
  private static final class Backlog extends Scan {

    private final HistoryReader reader;
    private final boolean collects;

    /** Where counting ends; null for the end of the history. */
    private final @Nullable Place last;

    private final Set<Long> publications = new HashSet<>();
    private long count;
    private long oldestMillis = Long.MAX_VALUE;
    private boolean hasMoved;
    private volatile @Nullable Place end;

    Backlog(HistoryReader reader, boolean collects, @Nullable Place last) {
      this.last = last;
      this.reader = reader;
      this.collects = collects;
    }

    @Override
    boolean accept(PlacedEvent event) {
      boolean isInRange = last == null || event.number() <= last.of(event.sequence());
      if (isInRange && (hasMoved || !reader.hasProcessed(event))) {
        count++;
        oldestMillis = Math.min(oldestMillis, event.unixMillis());
        if (collects) {
          publications.add(event.event().id());
        }
      }
      return publications.size() < COMPARED_MAX;
    }

    @Override
    public synchronized void passed(Place place) {
      if (!isOver()) {
        end = place;
      }
      if (last != null && place.merged(last).numbers().equals(place.numbers())) {
        caughtUp();
      }
    }

    @Override
    public synchronized void moved(Place place) {
      hasMoved = true; // The reader's numbers belong to its old position.
    }
  }

  /** Removes the publications that a history has from a set. */
  private static final class Subtraction extends Scan {

    private final Set<Long> publications;

    Subtraction(Set<Long> publications) {
      this.publications = publications;
    }

    @Override
    boolean accept(PlacedEvent event) {
      publications.remove(event.event().id());
      return !publications.isEmpty();
    }
  }
}
