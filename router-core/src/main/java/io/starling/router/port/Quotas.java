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
 * What is said of limits: by a node for all its realms, or by a realm, which may leave anything to
 * its prototype and to the node.
 *
 * @param limits the limits that are said; zero says that there is none
 * @param rateBurst how long a rate may be saved up: so much of it may come at once; null when it is
 *     not said
 * @param floodFactor a session of which this many times as much is refused as the narrowest rate
 *     allows is ended, zero for never; null when it is not said
 * @param overRate what happens to messages above a rate; null when it is not said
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
    /** They are handled, and their sender is not read from until the rate allows more. */
    DELAY
  }

  /** Nothing is said. */
  public static final Quotas NONE = new Quotas(Map.of(), null, null, null);

  /** What holds when nothing is said. */
  public static final Quotas DEFAULT = Schema.defaults(Quotas.class);

  /** How long rates are saved up when nothing is said. */
  public static final Duration RATE_BURST = Objects.requireNonNull(DEFAULT.rateBurst);

  /** The factor when nothing is said. */
  public static final int FLOOD_FACTOR = Objects.requireNonNull(DEFAULT.floodFactor);

  /** Checks the limits. */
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

  /** Limits of which only these are said. */
  public static Quotas of(Map<Quota, Long> limits) {
    return new Quotas(limits, null, null, null);
  }

  /** Returns these quotas, and what they do not say as others say it. */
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

  /** Returns these quotas with another answer to messages above a rate. */
  public Quotas with(OverRate other) {
    return new Quotas(limits, rateBurst, floodFactor, other);
  }

  /** Returns how long rates are saved up. */
  public Duration burst() {
    return rateBurst == null ? RATE_BURST : rateBurst;
  }

  /** Of how many times as much a session is ended; zero for never. */
  public int flood() {
    return floodFactor == null ? FLOOD_FACTOR : floodFactor;
  }

  /** Returns a limit, zero when there is none. */
  public long of(Quota quota) {
    return limits.getOrDefault(quota, 0L);
  }
}
