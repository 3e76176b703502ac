package io.starling.router.loop;

/**
 * The end times of a loop's recent rounds. A round ends when all its output has been written to the
 * clients. This distinguishes a slow round from a slow client, for one clock reading per round.
 *
 * <p>Threads: belongs to the loop.
 */
public final class Rounds {

  /** A power of two. For anything that spans more rounds, a single round does not matter. */
  static final int KEPT = 512;

  private final long[] ends = new long[KEPT];
  private int present;

  Rounds() {}

  /** Returns the number of the current round. Numbers wrap. */
  public int present() {
    return present;
  }

  /** Ends the round, at a time in nanoseconds. */
  void end(long now) {
    ends[present & KEPT - 1] = now;
    present++;
  }

  /**
   * Returns when a round ended.
   *
   * @param otherwise the result if the round is too old, or has not ended
   */
  public long endOf(int round, long otherwise) {
    int since = present - round;
    return since > 0 && since <= KEPT ? ends[round & KEPT - 1] : otherwise;
  }
}
