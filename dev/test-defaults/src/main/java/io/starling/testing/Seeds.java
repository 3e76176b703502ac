package io.starling.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.LongStream;
import org.junit.jupiter.api.function.ThrowingConsumer;

/**
 * Chooses the seeds of randomized tests. A failure names its seed, and {@code -Dseed=S} replays it.
 *
 * <p>A sweep runs one seed in the quick tier, and a fixed range in the full tier. The long tier
 * runs five times as many, from a random seed on. {@code -Dseeds=N} runs N seeds, from {@code
 * -Dseed} or else from a random seed on.
 */
public final class Seeds {

  private static final int LONG_TIER_FACTOR = 5;
  private static final int MAX_FAILURES = 10;
  private static final long RANDOM_SEED = ThreadLocalRandom.current().nextLong(1L << 32);

  private Seeds() {}

  /** Checks a property with one seed, which is the same in every tier. */
  public static void check(ThrowingConsumer<RandomGenerator> property) {
    var generators = RandomGeneratorFactory.of("L64X128MixRandom");
    runRange(Long.getLong("seed", 1), 1, seed -> property.accept(generators.create(seed)));
  }

  /** Checks a cheap property with many seeds, which are the same in every tier. */
  public static void run(int count, ThrowingConsumer<RandomGenerator> property) {
    runRange(
        Long.getLong("seed", 0),
        hasGivenSeed() ? 1 : count,
        seed -> property.accept(new SplittableRandom(seed)));
  }

  /** Runs a simulation with the current tier's seeds. The test needs {@link Sweep}. */
  public static void sweep(int inFullTier, ThrowingConsumer<Long> simulation) {
    TierGuard.requireSweep();
    runRange(first(), count(inFullTier), simulation);
  }

  /**
   * Returns the seeds of a sweep, for a parameterized test that needs a new fixture for each. The
   * test needs {@link Sweep}, which this method cannot check, because it runs before the test.
   */
  public static LongStream stream(int inFullTier) {
    return LongStream.range(first(), first() + count(inFullTier));
  }

  /** Returns the first seed of every sweep. */
  public static long first() {
    boolean isSearch = Integer.getInteger("seeds") != null || Tier.current() == Tier.LONG;
    return Long.getLong("seed", isSearch ? RANDOM_SEED : 1);
  }

  /** Returns whether a sweep has enough seeds to expect that it reaches its rare cases. */
  public static boolean isWholeSweep(int inFullTier) {
    return count(inFullTier) >= inFullTier;
  }

  /** Returns whether the command line asks for a single seed, whose log is then of interest. */
  public static boolean isReplay() {
    return hasGivenSeed() && Integer.getInteger("seeds", 1) == 1;
  }

  private static boolean hasGivenSeed() {
    return Long.getLong("seed") != null;
  }

  /** Returns the number of seeds of a sweep. */
  public static int count(int inFullTier) {
    int ofTier =
        switch (Tier.current()) {
          case QUICK -> 1;
          case FULL -> inFullTier;
          case LONG -> inFullTier * LONG_TIER_FACTOR;
        };
    return Integer.getInteger("seeds", hasGivenSeed() ? 1 : ofTier);
  }

  private static void runRange(long first, int count, ThrowingConsumer<Long> test) {
    List<AssertionError> failures = new ArrayList<>();
    for (long seed = first; seed < first + count && failures.size() < MAX_FAILURES; seed++) {
      try {
        test.accept(seed);
      } catch (Throwable failure) {
        failures.add(new AssertionError("replay with -Dseed=" + seed + ": " + failure, failure));
        if (failure instanceof InterruptedException || failure instanceof VirtualMachineError) {
          break;
        }
      }
    }
    if (!failures.isEmpty()) {
      AssertionError earliest = failures.removeFirst();
      failures.forEach(earliest::addSuppressed);
      throw earliest;
    }
  }
}
