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
 * Tells operators which calls were slow, if they want to know. There are at most a few lines a
 * second for all loops; the next line tells how many were left out.
 *
 * <p>Threads: safe for all.
 */
public final class SlowCalls {

  static final int LINES_PER_SECOND = 5;

  private static final Logger LOG = LoggerFactory.getLogger(SlowCalls.class);
  private static final long SECOND = 1_000_000_000;

  /**
   * A call that has ended.
   *
   * @param caller who called, for people
   * @param callee who answered, or was to
   * @param nanos its time
   * @param ofCallee the part of it that the callee took
   */
  public record SlowCall(
      Uri realm, Uri procedure, String caller, String callee, long nanos, long ofCallee) {}

  private final AtomicLong second = new AtomicLong(Long.MIN_VALUE);
  private final AtomicInteger lines = new AtomicInteger();
  private final AtomicLong leftOut = new AtomicLong();
  private volatile long least = Long.MAX_VALUE;

  /** Makes one that tells nothing. */
  public SlowCalls() {}

  /** Says from which time on a call is slow; zero for never. */
  public void setLeast(Duration time) {
    least = time.isZero() ? Long.MAX_VALUE : time.toNanos();
  }

  /** Returns whether a call that took so many nanoseconds is to be told of. */
  public boolean isSlow(long nanos) {
    return nanos >= least;
  }

  /** Tells of a call, unless there were too many lately. */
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

  /** Returns whether a line may be written at a time. */
  boolean hasRoom(long now) {
    long present = Math.floorDiv(now, SECOND);
    long last = second.get();
    // The time of another loop may be in the second before.
    if (present > last && second.compareAndSet(last, present)) {
      lines.set(0);
    }
    return lines.get() < LINES_PER_SECOND && lines.incrementAndGet() <= LINES_PER_SECOND;
  }
}
