package io.starling.router.port;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/**
 * Counts durations in the buckets of {@link CallTimes}.
 *
 * <p>Threads: safe for all.
 */
public final class DurationHistogram {

  private static final int SUM = CallTimes.NUMBERS - 1;

  private final AtomicLongArray numbers = new AtomicLongArray(CallTimes.NUMBERS);

  public DurationHistogram() {}

  /** Counts one duration. */
  public void add(long nanos) {
    numbers.incrementAndGet(CallTimes.bucket(nanos));
    numbers.addAndGet(SUM, nanos);
  }

  /** Returns the sum of all durations. */
  public double seconds() {
    return numbers.get(SUM) / 1e9;
  }

  /** Returns a copy of the {@link CallTimes#NUMBERS}. */
  public long[] numbers() {
    return IntStream.range(0, numbers.length()).mapToLong(numbers::get).toArray();
  }
}
