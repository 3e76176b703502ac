package io.starling.router.loop;

import java.time.Duration;

/**
 * Rate-limits a log line that a client or a persistent error can cause repeatedly. A period begins
 * with its first line.
 *
 * <p>Threads: safe for all. Times are nanoseconds of an arbitrary origin.
 */
public final class LogLimiter {

  private final int linesMax;
  private final long periodNanos;
  private long periodStart;
  private int lines;
  private long omitted;

  /** Allows a number of lines in each period. */
  public LogLimiter(int linesMax, Duration period) {
    this.linesMax = linesMax;
    this.periodNanos = period.toNanos();
  }

  /** Allows a number of lines in each minute. */
  public static LogLimiter perMinute(int linesMax) {
    return new LogLimiter(linesMax, Duration.ofMinutes(1));
  }

  /** Returns whether the caller may log a line now. If not, the line is counted as omitted. */
  public synchronized boolean admits(long now) {
    if (lines == 0 || now - periodStart >= periodNanos) {
      periodStart = now;
      lines = 0;
    }
    if (lines == linesMax) {
      omitted++;
      return false;
    }
    lines++;
    return true;
  }

  /** Returns how many lines were omitted since the last call. */
  public synchronized long takeOmitted() {
    long count = omitted;
    omitted = 0;
    return count;
  }
}
