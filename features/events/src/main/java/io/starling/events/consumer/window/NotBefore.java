package io.starling.events.consumer.window;

import io.starling.settings.Instants;
import java.time.Instant;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Reads the value of a consumer's {@code not_before} expression as a time. */
final class NotBefore {

  /** Smaller numbers are seconds since 1970, and larger ones milliseconds: 1973, or 5138. */
  private static final double MILLIS_FROM = 1e11;

  private NotBefore() {}

  /** Returns milliseconds since 1970, 0 if there is no value, or empty if it is not a time. */
  static OptionalLong millis(@Nullable Object value) {
    return switch (value) {
      case null -> OptionalLong.of(0);
      case Number number -> ofNumber(number.doubleValue());
      case String text -> ofText(text.strip());
      default -> OptionalLong.empty();
    };
  }

  /** Microseconds and nanoseconds are refused, because the event would never be due. */
  private static OptionalLong ofNumber(double number) {
    return number >= 0 && number < 1_000 * MILLIS_FROM
        ? OptionalLong.of((long) Math.ceil(number < MILLIS_FROM ? 1_000 * number : number))
        : OptionalLong.empty();
  }

  private static OptionalLong ofText(String text) {
    if (text.isEmpty()) {
      return OptionalLong.of(0);
    }
    if (text.matches("\\d{1,20}(\\.\\d{1,9})?")) {
      return ofNumber(Double.parseDouble(text));
    }
    return Instants.parse(text).filter(Instants::fitsMillis).stream()
        .mapToLong(Instant::toEpochMilli)
        .findAny();
  }
}
