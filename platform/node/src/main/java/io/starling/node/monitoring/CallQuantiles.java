package io.starling.node.monitoring;

import io.starling.router.port.CallTimes;
import io.starling.router.port.CallTimes.Outcome;
import io.starling.router.port.CallTimes.Part;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Estimates the 99th percentile of call duration since the previous query.
 *
 * <p>Threads: one at a time.
 */
public final class CallQuantiles {

  private static final double QUANTILE = 0.99;

  private final Consumer<Consumer<CallTimes>> times;
  private final Map<Part, long[]> before = new EnumMap<>(Part.class);

  /**
   * Creates an estimator.
   *
   * @param times visits the call times of every realm and event loop
   */
  public CallQuantiles(Consumer<Consumer<CallTimes>> times) {
    this.times = times;
    for (Part part : Part.values()) {
      before.put(part, new long[CallTimes.NUMBERS]);
    }
  }

  /** Returns the percentile for one part of a call, in microseconds; 0 without calls. */
  long next(Part part) {
    long[] sums = new long[CallTimes.NUMBERS];
    times.accept(
        each -> {
          for (Outcome outcome : Outcome.values()) {
            each.addTo(sums, outcome, part);
          }
        });
    long[] last = before.put(part, sums);
    long[] counts = new long[CallTimes.NUMBERS - 1];
    for (int i = 0; i < counts.length; i++) {
      // The counts fall when a realm is removed.
      counts[i] = Math.max(0, sums[i] - last[i]);
    }
    return TimeUnit.NANOSECONDS.toMicros(quantile(counts));
  }

  /** Interpolates linearly within a bucket, as Prometheus does. */
  private static long quantile(long[] counts) {
    long[] bounds = CallTimes.bounds();
    long all = 0;
    for (long count : counts) {
      all += count;
    }
    double left = all * QUANTILE;
    long lower = 0;
    for (int i = 0; i < bounds.length; i++) {
      if (counts[i] > 0 && counts[i] >= left) {
        return lower + Math.round((bounds[i] - lower) * left / counts[i]);
      }
      left -= counts[i];
      lower = bounds[i];
    }
    return all == 0 ? 0 : lower;
  }
}
