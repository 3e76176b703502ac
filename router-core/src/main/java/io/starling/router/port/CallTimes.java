package io.starling.router.port;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Histograms of a realm's call durations on one loop. As with {@link Counters}, only the loop
 * writes them, and any thread can read slightly stale values. The array is allocated for the first
 * call.
 */
@SuppressWarnings("EnumOrdinal") // Recording a duration is two additions to a plain array.
public final class CallTimes {

  public enum Outcome {
    RESULT,
    ERROR
  }

  /** Where the time was spent. */
  public enum Part {
    /** In the callee, including the network round trip. */
    CALLEE,
    /** In the router, from receiving one client's message to sending it to the other. */
    ROUTER
  }

  private static final VarHandle ELEMENT = MethodHandles.arrayElementVarHandle(long[].class);

  private static final long[] BOUNDS_MICROS = {
    500,
    1_000,
    2_000,
    5_000,
    10_000,
    20_000,
    50_000,
    100_000,
    500_000,
    1_000_000,
    5_000_000,
    30_000_000
  };

  private static final long[] BOUNDS =
      Arrays.stream(BOUNDS_MICROS).map(TimeUnit.MICROSECONDS::toNanos).toArray();

  /**
   * The length of a histogram: a bucket per bound, an overflow bucket, and the sum in nanoseconds.
   */
  public static final int NUMBERS = BOUNDS.length + 2;

  private static final int PARTS = Part.values().length;
  private static final long[] NONE = {};

  private volatile long[] numbers = NONE;

  public CallTimes() {}

  /** Returns the buckets' upper bounds in nanoseconds, in ascending order. */
  public static long[] bounds() {
    return BOUNDS.clone();
  }

  /** Adds a call; on the loop's thread. Times are in nanoseconds. */
  public void add(Outcome outcome, long ofCallee, long ofRouter) {
    long[] present = numbers;
    if (present.length == 0) {
      present = new long[Outcome.values().length * PARTS * NUMBERS];
      numbers = present;
    }
    int first = first(outcome, Part.CALLEE);
    add(present, first, ofCallee);
    add(present, first + NUMBERS, ofRouter);
  }

  private static int first(Outcome outcome, Part part) {
    return (outcome.ordinal() * PARTS + part.ordinal()) * NUMBERS;
  }

  /** Returns the index of a duration's bucket. */
  static int bucket(long nanos) {
    int bound = 0;
    while (bound < BOUNDS.length && nanos > BOUNDS[bound]) {
      bound++;
    }
    return bound;
  }

  private static void add(long[] numbers, int first, long nanos) {
    increase(numbers, first + bucket(nanos), 1);
    increase(numbers, first + NUMBERS - 1, nanos);
  }

  private static void increase(long[] numbers, int i, long by) {
    ELEMENT.setOpaque(numbers, i, numbers[i] + by);
  }

  /** Adds one histogram's {@link #NUMBERS} values to {@code sums}; from any thread. */
  public void addTo(long[] sums, Outcome outcome, Part part) {
    long[] present = numbers;
    int first = first(outcome, part);
    for (int i = 0; i < NUMBERS && present.length > 0; i++) {
      sums[i] += (long) ELEMENT.getOpaque(present, first + i);
    }
  }
}
