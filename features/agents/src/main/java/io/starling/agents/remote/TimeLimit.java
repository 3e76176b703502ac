package io.starling.agents.remote;

import io.starling.wamp.message.WampUris;
import java.time.Duration;

/**
 * How long something may take in all, however many requests it needs.
 *
 * @param end by the clock of {@link System#nanoTime}
 */
record TimeLimit(long end) {

  /** Begins now. */
  static TimeLimit of(Duration time) {
    return new TimeLimit(System.nanoTime() + time.toNanos());
  }

  /** Returns what is left of it; zero when it is over. */
  Duration left() {
    return Duration.ofNanos(Math.max(0, end - System.nanoTime()));
  }

  /** Returns the shorter of a time and what is left. */
  Duration atMost(Duration time) {
    Duration left = left();
    return left.compareTo(time) < 0 ? left : time;
  }

  /**
   * Returns the pause that a server wants, if it ends in time.
   *
   * @throws ServerFailure when it is over too late
   */
  Duration allow(Duration pause) {
    if (pause.compareTo(left()) >= 0) {
      throw new ServerFailure(
          WampUris.TIMEOUT,
          "the server asks for a retry in "
              + pause.toSeconds()
              + " seconds, which exceeds the time limit");
    }
    return pause;
  }
}
