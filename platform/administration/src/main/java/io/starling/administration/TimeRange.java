package io.starling.administration;

import java.time.Instant;

/**
 * The period that the keywords {@code since} and {@code until} select, in milliseconds since 1970.
 *
 * @param since inclusive
 * @param until exclusive
 */
public record TimeRange(long since, long until) {

  /** The range of a call without these keywords. */
  public static final TimeRange ALL = new TimeRange(Long.MIN_VALUE, Long.MAX_VALUE);

  /** Reads the keywords of a call. */
  public static TimeRange of(AdminCall call) {
    TimeRange range = new TimeRange(time(call, "since", ALL.since), time(call, "until", ALL.until));
    if (range.since >= range.until) {
      throw AdminException.invalid("until: must be later than since");
    }
    return range;
  }

  private static long time(AdminCall call, String keyword, long otherwise) {
    return call.instantKeyword(keyword, Instant.ofEpochMilli(otherwise)).toEpochMilli();
  }

  public boolean contains(long millis) {
    return millis >= since && millis < until;
  }
}
