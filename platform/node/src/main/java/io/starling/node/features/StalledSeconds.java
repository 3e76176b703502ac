package io.starling.node.features;

import java.util.stream.IntStream;

/**
 * Remembers in which recent seconds a disk was stalled. Many slow operations in a row block a node
 * just as one endless operation does.
 *
 * <p>Threads: belongs to the thread that ticks.
 */
final class StalledSeconds {

  /** A busy disk always has some unfinished operation, so shorter ones do not count. */
  static final int SLOW_SECONDS = 3;

  private final boolean[] ring;
  private long now;

  /** Creates a window in which {@link #reach} works for up to this many seconds. */
  StalledSeconds(int secondsMax) {
    this.ring = new boolean[2 * secondsMax];
  }

  /** Adds a second, given the age of the oldest unfinished operation. */
  void tick(int waitSeconds) {
    now++;
    ring[index(0)] = false;
    if (waitSeconds >= SLOW_SECONDS) {
      for (int age = 0; age < SLOW_SECONDS; age++) {
        ring[index(age)] = true;
      }
    }
  }

  /** Returns whether the disk was stalled for this many seconds, out of twice as many. */
  boolean reach(int seconds) {
    return IntStream.range(0, 2 * seconds).filter(age -> ring[index(age)]).count() >= seconds;
  }

  private int index(int age) {
    return Math.floorMod(now - age, ring.length);
  }
}
