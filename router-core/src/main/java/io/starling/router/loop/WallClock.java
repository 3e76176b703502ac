package io.starling.router.loop;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Converts the loops' monotonic time to wall-clock time. The node sets the offset, and can set it
 * again when the system clock is adjusted.
 *
 * <p>Threads: safe for all.
 */
public final class WallClock {

  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final DateTimeFormatter TEXT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private record Reading(long unixMillis, long nanos) {}

  private volatile Reading reading = new Reading(0, 0);

  /** Creates an unset clock, whose times are around 1970. */
  public WallClock() {}

  /**
   * Sets the clock.
   *
   * @param unixMillis milliseconds since 1970, in UTC
   * @param nanos the loops' time at that moment
   */
  public void set(long unixMillis, long nanos) {
    reading = new Reading(unixMillis, nanos);
  }

  /** Converts a loop time to milliseconds since 1970, in UTC. */
  public long unixMillis(long nanos) {
    Reading last = reading;
    return last.unixMillis + (nanos - last.nanos) / NANOS_PER_MILLI;
  }

  /** Formats a time as ISO 8601 in UTC, with milliseconds. */
  public static String text(long unixMillis) {
    return TEXT.format(Instant.ofEpochMilli(unixMillis));
  }
}
