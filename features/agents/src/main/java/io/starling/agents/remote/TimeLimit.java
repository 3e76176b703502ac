package io.starling.agents.remote;

import io.starling.wamp.message.WampUris;
import java.time.Duration;

/**
 * A deadline for an operation that may need several requests.
 *
 * @param end the deadline, in {@link System#nanoTime}
 */
record TimeLimit(long end) {

  static TimeLimit of(Duration time) {
    return new TimeLimit(System.nanoTime() + time.toNanos());
  }

  /** Returns the remaining time; zero after the deadline. */
  Duration left() {
    return Duration.ofNanos(Math.max(0, end - System.nanoTime()));
  }

  Duration atMost(Duration time) {
    Duration left = left();
    return left.compareTo(time) < 0 ? left : time;
  }

  /**
   * Checks that a retry delay ends before the deadline, and returns it.
   *
   * @throws ServerFailure if it does not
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
