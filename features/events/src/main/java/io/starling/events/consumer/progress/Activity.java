package io.starling.events.consumer.progress;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A consumer's current activity on its owner.
 *
 * @param delayed the events whose delay has not ended
 * @param processed the events that were processed in the last {@link #PERIOD_SECONDS} seconds
 * @param atMillis when {@code processed} was measured; 0 if nothing was processed
 */
public record Activity(long inFlight, long delayed, long processed, long atMillis) {

  static final Activity NONE = new Activity(0, 0, 0, 0);

  private static final int PERIOD_SECONDS = 10;

  /** Returns events per second. An idle consumer saves nothing, so an old measurement means 0. */
  public double rate(long nowMillis) {
    return nowMillis - atMillis > 1_000 * PERIOD_SECONDS ? 0 : (double) processed / PERIOD_SECONDS;
  }

  List<Long> write() {
    return List.of(inFlight, delayed, processed, atMillis);
  }

  /** A stored report can lack it. */
  static Activity read(@Nullable Object written) {
    return written instanceof List<?> row
        ? new Activity((Long) row.get(0), (Long) row.get(1), (Long) row.get(2), (Long) row.get(3))
        : NONE;
  }

  /** Counts processed events in one-second buckets. Not thread-safe. */
  public static final class Meter {

    private final long[] buckets = new long[PERIOD_SECONDS];
    private long latestMillis;

    public void count(long nowMillis) {
      long second = nowMillis / 1_000;
      long elapsed = Math.min(second - latestMillis / 1_000, PERIOD_SECONDS);
      for (long i = 0; i < elapsed; i++) {
        buckets[(int) ((second - i) % PERIOD_SECONDS)] = 0;
      }
      buckets[(int) (second % PERIOD_SECONDS)]++;
      latestMillis = nowMillis;
    }

    public Activity with(long inFlight, long delayed) {
      return new Activity(inFlight, delayed, Arrays.stream(buckets).sum(), latestMillis);
    }
  }
}
