package io.starling.security.document;

import io.starling.router.port.Quota;
import io.starling.router.port.Quotas;
import io.starling.router.port.Quotas.OverRate;
import io.starling.settings.DocumentKeys;
import io.starling.settings.DocumentKeys.Unknown;
import io.starling.settings.Key;
import io.starling.settings.Severity;
import io.starling.settings.binding.Location;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The section {@code limits} of a realm or a group. A size is a number or a string like {@code
 * 64KiB}, and the burst is a string like {@code 500ms}.
 */
final class LimitsDocument {

  @DocumentKeys(unknown = Unknown.MISTAKE)
  record Keys(
      @Key(inline = true, unset = "the node's") Map<Quota, Location> quotas,
      @Key(unset = "the node's", min = "10ms", max = "1m", doc = "The burst size for rate limits.")
          @Nullable Duration rateBurst,
      @Key(
              unset = "the node's",
              min = "2",
              max = "1000",
              zero = "never",
              doc = "Closes a session that exceeds a rate by this factor.")
          @Nullable Integer floodFactor,
      @Key(unset = "the node's", doc = "What happens to messages above a rate.")
          @Nullable OverRate onRateLimit) {}

  @DocumentKeys(unknown = Unknown.MISTAKE)
  record GroupLimits(
      @Key(inline = true, among = OfGroups.class, unset = "the realm's")
          Map<Quota, Location> quotas) {}

  /** A group limits only sessions and users. */
  enum OfGroups implements Predicate<Object> {
    ONLY;

    @Override
    public boolean test(Object constant) {
      return constant instanceof Quota quota
          && (quota.scope() == Quota.Scope.SESSION || quota.scope() == Quota.Scope.USER);
    }
  }

  private LimitsDocument() {}

  static Quotas read(Location section) {
    Keys keys = section.orEmpty().bind(Keys.class);
    return new Quotas(
        limits(keys.quotas()), keys.rateBurst(), keys.floodFactor(), keys.onRateLimit());
  }

  static Quotas readOfGroup(Location section) {
    return Quotas.of(limits(section.orEmpty().bind(GroupLimits.class).quotas()));
  }

  private static Map<Quota, Long> limits(Map<Quota, Location> written) {
    Map<Quota, Long> limits = new EnumMap<>(Quota.class);
    written.forEach(
        (quota, at) -> {
          if (quota.isOfRealms()) {
            limits.compute(quota, (_, _) -> at.attempt(() -> limit(quota, at)));
          } else {
            at.report(Severity.WARNING, "is a node limit, so it cannot be set for one realm");
          }
        });
    return limits;
  }

  /** Unlike a node, a realm or a group can switch any limit off. */
  private static long limit(Quota quota, Location at) {
    long limit = (Long) quota.spec().read(long.class, Objects.requireNonNull(at.value()));
    if (limit != 0 && (limit < quota.min() || limit > quota.max())) {
      throw new IllegalArgumentException(
          limit
              + " is not allowed; allowed: 0 (no limit) or "
              + quota.min()
              + " to "
              + quota.max());
    }
    return limit;
  }

  static Map<String, Object> write(Quotas quotas) {
    Map<String, Object> form = new LinkedHashMap<>();
    quotas.limits().forEach((quota, limit) -> form.put(quota.key(), limit));
    if (quotas.rateBurst() != null) {
      form.put("rate_burst", quotas.rateBurst().toMillis() + "ms");
    }
    if (quotas.floodFactor() != null) {
      form.put("flood_factor", quotas.floodFactor());
    }
    if (quotas.overRate() != null) {
      form.put("on_rate_limit", quotas.overRate().name().toLowerCase(Locale.ROOT));
    }
    return form;
  }
}
