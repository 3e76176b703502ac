package io.starling.router.diagnostics.traffic;

import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Logs slow calls, if enabled. All loops together log at most a few lines a second, and the next
 * line has the number that were suppressed.
 *
 * <p>Threads: safe for all.
 */
public final class SlowCalls {

  static final int LINES_PER_SECOND = 5;

  private static final Logger LOG = LoggerFactory.getLogger(SlowCalls.class);
  private static final long SECOND = 1_000_000_000;

  /**
   * A completed call.
   *
   * @param caller a readable name of the caller
   * @param callee the callee that answered, or should have
   * @param nanos the total duration
   * @param ofCallee the nanoseconds spent at the callee
   */
  public record SlowCall(
      Uri realm, Uri procedure, String caller, String callee, long nanos, long ofCallee) {}

  private final AtomicLong second = new AtomicLong(Long.MIN_VALUE);
  private final AtomicInteger lines = new AtomicInteger();
  private final AtomicLong leftOut = new AtomicLong();
  private volatile long least = Long.MAX_VALUE;

  /** Creates a disabled log. */
  public SlowCalls() {}

  /** Sets the threshold for slow calls. Zero disables the log. */
  public void setLeast(Duration time) {
    least = time.isZero() ? Long.MAX_VALUE : time.toNanos();
  }

  /** Returns whether a duration in nanoseconds reaches the threshold. */
  public boolean isSlow(long nanos) {
    return nanos >= least;
  }

  /** Logs a call, unless the rate limit is reached. */
  public void add(SlowCall call, long now) {
    if (!hasRoom(now)) {
      leftOut.incrementAndGet();
      return;
    }
    LoggingEventBuilder line =
        LOG.atWarn()
            .addKeyValue("realm", call.realm)
            .addKeyValue("uri", call.procedure)
            .addKeyValue("caller", call.caller)
            .addKeyValue("callee", call.callee)
            .addKeyValue("millis", TimeUnit.NANOSECONDS.toMillis(call.nanos))
            .addKeyValue("callee_millis", TimeUnit.NANOSECONDS.toMillis(call.ofCallee));
    long others = leftOut.getAndSet(0);
    if (others > 0) {
      line = line.addKeyValue("leftOut", others);
    }
    line.log("a call was slow");
  }

  /** Takes one line from the rate limit, if there is one left. */
  boolean hasRoom(long now) {
    long present = Math.floorDiv(now, SECOND);
    long last = second.get();
    // Another loop's clock may still be in the previous second.
    if (present > last && second.compareAndSet(last, present)) {
      lines.set(0);
    }
    return lines.get() < LINES_PER_SECOND && lines.incrementAndGet() <= LINES_PER_SECOND;
  }
}
