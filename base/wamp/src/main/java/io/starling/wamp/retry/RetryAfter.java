package io.starling.wamp.retry;

import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;

/** Parses HTTP's {@code Retry-After} header: seconds, or a date (RFC 9110, section 10.2.3). */
public final class RetryAfter {

  /** Limits how long a misconfigured server can suspend its clients. */
  private static final Duration MAX = Duration.ofHours(1);

  private RetryAfter() {}

  /** Returns the requested delay, at most an hour. A missing or malformed header gives zero. */
  public static Duration parse(@Nullable String header, Instant now) {
    return parse(header, now, MAX);
  }

  /** Returns the requested delay, up to a maximum. A missing or malformed header gives zero. */
  public static Duration parse(@Nullable String header, Instant now, Duration max) {
    Duration delay = header == null ? Duration.ZERO : requested(header.strip(), now);
    return delay.isNegative() ? Duration.ZERO : delay.compareTo(max) > 0 ? max : delay;
  }

  private static Duration requested(String header, Instant now) {
    // The RFC allows no fraction, but Shopify sends "2.0".
    if (header.matches("[0-9]{1,9}(?:\\.[0-9]++)?")) {
      return Duration.ofMillis(Math.round(Double.parseDouble(header) * 1000));
    }
    try {
      return Duration.between(
          now, ZonedDateTime.parse(header, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant());
    } catch (DateTimeParseException malformed) {
      return Duration.ZERO;
    }
  }
}
