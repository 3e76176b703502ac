package io.starling.cli.bench;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SingleWriterRecorder;

/**
 * Latencies in nanoseconds, with an error below 0.1 %. Any thread can record without contention,
 * and one thread reads.
 */
final class Latencies {
  /** Longer latencies are clamped to this. */
  static final long NANOS_MAX = TimeUnit.HOURS.toNanos(1);

  private static final int DIGITS = 3;

  private final List<SingleWriterRecorder> all = new CopyOnWriteArrayList<>();

  @SuppressWarnings("ThreadLocalUsage") // It lives as long as the process does.
  private final ThreadLocal<SingleWriterRecorder> mine =
      ThreadLocal.withInitial(
          () -> {
            SingleWriterRecorder recorder = new SingleWriterRecorder(1, NANOS_MAX, DIGITS);
            all.add(recorder);
            return recorder;
          });

  Latencies() {}

  /** Returns a histogram of the kind that {@link #take} returns. */
  static Histogram empty() {
    return new Histogram(1, NANOS_MAX, DIGITS);
  }

  void record(long nanos) {
    mine.get().recordValue(Math.clamp(nanos, 1, NANOS_MAX));
  }

  /** Returns the latencies recorded since the previous call. */
  Histogram take() {
    Histogram sum = empty();
    all.forEach(recorder -> sum.add(recorder.getIntervalHistogram()));
    return sum;
  }
}
