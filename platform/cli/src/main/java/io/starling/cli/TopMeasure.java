package io.starling.cli;

import java.util.Locale;
import java.util.Map;

/** The sort keys for traffic. */
public enum TopMeasure {
  CALLS,
  EVENTS,
  BYTES,
  ERRORS,
  TIME,
  QUEUE,
  DROPS,
  MEMORY;

  /** Returns its key in the answer of a node. */
  String key() {
    return this == TIME ? "time_ms" : toString();
  }

  /** Returns the value of a session, procedure or the like; 0 when it has none. */
  public long of(Map<?, ?> row) {
    return row.get(key()) instanceof Number number ? number.longValue() : 0;
  }

  /** Formats the value for display. */
  public String text(Map<?, ?> row) {
    long value = of(row);
    return switch (this) {
      case TIME -> row.containsKey(EVENTS.key()) ? time(value) : perCall(value, CALLS.of(row));
      case BYTES, MEMORY -> size(value);
      // A client's queue is in bytes, and a procedure's in calls.
      case QUEUE -> row.containsKey(EVENTS.key()) ? size(value) : count(value);
      case CALLS, EVENTS, ERRORS, DROPS -> count(value);
    };
  }

  private static String perCall(long millis, long calls) {
    return calls == 0
        ? time(millis)
        : time(millis) + " (" + time(Math.round((double) millis / calls)) + " each)";
  }

  private static String time(long millis) {
    return millis < 10_000 ? count(millis) + " ms" : count(millis / 1_000) + " s";
  }

  private static String size(long octets) {
    return octets < 10_240
        ? count(octets) + " B"
        : octets < 10 << 20 ? count(octets >> 10) + " KiB" : count(octets >> 20) + " MiB";
  }

  private static String count(long value) {
    return String.format(Locale.ROOT, "%,d", value);
  }

  /** Returns the name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
