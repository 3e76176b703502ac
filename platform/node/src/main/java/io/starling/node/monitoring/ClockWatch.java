package io.starling.node.monitoring;

import io.starling.wamp.text.DurationText;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects jumps of the system clock, and passes the new time to the router. Timeouts use a
 * monotonic clock, but clients get wall-clock times.
 *
 * <p>Threads: {@link #look} belongs to one thread, {@link #jumps} may be read by all.
 */
final class ClockWatch {
  private static final Logger LOG = LoggerFactory.getLogger(ClockWatch.class);

  /** A smaller difference can be measurement noise. */
  private static final long JUMP_MILLIS = 100;

  private static final long READING_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(10);

  /** Receives the wall-clock time. */
  interface Target {
    void setWallClock(long unixMillis, long nanos);
  }

  private final LongSupplier unixMillis;
  private final LongSupplier nanoTime;
  private final Target target;
  private long offset;
  private final AtomicLong jumps = new AtomicLong();

  /** Also sets the target's clock. */
  ClockWatch(LongSupplier unixMillis, LongSupplier nanoTime, Target target) {
    this.unixMillis = unixMillis;
    this.nanoTime = nanoTime;
    this.target = target;
    set(unixMillis.getAsLong(), nanoTime.getAsLong());
  }

  private void set(long millis, long nanos) {
    offset = millis - TimeUnit.NANOSECONDS.toMillis(nanos);
    target.setWallClock(millis, nanos);
  }

  /** Returns the number of clock jumps since the start. */
  long jumps() {
    return jumps.get();
  }

  /** Compares the clocks; to be called every second. */
  void look() {
    long nanos = nanoTime.getAsLong();
    long millis = unixMillis.getAsLong();
    if (nanoTime.getAsLong() - nanos > READING_NANOS_MAX) {
      return; // The thread was paused between readings. The next check decides.
    }
    long jump = millis - TimeUnit.NANOSECONDS.toMillis(nanos) - offset;
    if (Math.abs(jump) > JUMP_MILLIS) {
      jumps.incrementAndGet();
      set(millis, nanos);
      LOG.atWarn()
          .addKeyValue("by", DurationText.of(Duration.ofMillis(jump)))
          .log("the system clock was changed");
    }
  }
}
