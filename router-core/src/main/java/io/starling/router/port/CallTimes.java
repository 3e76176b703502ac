package io.starling.router.port;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * How long the calls of a realm took on one loop: how many took at most so long, and all of them
 * together. As {@link Counters}, these are plain numbers that only the loop writes and anybody may
 * read, a little late. They take memory from the first call on.
 */
@SuppressWarnings("EnumOrdinal") // A time is two additions to a plain array.
public final class CallTimes {

  /** How a call has ended. */
  public enum Outcome {
    /** With a result. */
    RESULT,
    /** With an error. */
    ERROR
  }

  /** Who had the call. */
  public enum Part {
    /** The callee, with the network to it and back. */
    CALLEE,
    /** The router: from a message of one client to the one that it sends to the other. */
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

  /** A number for each bound, one for what took longer, and the sum of all in nanoseconds. */
  public static final int NUMBERS = BOUNDS.length + 2;

  private static final int PARTS = Part.values().length;
  private static final long[] NONE = {};

  private volatile long[] numbers = NONE;

  /** Makes times of no calls. */
  public CallTimes() {}

  /** Returns the bounds in nanoseconds, the least first. */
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

  /** Returns the index of the number that counts a duration. */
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

  /** Adds the {@link #NUMBERS} of a part to others; from any thread. */
  public void addTo(long[] sums, Outcome outcome, Part part) {
    long[] present = numbers;
    int first = first(outcome, part);
    for (int i = 0; i < NUMBERS && present.length > 0; i++) {
      sums[i] += (long) ELEMENT.getOpaque(present, first + i);
    }
  }
}
