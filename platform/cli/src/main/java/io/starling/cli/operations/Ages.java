package io.starling.cli.operations;

import java.time.Duration;
import java.time.Instant;

/** Formats elapsed times. */
final class Ages {
  private Ages() {}

  /** Returns the time since then, in its largest unit. */
  static String since(long epochSecond, Instant now) {
    Duration age = Duration.ofSeconds(Math.max(0, now.getEpochSecond() - epochSecond));
    if (age.toDays() > 0) {
      return age.toDays() + " d";
    }
    if (age.toHours() > 0) {
      return age.toHours() + " h";
    }
    return age.toMinutes() > 0 ? age.toMinutes() + " min" : age.toSeconds() + " s";
  }
}
