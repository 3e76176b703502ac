package io.starling.router.port;

import io.starling.settings.Key;
import io.starling.settings.Schema;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The limits that a node sets for all its realms, or that one realm sets. A realm inherits unset
 * values from its prototype and the node.
 *
 * @param limits the limits that are set; zero means no limit
 * @param rateBurst the burst size of rate limits, as a duration; null if unset
 * @param floodFactor a session is closed when its refused traffic reaches this multiple of its
 *     lowest rate limit; zero for never, null if unset
 * @param overRate what happens to messages above a rate limit; null if unset
 */
public record Quotas(
    @Key(inline = true, doc = "The limits.") Map<Quota, Long> limits,
    @Key(
            fallback = "1s",
            min = "10ms",
            max = "1m",
            doc =
                "The burst size for rate limits, as a duration. For example, with `2s`"
                    + " an idle client can send two seconds' worth of messages at once.")
        @Nullable Duration rateBurst,
    @Key(
            fallback = "10",
            min = "2",
            max = "1000",
            zero = "never",
            doc =
                "Closes a session once its refused traffic reaches this multiple of its lowest"
                    + " rate limit.")
        @Nullable Integer floodFactor,
    @Key(
            name = "on-rate-limit",
            fallback = "error",
            doc =
                "Whether to refuse messages above a rate limit with an error, or to stop"
                    + " reading from the sender until the rate allows more.")
        @Nullable OverRate overRate) {

  /** What happens to messages above a rate. */
  public enum OverRate {
    /** They are refused with an error. */
    ERROR,
    /** They are handled, and reading from their sender pauses until the rate allows more. */
    DELAY
  }

  /** Sets nothing. */
  public static final Quotas NONE = new Quotas(Map.of(), null, null, null);

  /** The default values. */
  public static final Quotas DEFAULT = Schema.defaults(Quotas.class);

  /** The default burst size. */
  public static final Duration RATE_BURST = Objects.requireNonNull(DEFAULT.rateBurst);

  /** The default flood factor. */
  public static final int FLOOD_FACTOR = Objects.requireNonNull(DEFAULT.floodFactor);

  public Quotas {
    Map<Quota, Long> copy = new EnumMap<>(Quota.class);
    copy.putAll(limits);
    copy.forEach(
        (quota, limit) -> {
          if (limit < 0) {
            throw new IllegalArgumentException(quota.key() + ": " + limit);
          }
        });
    limits = Collections.unmodifiableMap(copy);
  }

  /** Returns quotas that set only these limits. */
  public static Quotas of(Map<Quota, Long> limits) {
    return new Quotas(limits, null, null, null);
  }

  /** Returns these quotas, with unset values taken from {@code others}. */
  public Quotas over(Quotas others) {
    if (equals(NONE)) {
      return others;
    }
    Map<Quota, Long> all = new EnumMap<>(Quota.class);
    all.putAll(others.limits);
    all.putAll(limits);
    return new Quotas(
        all,
        rateBurst == null ? others.rateBurst : rateBurst,
        floodFactor == null ? others.floodFactor : floodFactor,
        overRate == null ? others.overRate : overRate);
  }

  /** Returns the limits that either one sets. Where both do, the more generous value wins. */
  public Quotas mostGenerous(Quotas others) {
    Map<Quota, Long> all = new EnumMap<>(Quota.class);
    all.putAll(limits);
    others.limits.forEach(
        (quota, limit) -> all.merge(quota, limit, (a, b) -> a == 0 || b == 0 ? 0 : Math.max(a, b)));
    return of(all);
  }

  public Quotas with(OverRate other) {
    return new Quotas(limits, rateBurst, floodFactor, other);
  }

  /** Returns the burst size, or its default. */
  public Duration burst() {
    return rateBurst == null ? RATE_BURST : rateBurst;
  }

  /** Returns the flood factor, or its default; zero for never. */
  public int flood() {
    return floodFactor == null ? FLOOD_FACTOR : floodFactor;
  }

  /** Returns a limit, zero when there is none. */
  public long of(Quota quota) {
    return limits.getOrDefault(quota, 0L);
  }
}
