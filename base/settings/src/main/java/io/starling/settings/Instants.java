package io.starling.settings;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.util.Locale;
import java.util.Optional;

/** The written form of instants: an ISO 8601 date and time, with {@code Z} or an offset. */
public final class Instants {

  /** Describes the form in an error. */
  public static final String EXPECTED = "expected a time such as 2026-11-20T10:30:00Z";

  /** The lenient offset is {@code +01:00}, {@code +0100} or {@code +01}. */
  private static final DateTimeFormatter FORM =
      new DateTimeFormatterBuilder()
          .parseCaseInsensitive()
          .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
          .parseLenient()
          .appendOffset("+HH", "Z")
          .toFormatter(Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT);

  private Instants() {}

  /**
   * Reads the written form, in which a space can replace the {@code T}. The result is empty for a
   * time without an offset, because nodes can be in different time zones.
   */
  public static Optional<Instant> parse(String text) {
    try {
      return Optional.of(OffsetDateTime.parse(text.strip().replace(' ', 'T'), FORM).toInstant());
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }

  /** Returns whether an instant can be counted in milliseconds since 1970. */
  public static boolean fitsMillis(Instant time) {
    return Math.abs(time.getEpochSecond()) < Long.MAX_VALUE / 1_000;
  }
}
