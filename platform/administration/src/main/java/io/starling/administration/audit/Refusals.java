package io.starling.administration.audit;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Limits the lines for refused calls in a period, and counts the other calls. Only a line adds
 * keys, so the limits also bound the memory.
 *
 * <p>Threads: safe for all.
 */
final class Refusals {

  /** The maximum number of lines for the calls that have the same key. */
  record Limit(int lines, Object key) {}

  private final Duration period;
  private final Consumer<Refusals> onFirstCounted;
  private final Map<Limit, Integer> lines = new HashMap<>();
  private long start;
  private long rest;

  Refusals(Duration period, Consumer<Refusals> onFirstCounted) {
    this.period = period;
    this.onFirstCounted = onFirstCounted;
  }

  Duration period() {
    return period;
  }

  /** Takes a line if all limits allow it, and otherwise counts the call. */
  synchronized boolean takeLine(long nowNanos, List<Limit> limits) {
    if (lines.isEmpty() || nowNanos - start >= period.toNanos()) {
      start = nowNanos;
      lines.clear();
    }
    if (limits.stream().allMatch(limit -> lines.getOrDefault(limit, 0) < limit.lines())) {
      limits.forEach(limit -> lines.merge(limit, 1, Integer::sum));
      return true;
    }
    if (++rest == 1) {
      onFirstCounted.accept(this);
    }
    return false;
  }

  /** Returns and resets the number of calls that got no line. */
  synchronized long takeRest() {
    long taken = rest;
    rest = 0;
    return taken;
  }
}
