package io.starling.wamp.text;

import java.time.Duration;

/** Writes a duration as {@code 10 s}, where its {@code toString} would give {@code PT10S}. */
public final class DurationText {

  private DurationText() {}

  /** Returns the duration in the largest unit, up to hours, that gives a whole number. */
  public static String of(Duration duration) {
    if (duration.toNanosPart() % 1_000_000 != 0 && duration.abs().toSeconds() == 0) {
      return duration.toNanos() + " ns";
    }
    if (duration.toMillisPart() != 0) {
      return duration.toMillis() + " ms";
    }
    long seconds = duration.toSeconds();
    if (seconds == 0 || seconds % 60 != 0) {
      return seconds + " s";
    }
    return seconds % 3_600 == 0 ? seconds / 3_600 + " h" : seconds / 60 + " min";
  }
}
