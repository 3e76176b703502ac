package io.starling.bridge;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * How far the events of a durable topic have crossed. Many are on their way at a time; the place
 * moves on to the last one before which all have arrived.
 *
 * <p>Threads: safe for all.
 */
final class Progress {

  private static final class Passing {

    private final String place;
    private boolean hasArrived;

    Passing(String place) {
      this.place = place;
    }
  }

  private final Deque<Passing> open = new ArrayDeque<>();
  private final long begunNanos = System.nanoTime();
  private @Nullable String place;

  /**
   * Begins behind an event or at a time.
   *
   * @param place as {@code x_after} of SUBSCRIBE has it; null for now, by a clock that is not known
   *     yet
   */
  Progress(@Nullable String place) {
    this.place = place;
  }

  /** Returns behind which event to go on; null while that is not known. */
  synchronized @Nullable String place() {
    return place;
  }

  /**
   * Goes on over another connection: what has not arrived comes again.
   *
   * @param clock of the side that has the events
   */
  synchronized String resume(InstantSource clock) {
    open.clear();
    if (place == null) {
      place = clock.instant().minusNanos(System.nanoTime() - begunNanos).toString();
    }
    return place;
  }

  /**
   * An event is on its way.
   *
   * @param behind the place behind it
   * @return is to be run when it has arrived
   */
  synchronized Runnable passing(String behind) {
    Passing passing = new Passing(behind);
    open.add(passing);
    return () -> arrived(passing);
  }

  private synchronized void arrived(Passing passing) {
    passing.hasArrived = true;
    while (!open.isEmpty() && open.element().hasArrived) {
      place = open.remove().place;
    }
  }
}
