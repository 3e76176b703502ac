package io.starling.router.port;

import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * How long to leave somebody else's server alone after trouble with it: twice as long each time, up
 * to a maximum. Each pause is drawn between its half and its whole, so that many nodes do not come
 * back at once. When all has gone well for longer than the last pause, the next is a short one.
 *
 * <p>Threads: belongs to one at a time.
 */
public final class Pauses {

  /** Nobody stays away for longer because a server says so. */
  private static final Duration WISH_MAX = Duration.ofHours(1);

  private final long first;
  private final long longest;
  private final RandomGenerator random;
  private long last;

  /**
   * Makes them.
   *
   * @param first the shortest, more than zero
   * @param longest at least as long
   */
  public Pauses(Duration first, Duration longest, RandomGenerator random) {
    this.first = first.toNanos();
    this.longest = longest.toNanos();
    this.random = random;
  }

  /**
   * Returns the next pause.
   *
   * @param calm how long all has gone well since the last one; zero when it has not
   */
  public Duration next(Duration calm) {
    last = calm.toNanos() >= last ? first : Math.min(longest, 2 * last);
    return withJitter(last);
  }

  /**
   * Returns the pause after a number of consecutive failures, for callers that count failures
   * themselves.
   *
   * @param failures at least 1
   */
  public Duration after(int failures) {
    boolean overflows = failures > Long.numberOfLeadingZeros(first);
    return withJitter(overflows ? longest : Math.min(longest, first << (failures - 1)));
  }

  private Duration withJitter(long nanos) {
    return Duration.ofNanos(nanos / 2 + random.nextLong(nanos / 2 + 1));
  }

  /**
   * Returns the pause that a server wishes: a number of seconds, or a time (RFC 9110, section
   * 10.2.3).
   *
   * @param retryAfter the header; null when there is none
   * @return at most an hour; zero for no wish
   */
  public static Duration wished(@Nullable String retryAfter, Instant now) {
    if (retryAfter == null) {
      return Duration.ZERO;
    }
    String wish = retryAfter.strip();
    Duration pause = Duration.ZERO;
    if (wish.matches("[0-9]{1,9}")) {
      pause = Duration.ofSeconds(Long.parseLong(wish));
    } else {
      try {
        Instant then = ZonedDateTime.parse(wish, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant();
        pause = Duration.between(now, then);
      } catch (DateTimeParseException other) {
        // Then the node decides alone.
      }
    }
    return pause.isNegative() ? Duration.ZERO : pause.compareTo(WISH_MAX) > 0 ? WISH_MAX : pause;
  }
}
