package io.starling.kit.job;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The rate at which a counter has risen in the last ten seconds. It is sampled, so it costs nothing
 * per event.
 *
 * <p>Threads: safe for all.
 */
public final class Throughput {

  private static final long WINDOW_NANOS = Duration.ofSeconds(10).toNanos();

  private record Sample(long total, long nanos) {}

  private final Deque<Sample> samples = new ArrayDeque<>();

  /** Creates a rate of zero. */
  public Throughput() {}

  /** Records the counter's value. Call it every second or two while the counter can rise. */
  public synchronized void sample(long total, long nowNanos) {
    samples.removeIf(sample -> nowNanos - sample.nanos > WINDOW_NANOS);
    samples.add(new Sample(total, nowNanos));
  }

  /** Returns the increase per second up to the given value, rounded to one decimal. */
  public synchronized double perSecond(long total, long nowNanos) {
    return samples.stream()
        .filter(sample -> nowNanos - sample.nanos <= WINDOW_NANOS && nowNanos != sample.nanos)
        .findFirst()
        .map(first -> Math.round((total - first.total) * 1e10 / (nowNanos - first.nanos)) / 10.0)
        .orElse(0.0);
  }
}
