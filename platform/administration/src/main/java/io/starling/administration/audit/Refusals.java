package io.starling.administration.audit;

import java.util.concurrent.TimeUnit;

/**
 * How many refused calls are worth a line: anybody can cause them, as fast as the router answers.
 *
 * <p>Threads: safe for all.
 */
final class Refusals {

  /** Lines of a minute. */
  static final int LINES_MAX = 100;

  static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private long minute;
  private int lines;
  private long rest;

  /** What becomes of a refused call. */
  enum Fate {
    /** It has a line. */
    LINE,
    /** It is the first of this minute that is only counted. */
    FIRST_COUNTED,
    /** It is only counted. */
    COUNTED
  }

  /** Counts one. */
  synchronized Fate next(long nowNanos) {
    if (lines == 0 || nowNanos - minute >= MINUTE_NANOS) {
      minute = nowNanos;
      lines = 0;
    }
    if (lines < LINES_MAX) {
      lines++;
      return Fate.LINE;
    }
    rest++;
    return rest == 1 ? Fate.FIRST_COUNTED : Fate.COUNTED;
  }

  /** Returns how many were only counted since it was last asked. */
  synchronized long takeRest() {
    long taken = rest;
    rest = 0;
    return taken;
  }
}
