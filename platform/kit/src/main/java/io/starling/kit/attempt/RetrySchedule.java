package io.starling.kit.attempt;

import io.starling.settings.Durations;
import io.starling.settings.Key;
import io.starling.settings.TextForm;
import io.starling.settings.binding.Binder;
import io.starling.settings.binding.Spelling;
import io.starling.wamp.retry.Backoff;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The setting {@code backoff}: a list of delays, or {@code initial}, {@code factor} and {@code
 * max}.
 */
public record RetrySchedule(Backoff backoff) {

  /** The longest delay before a retry. */
  public static final Duration DELAY_MAX = Duration.ofDays(30);

  private static final Duration DELAY_MIN = Duration.ofMillis(10);

  /** The keys of exponential backoff. */
  public record Exponential(
      @Key(fallback = "200ms", min = "10ms", max = "30d", doc = "The first delay.")
          Duration initial,
      @Key(fallback = "2", min = "1", max = "100", doc = "Multiplies each further delay.")
          double factor,
      @Key(fallback = "1m", min = "10ms", max = "30d", doc = "The longest delay.") Duration max) {}

  public static final RetrySchedule DEFAULT = exponential(Map.of());

  /**
   * Reads the setting from a document, or from a string such as {@code 1s,1m,1h} or {@code
   * initial=1s,max=1h}.
   *
   * @throws IllegalArgumentException if the value is invalid
   */
  public static RetrySchedule of(Object written) {
    return switch (written) {
      case List<?> delays -> listed(delays);
      case Map<?, ?> keys -> exponential(keys);
      default -> parse(written.toString());
    };
  }

  /** Reads the setting from a string; see {@link #of}. */
  public static RetrySchedule parse(String text) {
    List<String> parts =
        Arrays.stream(text.replaceAll("^\\s*[\\[{]|[]}]\\s*$", "").split(",", -1))
            .map(String::strip)
            .toList();
    Map<String, String> keys = new LinkedHashMap<>();
    for (String part : parts) {
      String[] pair = part.split("\\s*[=:]\\s*", 2);
      if (pair.length < 2 || keys.put(pair[0], pair[1]) != null) {
        return listed(parts);
      }
    }
    return exponential(keys);
  }

  private static RetrySchedule listed(List<?> delays) {
    if (delays.isEmpty()) {
      throw new IllegalArgumentException("expected at least one delay, such as [1s, 1m, 1h]");
    }
    return new RetrySchedule(
        new Backoff.Listed(delays.stream().map(RetrySchedule::delay).toList()));
  }

  private static RetrySchedule exponential(Map<?, ?> written) {
    Exponential keys = Binder.throwing().locate(written).bind(Exponential.class);
    if (keys.max.compareTo(keys.initial) < 0) {
      throw new IllegalArgumentException(
          "max is " + TextForm.format(keys.max) + "; set it to at least the value of initial");
    }
    return new RetrySchedule(new Backoff.Exponential(keys.initial, keys.factor, keys.max));
  }

  private static Duration delay(@Nullable Object written) {
    Duration delay;
    try {
      delay = Durations.parse(String.valueOf(written));
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException("'" + written + "' " + wrong.getMessage(), wrong);
    }
    if (delay.compareTo(DELAY_MIN) < 0 || delay.compareTo(DELAY_MAX) > 0) {
      throw new IllegalArgumentException(written + " is not allowed; allowed: 10ms to 30d");
    }
    return delay;
  }

  /** Returns the setting in document form. */
  public Object write() {
    return switch (backoff) {
      case Backoff.Listed(List<Duration> delays) -> delays.stream().map(TextForm::format).toList();
      case Backoff.Exponential(Duration initial, double factor, Duration max) ->
          Spelling.export(new Exponential(initial, factor, max));
    };
  }
}
