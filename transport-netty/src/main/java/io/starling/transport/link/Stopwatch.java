package io.starling.transport.link;

import java.util.function.LongSupplier;

/**
 * Times a series of steps, such as messages. Reading the clock after each routed message would add
 * several percent to its cost, so the clock is read less often while the steps are short.
 *
 * <p>Threads: belongs to one loop.
 */
public final class Stopwatch {

  /** Slow steps that follow fast ones can go unnoticed for this many steps. */
  static final int STRIDE_MAX = 16;

  private static final long SHORT_NANOS = 20_000;

  private final LongSupplier clock;
  private long start;
  private long elapsed;
  private int stride;
  private int stepsLeft;

  /** Creates a stopwatch for a clock in nanoseconds. */
  public Stopwatch(LongSupplier clock) {
    this.clock = clock;
  }

  /** Starts again from zero. */
  public void start(long now) {
    start = now;
    elapsed = 0;
    stride = 1;
    stepsLeft = 1;
  }

  /** Call this before each step. Returns the nanoseconds from the start to the latest reading. */
  public long step() {
    if (stepsLeft-- == 0) {
      long previous = elapsed;
      elapsed = read();
      stride = elapsed - previous < SHORT_NANOS ? Math.min(4 * stride, STRIDE_MAX) : 1;
      stepsLeft = stride - 1;
    }
    return elapsed;
  }

  /** Returns the exact nanoseconds since the start. */
  public long read() {
    return clock.getAsLong() - start;
  }
}
