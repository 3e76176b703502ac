package io.starling.router.quota;

import io.starling.router.port.Quota;
import io.starling.router.port.Quota.Unit;
import io.starling.router.port.Quotas;
import io.starling.router.port.Quotas.OverRate;
import io.starling.router.port.Resource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The limits of a realm or its groups, precomputed for per-message checks. Immutable. */
@SuppressWarnings("EnumOrdinal") // An array is faster than a map, and each message reads it.
final class Terms {

  private final Quotas quotas;
  private final long[] limits = new long[Quota.values().length];
  private final @Nullable Rate[] rates = new @Nullable Rate[limits.length];
  private final List<Flood> floods = new ArrayList<>();

  /** Whether messages above a rate are delayed. */
  final boolean delay;

  /** The maximum payload size in bytes, or 0 for no limit. */
  final long payloadSize;

  /**
   * A per-session rate that no well-behaved client approaches.
   *
   * @param quota the limit that is reported as exceeded
   */
  record Flood(Quota quota, Rate rate) {}

  Terms(Quotas quotas, int loops) {
    this.quotas = quotas;
    this.delay = quotas.overRate() == OverRate.DELAY;
    this.payloadSize = quotas.of(Quota.PAYLOAD_SIZE);
    long burst = quotas.burst().toNanos();
    for (Quota quota : Quota.values()) {
      limits[quota.ordinal()] = quotas.of(quota);
      if (quota.unit().isRate() && max(quota) > 0) {
        Rate rate = Rate.of(max(quota), burst);
        rates[quota.ordinal()] = quota.scope() == Quota.Scope.REALM ? rate.sharedBy(loops) : rate;
      }
    }
    int factor = quotas.flood();
    if (factor > 0) {
      addFlood(Unit.MESSAGES, burst, factor);
      addFlood(Unit.BYTES, burst, factor);
    }
  }

  private void addFlood(Unit unit, long burst, int factor) {
    Arrays.stream(Quota.values())
        .filter(quota -> quota.unit() == unit && rate(quota) != null)
        .min(Comparator.comparingLong(quotas::of))
        .ifPresent(
            narrowest ->
                floods.add(new Flood(narrowest, Rate.of(quotas.of(narrowest) * factor, burst))));
  }

  /** Returns the rate of a quota, or null when there is none. */
  @Nullable Rate rate(Quota quota) {
    return rates[quota.ordinal()];
  }

  /** Returns the message and byte rates above which a session is closed. */
  List<Flood> floods() {
    return floods;
  }

  /** Returns a limit, 0 when there is none. */
  long max(Quota quota) {
    return limits[quota.ordinal()];
  }

  Quotas quotas() {
    return quotas;
  }

  /** Returns whether the only limits are on a single session's resource counts. */
  boolean isFree() {
    boolean counted = false;
    for (Resource resource : Resource.values()) {
      counted |= counts(resource);
    }
    return !counted && Arrays.stream(rates).allMatch(Objects::isNull) && payloadSize == 0;
  }

  /** Returns whether any resource count is limited per address. */
  boolean countsAddresses() {
    for (Resource resource : Resource.values()) {
      if (max(resource.perAddress()) > 0) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a resource is limited per address, user or realm. */
  boolean counts(Resource resource) {
    return max(resource.perAddress()) > 0
        || max(resource.perUser()) > 0
        || max(resource.perRealm()) > 0;
  }
}
