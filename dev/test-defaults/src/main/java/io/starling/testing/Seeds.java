package io.starling.testing;

import java.util.function.LongConsumer;

/**
 * Chooses the seeds of a long sweep. CI runs all of them, and other builds run the first fifth.
 * {@code -Dseeds=N} sets their number, and {@code -Dseed=S} replays one.
 */
public final class Seeds {

  private static final int LOCAL_DIVISOR = 5;

  private Seeds() {}

  /** Returns how many seeds to run. */
  public static int count(int inCi) {
    int usual = "true".equals(System.getenv("CI")) ? inCi : Math.ceilDiv(inCi, LOCAL_DIVISOR);
    return Integer.getInteger("seeds", Long.getLong("seed") == null ? usual : 1);
  }

  /** Runs the seeds from 1 on. With {@code -Dseeds} alone, each sweep starts at a new seed. */
  public static void sweep(int inCi, LongConsumer simulation) {
    boolean isSearch = Integer.getInteger("seeds") != null;
    long first = Long.getLong("seed", isSearch ? System.nanoTime() & 0xFFFF_FFFFL : 1);
    int count = count(inCi);
    for (int i = 0; i < count; i++) {
      simulation.accept(first + i);
    }
  }
}
