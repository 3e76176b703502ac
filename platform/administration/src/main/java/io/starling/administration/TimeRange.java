package io.starling.administration;

import java.time.DateTimeException;
import java.time.OffsetDateTime;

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
    String text = call.textKeyword(keyword);
    try {
      return text == null
          ? otherwise
          : OffsetDateTime.parse(text.strip().replace(' ', 'T')).toInstant().toEpochMilli();
    } catch (DateTimeException | ArithmeticException invalid) {
      throw AdminException.invalid(
          keyword + ": expected a time such as 2026-11-20T10:30:00Z, found " + text);
    }
  }

  public boolean contains(long millis) {
    return millis >= since && millis < until;
  }
}
